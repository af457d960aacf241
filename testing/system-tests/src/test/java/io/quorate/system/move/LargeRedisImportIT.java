package io.quorate.system.move;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Program;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Time and memory follow the number of keys. {@code testing/long-suite redis-import} runs it with two million. */
@Tag("slow")
@Tag("full")
@Timeout(3_600)
final class LargeRedisImportIT {
    private static final int KEYS = Integer.getInteger("quorate.import.keys", 100_000);
    private static final int BATCH = 1_000;

    @TempDir
    private Path temp;

    @Test
    void shouldTakeAtMostTwelveTimesAsLongWithASmallHeapWhenThereAreTenTimesAsManyKeys() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        final String data = temp.resolve("data-") + NodeProcesses.NUMBER;
        try (NodeProcesses nodes =
                        NodeProcesses.start(temp, Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4"), "--data", data);
                ServerProcess redis = RedisServers.start(temp)) {
            final Imports imports = Imports.into(nodes.target());
            final int few = KEYS / 10;
            // This also warms the nodes up, which would otherwise favour the longer run.
            final double firstPutsPerS = putAllRate(imports, "first", few);
            Imports.fill(redis, "warm", 0, few);
            timeS(imports, "--match=warm* " + Imports.urlOf(redis), few);
            Imports.call(redis, "FLUSHALL");
            Imports.fill(redis, "few", 0, few);
            final double fewS = timeS(imports, "--match=few* " + Imports.urlOf(redis), few);
            Imports.call(redis, "FLUSHALL");
            Imports.fill(redis, "many", 0, KEYS);
            final double manyS = timeS(imports, "--match=many* " + Imports.urlOf(redis), KEYS);
            final double putsPerS = putAllRate(imports, "second", few);

            final String result = String.format(
                    Locale.ROOT,
                    "%,d keys in %.1f s, and %,d in %.1f s: %,.0f a second; putAll: %,.0f before, and %,.0f after",
                    few,
                    fewS,
                    KEYS,
                    manyS,
                    KEYS / manyS,
                    firstPutsPerS,
                    putsPerS);
            System.out.println(result);
            assertTrue(manyS <= 12 * fewS, result);
        }
    }

    private double timeS(final Imports imports, final String words, final int count) throws Exception {
        final long beganNs = System.nanoTime();
        try (Program command =
                Program.start(temp, Map.of("_JAVA_OPTIONS", "-Xmx128m -XX:TieredStopAtLevel=4"), imports.line(words))) {
            command.end(3_000).expect(0, "wrote " + count + " keys\\R");
        }
        return (System.nanoTime() - beganNs) / 1e9;
    }

    private static double putAllRate(final Imports imports, final String prefix, final int count) {
        try (QuorateClient client = QuorateClient.connect(imports.url())) {
            final long beganNs = System.nanoTime();
            for (int from = 0; from < count; from += BATCH) {
                client.putAll(IntStream.range(from, from + BATCH)
                        .boxed()
                        .collect(Collectors.toMap(i -> prefix + i, i -> "value " + i)));
            }
            return count * 1e9 / (System.nanoTime() - beganNs);
        }
    }
}
