package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.testkit.internal.Jvm;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application with an older Aeron brings Agrona 1.x, which then replaces ours. */
@Tag("slow")
@Tag("full")
class OlderAgronaTest {
    /** Uses the maps and timers: many leases are held, waited for, released, and lost when the client closes. */
    static final class Application {
        public static void main(final String[] args) throws Exception {
            final Duration ttl = Duration.ofMinutes(1);
            final List<Lease> leases = new ArrayList<>();
            try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                    QuorateClient client =
                            cluster.clientBuilder().requestTimeout(ttl).connect()) {
                for (int i = 0; i < 2_000; i++) {
                    leases.add(client.atomic()
                            .acquire("lock" + i, ttl, Duration.ZERO)
                            .orElseThrow());
                }
                assertEquals(Optional.empty(), client.atomic().acquire("lock0", ttl, Duration.ofMillis(1_500)));
                leases.remove(0).close();
                leases.add(client.atomic().acquire("lock0", ttl, ttl).orElseThrow());
            }
            for (final Lease lease : leases) {
                assertEquals("the client was closed", lease.lost().get(1, TimeUnit.MINUTES));
            }
            System.out.println(BitUtil.class.getPackage().getImplementationVersion());
        }
    }

    @Test
    void shouldServeLeasesWithoutAJvmFlagWhenAgronaIsOlder(@TempDir final Path folder) throws Exception {
        final String older =
                Path.of(getClass().getResource("/older/agrona.jar").toURI()).toString();
        final String classPath = Stream.concat(
                        Stream.of(older),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .filter(entry -> !entry.matches(".*agrona-[0-9.]+jar")))
                .collect(Collectors.joining(File.pathSeparator));

        final Jvm.Result result = Jvm.run(
                new ProcessBuilder(Jvm.command("-cp", classPath, Application.class.getName())),
                folder,
                Duration.ofMinutes(2));

        assertEquals(0, result.exitCode(), result::err);
        assertTrue(result.out().startsWith("1."), result::out);
    }
}
