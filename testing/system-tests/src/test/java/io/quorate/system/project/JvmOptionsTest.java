package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Maven ignores an option that no POM uses. The stage {@code loops} would then pass with one event loop. */
class JvmOptionsTest {

    @Test
    void shouldHaveTheOptionsWhenTheBuildNamesThem() {
        final List<String> named =
                List.of(System.getProperty("test.jvm.options").split(" +", -1));
        final List<String> actual = ManagementFactory.getRuntimeMXBean().getInputArguments();

        assertTrue(actual.containsAll(named), () -> "the build names " + named + ", but the JVM has " + actual);
    }
}
