package io.quorate.comparison.internal.jobs;

import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorateNodes;
import io.quorate.comparison.internal.peers.RedisShards;
import io.quorate.comparison.internal.results.Results;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the memory that one copy of a key takes: the live heap of a node, and {@code used_memory} of the Redis primaries. */
public final class MemoryPerKey {

    /** The section of the results. */
    public static final String SECTION = "memory";

    private static final Pattern HEAP = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
    private static final Pattern USED_MEMORY = Pattern.compile("used_memory:(\\d+)");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Program program;
    private final int keyCount;

    private record Measured(String op, int keys, int dataBytes, long quorateBytes, long redisBytes) {}

    private interface Gauge {
        long bytes() throws IOException, InterruptedException;
    }

    /** Starts nothing yet. */
    public MemoryPerKey(final Program program, final int keyCount) {
        this.program = program;
        this.keyCount = keyCount;
    }

    /** {@return the bytes of a key without a TTL, and with one} */
    public Results measure() throws IOException, InterruptedException {
        return new Results()
                .section(
                        SECTION,
                        List.of(
                                measure("a key without a TTL", (store, key) -> store.put(key, JobInputs.VALUE)),
                                measure("a key with a TTL", (store, key) -> store.putWithTtl(key, JobInputs.VALUE))),
                        true);
    }

    /** On new servers, so that each kind of key pays for its own index. */
    private Measured measure(final String title, final BiConsumer<Store, String> write)
            throws IOException, InterruptedException {
        final Path folder = Files.createDirectory(program.newPath("servers"));
        try (QuorateNodes nodes = QuorateNodes.start(program, folder, port -> port);
                RedisShards shards = RedisShards.start(folder, port -> port);
                Store quorate = Client.QUORATE.connect(nodes.url());
                Store redis = Client.JEDIS.connect(shards.seed())) {
            return new Measured(
                    title,
                    keyCount,
                    key(0).length() + JobInputs.VALUE.length(),
                    growthPerKey(quorate, write, () -> liveHeap(nodes, folder)),
                    growthPerKey(redis, write, () -> usedMemory(shards)));
        }
    }

    private long growthPerKey(final Store store, final BiConsumer<Store, String> write, final Gauge gauge)
            throws IOException, InterruptedException {
        final long empty = gauge.bytes();
        Lanes.forEach(keyCount, number -> write.accept(store, key(number)));
        return Math.round((double) (gauge.bytes() - empty) / keyCount);
    }

    private static String key(final int number) {
        return String.format(Locale.ROOT, "key/%012d", number);
    }

    /** The histogram follows a full collection. */
    private static long liveHeap(final QuorateNodes nodes, final Path folder) throws IOException, InterruptedException {
        long sum = 0;
        for (int i = 0; i < QuorateNodes.COUNT; i++) {
            final ProcessBuilder jcmd = new ProcessBuilder(
                    Jvm.tool("jcmd"), Long.toString(nodes.node(i).pid()), "GC.class_histogram");
            sum += numberIn(Jvm.run(jcmd, folder, TIMEOUT).out(), HEAP);
        }
        return sum / QuorateNodes.COUNT;
    }

    private static long usedMemory(final RedisShards shards) throws IOException {
        long sum = 0;
        for (int i = 0; i < RedisShards.PRIMARIES; i++) {
            sum += numberIn(RedisServers.call(shards.cluster().node(i), "INFO memory"), USED_MEMORY);
        }
        return sum;
    }

    private static long numberIn(final String text, final Pattern pattern) throws IOException {
        final Matcher found = pattern.matcher(text);
        if (!found.find()) {
            throw new IOException("there is no " + pattern + " in: " + text);
        }
        return Long.parseLong(found.group(1));
    }
}
