package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.quorate.engine.OperationView;
import io.quorate.time.Env;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a healthy get costs when a callback starts it on a lent loop, in counts. The engine keeps none, so this reads its fields. */
class ChainedGetTest {
    private static final byte[] KEY = {'k'};
    private static final int PASSES = 20;

    private final CountingEnv env = new CountingEnv();
    private final OperationCallback callback = this::onDecided;
    private Runnable watch = () -> {};
    private LoopTransport loop;
    private QuorateClient client;
    private int succeeded;

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
    }

    @Test
    void shouldAllocateNothingWhenGetsAreChained() {
        start(128);
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long leastBytes = Long.MAX_VALUE;
        // The JVM itself allocates on a thread now and then.
        for (int round = 0; round < 20; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            run(128);
            leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, leastBytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 128})
    void shouldChangeNothingSharedWhenGetsAreChained(final int chains) {
        start(chains);
        final Object engine = field(client, "calls", "engine");
        final Object inbox = field(((Object[]) field(engine, "shards", "all"))[0], "inbox");
        final List<List<Object>> seen = new ArrayList<>();
        // The pool's head has a tag that grows with every change.
        watch = () -> seen.add(List.of(
                "pool " + field(engine, "slots", "head"),
                "in flight " + field(engine, "gate", "counts"),
                "window " + field(engine, "windows", "small", "admitted"),
                "lingering " + field(engine, "shards", "lingering", "entered"),
                "inbox is empty " + field(inbox, "isEmpty"),
                field(inbox, "filling"),
                loop.hasOfferedTasks()));
        watch.run();

        run(chains);

        assertEquals(List.of(seen.get(0)), seen.stream().distinct().limit(3).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 64})
    void shouldReadTheClockPerFrameWhenGetsAreChained(final int chains) {
        start(chains);
        env.reads = 0;

        run(chains);

        assertEquals(PASSES * (3 + 1), env.reads, "one for each node's frame, and one for the starts");
    }

    private void start(final int chains) {
        loop = new LoopTransport(chains);
        client = LentLoopBenchmark.connect(QuorateClient.builder().env(env), loop);
        for (int i = 0; i < chains; i++) {
            get();
        }
        run(chains);
    }

    private void run(final int chains) {
        succeeded = 0;
        for (int i = 0; i < PASSES; i++) {
            loop.pass();
        }
        assertEquals(PASSES * chains, succeeded);
    }

    private void get() {
        client.callbacks().get(KEY, 0, KEY.length, CallOptions.DEFAULT, callback);
    }

    private void onDecided(final OperationView view) {
        if (view.error() == null) {
            watch.run();
            get();
            watch.run();
            succeeded++;
        }
    }

    private static Object field(final Object root, final String... path) {
        Object found = root;
        for (final String name : path) {
            try {
                final Field field = found.getClass().getDeclaredField(name);
                field.setAccessible(true);
                found = field.get(found);
            } catch (final ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return found;
    }

    /** Counts the reads of both clocks. It has no timer. */
    private static final class CountingEnv implements Env {
        private int reads;
        private long nowNs;

        @Override
        public long nowNs() {
            reads++;
            return ++nowNs;
        }

        @Override
        public long wallMs() {
            reads++;
            return 1_750_000_000_000L;
        }

        @Override
        public long random() {
            return 1;
        }

        @Override
        public void wakeAt(final long atNs) {}

        @Override
        public void start(final Runnable onWake) {}

        @Override
        public void close() {}
    }
}
