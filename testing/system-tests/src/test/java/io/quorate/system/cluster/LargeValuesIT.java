package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A durable node with a small heap gets more large values than it can hold at once. */
@Tag("slow")
@Tag("full")
@Timeout(600)
final class LargeValuesIT {
    private static final long MOST_DIRECT_BYTES = 64 << 20;

    @Test
    void shouldRefuseRequestsAndKeepItsMemoryWhenLargeValuesComeFromTheDisk(@TempDir final Path temp) throws Exception {
        final Map<String, String> small = Map.of("_JAVA_OPTIONS", "-Xmx128m -XX:ActiveProcessorCount=8");
        final String line =
                "node --listen=127.0.0.1:0 --metrics-listen=127.0.0.1:0 --replication-factor=1 --data=data --data-memory=64M";
        try (Program node = Program.start(temp, small, line.split(" ", -1))) {
            final String target = "--target=quorate://"
                    + node.awaitOut("listening on ([\\d.]+:\\d+)").group(1);
            final String load = "run --replication-factor=1 --read-quorum=1 --write-quorum=1 --timeout=10s --keys=300"
                    + " --value-size=1000000 --mix=get=95,put=5 --closed=1024 --clients=16 --warmup=0s --duration=8s"
                    + " --check=off --progress=off --out=run " + target;
            // The load demands heap for a target that stalls, and uses far less.
            try (Program run = Program.start(temp, Map.of("_JAVA_OPTIONS", "-Xmx7g"), load.split(" ", -1))) {
                final Cli.Result result = run.end(300);
                assertTrue(result.out().contains("result: "), result::toString);
            }

            assertFalse(node.hasSaid("OutOf\\w*MemoryError"));
            final double directBytes = node.metric("jvm_buffer_memory_used_bytes(?=.*\"direct\")");
            assertTrue(directBytes < MOST_DIRECT_BYTES, directBytes + " bytes");
            Cli.run("ring", target, "--dial-timeout=60s", "--replication-factor=1", "--wait-healthy=60s")
                    .expect(0, "members  1");
        }
    }
}
