package io.quorate.system.cluster;

import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.DiskEngines;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the power from the store of a node at random instants, under load and while it opens, and looks what is left; again and again, within one
 * process. After each loss the node goes on with a copy of its files as they were on the disk at that instant.
 *
 * <p>Ends with 1 if a store that was to be durable is lost, or something was read that no crash may take back.
 */
final class Recoveries {
    private static final int KEYS = 50;
    private static final int CALLERS = 16;
    private static final int MOST_ANSWERS = 300;
    private static final int MOST_VALUE_BYTES = 400;
    private static final double READS = 0.2;
    private static final double IN_RECOVERY = 0.3;
    private static final long LONGEST_OPEN_NS = 30_000_000;
    private static final long PATIENCE_S = 60;
    private static final NodeConfig CONFIG = NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1")));

    private final PowerLoss power = PowerLoss.ofThisProcess();
    private final SystemEnv env = new SystemEnv("not started");
    private final SeededRandom random;
    private final Duration interval;
    private final Path temp;
    private final List<Long> opensNs = new ArrayList<>();
    private final AtomicReference<String> failure = new AtomicReference<>("");
    private int folders;
    private long version;
    private int inRecovery;
    private long answers;
    private long lost;
    private long struckNs;
    private long oldestLostNs;

    /** A version that was acknowledged or read. */
    private record Seen(int key, long version, long atNs) {}

    private Recoveries(final Path temp, final Duration interval, final long seed) {
        this.temp = temp;
        this.interval = interval;
        this.random = new SeededRandom(seed);
    }

    /** Arguments: a folder, the interval between syncs in ms or 0 for {@code always}, how many recoveries, a seed. */
    public static void main(final String[] args) throws Exception {
        final Recoveries recoveries =
                new Recoveries(Path.of(args[0]), Duration.ofMillis(Long.parseLong(args[1])), Long.parseLong(args[3]));
        recoveries.run(Integer.parseInt(args[2]));
        recoveries.report();
        System.exit(recoveries.lost > 0 ? 1 : 0);
    }

    private void run(final int count) throws Exception {
        Path folder = nextFolder();
        Queue<Seen> seen = new ConcurrentLinkedQueue<>();
        while (opensNs.size() < count) {
            final long fromNs = System.nanoTime();
            final Life life = new Life(open(folder));
            opensNs.add(System.nanoTime() - fromNs);
            life.check(seen);
            life.work();

            final Path next = nextFolder();
            final Queue<Seen> soFar = new ConcurrentLinkedQueue<>();
            power.strikeCopy(folder, next, random, () -> {
                soFar.addAll(life.seen);
                struckNs = System.nanoTime();
            });
            life.end();
            delete(folder);
            folder = next;
            seen = soFar;
            while (random.chance(IN_RECOVERY)) {
                folder = strikeWhileItOpens(folder);
            }
        }
    }

    private Path strikeWhileItOpens(final Path folder) throws Exception {
        final CompletableFuture<StorageEngine> opening = CompletableFuture.supplyAsync(() -> open(folder));
        LockSupport.parkNanos(random.between(0, LONGEST_OPEN_NS));
        final Path next = nextFolder();
        power.strikeCopy(folder, next, random, () -> inRecovery++);
        opening.get(PATIENCE_S, TimeUnit.SECONDS).close();
        delete(folder);
        return next;
    }

    private Path nextFolder() {
        return temp.resolve("data-" + ++folders);
    }

    private StorageEngine open(final Path folder) {
        final SyncMode sync = interval.isZero() ? SyncMode.ALWAYS : SyncMode.every(interval);
        try {
            return DiskEngines.find()
                    .open(folder, CONFIG, new DiskOptions(sync, DiskOptions.LEAST_MEMORY_BYTES, failure::set), env);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void report() {
        Collections.sort(opensNs);
        System.out.println(String.format(
                Locale.ROOT,
                "%d recoveries, and %d power losses while the store opened; %d answers; dropped %d bytes that were not synced; lost %d versions,"
                        + " the oldest %.1f ms old; until the store is open: p50 %.1f ms, max %.1f ms",
                opensNs.size(),
                inRecovery,
                answers,
                power.lostBytes(),
                lost,
                oldestLostNs / 1e6,
                opensNs.get((opensNs.size() - 1) / 2) / 1e6,
                opensNs.get(opensNs.size() - 1) / 1e6));
    }

    /** The node between two losses. */
    private final class Life {
        private final StorageNode node;
        private final Queue<Seen> seen = new ConcurrentLinkedQueue<>();
        private final BlockingQueue<Call> free = new ArrayBlockingQueue<>(CALLERS);

        Life(final StorageEngine engine) {
            node = new StorageNode(CONFIG, engine, env);
            for (int i = 0; i < CALLERS; i++) {
                free.add(new Call(this));
            }
        }

        /** Compares every key with what was seen before the loss. */
        void check(final Queue<Seen> before) throws InterruptedException {
            for (int key = 0; key < KEYS; key++) {
                take().send(node, key, ReplicaRequest.READ, 0);
            }
            awaitAll();
            final long[] found = new long[KEYS];
            seen.forEach(now -> found[now.key] = now.version);
            for (final Seen once : before) {
                if (once.version > found[once.key]) {
                    lost++;
                    oldestLostNs = Math.max(oldestLostNs, struckNs - once.atNs);
                }
            }
        }

        void work() throws InterruptedException {
            final long wanted = seen.size() + random.between(1, MOST_ANSWERS);
            final long untilNs = System.nanoTime() + random.between(0, 3 * interval.toNanos() + 1);
            while (seen.size() < wanted || System.nanoTime() < untilNs) {
                final boolean reads = random.chance(READS);
                take().send(
                                node,
                                random.below(KEYS),
                                reads ? ReplicaRequest.READ : ReplicaRequest.STORE,
                                reads ? 0 : ++version);
            }
        }

        void end() throws InterruptedException {
            answers += seen.size();
            awaitAll();
            node.close();
            if (!failure.get().isEmpty()) {
                throw new AssertionError("the disk failed: " + failure);
            }
        }

        private Call take() throws InterruptedException {
            final Call call = free.poll(PATIENCE_S, TimeUnit.SECONDS);
            if (call == null) {
                throw new AssertionError("no answer");
            }
            return call;
        }

        private void awaitAll() throws InterruptedException {
            final List<Call> all = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                all.add(take());
            }
            free.addAll(all);
        }
    }

    /** One request at a time. */
    private static final class Call implements ReplySink {
        private final NodeRequest request = new NodeRequest();
        private final NodeReply reply = new NodeReply();
        private final Life life;
        private int key;

        Call(final Life life) {
            this.life = life;
        }

        void send(final StorageNode node, final int toKey, final byte kind, final long version) {
            key = toKey;
            request.begin(kind).version(version, 1);
            request.keyAndValue(ByteBuffer.wrap(("key-" + key).getBytes(StandardCharsets.US_ASCII)), valueOf(version));
            node.handle(request, reply, this);
        }

        /** Each version has a value of its own. */
        private static ByteBuffer valueOf(final long version) {
            final byte[] value = new byte[(int) (version * 31 % MOST_VALUE_BYTES)];
            Arrays.fill(value, (byte) version);
            return ByteBuffer.wrap(value);
        }

        @Override
        public void onReply(final NodeReply answered) {
            final long version = answered.timestamp();
            if (request.kind() == ReplicaRequest.READ && answered.result() != ReplicaReply.ABSENT) {
                final ByteBuffer value = answered.bytes().duplicate().position(answered.valueOffset());
                if (!value.limit(answered.valueOffset() + answered.valueLength())
                        .equals(valueOf(version))) {
                    System.err.println("key " + key + " has another value than version " + version);
                    Runtime.getRuntime().halt(2);
                }
            }
            life.seen.add(new Seen(key, version, System.nanoTime()));
            life.free.add(this);
        }

        @Override
        public void onFailure(final NodeReply failed, final int fate, final int code, final @Nullable String detail) {
            System.err.println("key " + key + " fails with fate " + fate + ", code " + code + ": " + detail);
            Runtime.getRuntime().halt(2);
        }
    }
}
