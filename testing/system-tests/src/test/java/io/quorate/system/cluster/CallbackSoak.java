package io.quorate.system.cluster;

import io.quorate.CallOptions;
import io.quorate.OperationCallback;
import io.quorate.QuorateClient;
import io.quorate.engine.OperationView;
import io.quorate.metrics.Gauges;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A program with a small heap whose callbacks begin the next operation and then throw whatever can be thrown, while it fills its heap now and then. Ends with 0 if
 * every operation that was begun was decided, nothing is left in flight, and the client still works.
 */
final class CallbackSoak {

    private static final int CHAINS = 200;
    private static final int KEYS = 1_000;
    private static final int MAX_VALUE_BYTES = 2_000;
    private static final int FILL_BYTES = 64 << 10;
    private static final long CALM_MS = 20_000;
    private static final long FULL_MS = 500;
    private static final long PATIENCE_S = 60;
    /** Shorter runs leave the heap alone: what a full one costs takes its time to get over. */
    static final long SHORTEST_WITH_FULL_HEAP_S = 60;
    /** The load waits for this file in the working folder, so that it does not starve another client's start. */
    static final String START_FILE = "start";
    /** Kept so that the log does not forget its level. */
    private static final Logger OWN_LOG = Logger.getLogger("io.quorate");

    private final QuorateClient client;
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong decided = new AtomicLong();
    private final AtomicLong succeeded = new AtomicLong();
    private final AtomicLong notBegun = new AtomicLong();
    /** Chains whose next operation could not be begun for want of memory. */
    private final ConcurrentLinkedQueue<Chain> broken = new ConcurrentLinkedQueue<>();

    private volatile boolean stopped;

    private CallbackSoak(final QuorateClient client) {
        this.client = client;
    }

    /** Takes targets, seconds, a seed and a transport. */
    public static void main(final String[] args) throws InterruptedException {
        OWN_LOG.setLevel(Level.OFF);
        try (QuorateClient client = NodeTransport.valueOf(args[3])
                .client(args[0])
                // Nodes in memory begin a new history when all of them are killed.
                .followNewHistory(true)
                .maxRetries(0)
                .connect()) {
            System.out.println("connected");
            Poll.withinSeconds(2 * PATIENCE_S, () -> Files.exists(Path.of(START_FILE)));
            final boolean ok = new CallbackSoak(client).run(Long.parseLong(args[1]), Long.parseLong(args[2]));
            System.exit(ok ? 0 : 1);
        }
    }

    private boolean run(final long seconds, final long seed) throws InterruptedException {
        final SeededRandom random = new SeededRandom(seed);
        for (int i = 0; i < CHAINS; i++) {
            new Chain(random.split("chain " + i)).next();
        }
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (endNs - System.nanoTime() > 0) {
            try {
                pause(Math.min(CALM_MS, TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime()) + 1));
                if (seconds >= SHORTEST_WITH_FULL_HEAP_S) {
                    fillHeap();
                }
            } catch (final OutOfMemoryError full) {
                // This thread wants memory too; what the client does without is the question.
                notBegun.incrementAndGet();
            }
        }
        stopped = true;
        repair();
        final Gauges gauges = client.metrics().gauges();
        final boolean idle = Poll.withinSeconds(
                PATIENCE_S,
                () -> begun.get() == decided.get()
                        && gauges.inFlight() == 0
                        && gauges.inFlightBytes() == 0
                        && gauges.lingering() == 0);
        final boolean works = Poll.withinSeconds(PATIENCE_S, this::works);
        System.out.println("begun " + begun + ", decided " + decided + ", succeeded " + succeeded + ", not begun "
                + notBegun + ", in flight " + gauges.inFlight() + ", bytes " + gauges.inFlightBytes() + ", lingering "
                + gauges.lingering() + (works ? ", works" : ", does not work"));
        System.out.println(client.metrics());
        return idle && works && succeeded.get() > 0;
    }

    private boolean works() {
        try {
            client.put("after", "all");
            return "all".equals(client.get("after").text());
        } catch (final RuntimeException e) {
            return false;
        }
    }

    /** Takes all memory that there is, for a moment. */
    private void fillHeap() throws InterruptedException {
        final List<byte[]> fill = new ArrayList<>(1 << 16);
        try {
            while (fill.size() < 1 << 16) {
                fill.add(new byte[FILL_BYTES]);
            }
        } catch (final OutOfMemoryError full) {
            pause(FULL_MS);
        }
        fill.clear();
        repair();
    }

    private void repair() {
        for (Chain chain = broken.poll(); chain != null; chain = broken.poll()) {
            chain.next();
        }
    }

    private static void pause(final long ms) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(ms);
    }

    /** Operations in a row, each begun by the callback of the one before. */
    private final class Chain implements OperationCallback {

        private final SeededRandom random;
        private final byte[] key = new byte[8];
        private final byte[] value = "v".repeat(MAX_VALUE_BYTES).getBytes(StandardCharsets.US_ASCII);

        Chain(final SeededRandom random) {
            this.random = random;
        }

        void next() {
            if (stopped) {
                return;
            }
            final int number = random.below(KEYS);
            for (int i = 0; i < key.length; i++) {
                key[i] = (byte) ('a' + ((number >> (4 * i)) & 0xF));
            }
            begun.incrementAndGet();
            try {
                switch (random.below(4)) {
                    case 0 ->
                        client.callbacks()
                                .put(
                                        key,
                                        0,
                                        key.length,
                                        value,
                                        0,
                                        random.below(MAX_VALUE_BYTES),
                                        CallOptions.DEFAULT,
                                        this);
                    case 1 -> client.callbacks().delete(key, 0, key.length, CallOptions.DEFAULT, this);
                    default -> client.callbacks().get(key, 0, key.length, CallOptions.DEFAULT, this);
                }
            } catch (final OutOfMemoryError full) {
                // What throws was not begun, and has no callback.
                begun.decrementAndGet();
                notBegun.incrementAndGet();
                broken.add(this);
            }
        }

        @Override
        public void onDecided(final OperationView view) {
            decided.incrementAndGet();
            if (view.error() == null) {
                succeeded.incrementAndGet();
            }
            next();
            if (random.below(10) == 0) {
                throwSomething(random.below(5));
            }
        }

        private void throwSomething(final int which) {
            switch (which) {
                case 0 -> throw new IllegalStateException("planted");
                case 1 -> throw CallbackSoak.<RuntimeException>sneak(new IOException("planted"));
                case 2 -> throw new OutOfMemoryError("planted");
                case 3 -> throw new AssertionError("planted");
                default -> overflow(1);
            }
        }

        @SuppressWarnings("InfiniteRecursion") // that is what it is for
        private int overflow(final int depth) {
            return overflow(depth + 1) + depth;
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T extends Throwable> T sneak(final Throwable thrown) throws T {
        throw (T) thrown;
    }
}
