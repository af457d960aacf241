package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.testkit.internal.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The module works in a JVM without a single flag, and the JVM has nothing to warn of. */
@Tag("slow")
@Tag("full")
class BareJvmTest {
    @Test
    void shouldRunWithoutFlagsAndWithoutWarnings(@TempDir final Path directory)
            throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(Jvm.command(List.of(), BareJvmProgram.class));
        builder.environment().keySet().removeIf(name -> name.contains("JAVA") || name.contains("JDK"));
        final Jvm.Result result = Jvm.run(builder, directory, Duration.ofMinutes(1));

        assertEquals("", result.err());
        assertEquals(BareJvmProgram.DONE, result.out().strip());
        assertEquals(0, result.exitCode());
    }
}
