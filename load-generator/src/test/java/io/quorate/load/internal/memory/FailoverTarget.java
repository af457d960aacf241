package io.quorate.load.internal.memory;

import io.quorate.target.Capabilities;
import io.quorate.target.Eviction;
import io.quorate.target.NodeListener;
import io.quorate.target.NodeReporter;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.ServerSignal;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A map that fails over at the 21st request of a load, and refuses that request. No clock is involved. Its flaw has words:
 *
 * <ul>
 *   <li>{@code loses}: the failover undoes the last five writes
 *   <li>{@code silent}: it refuses nothing
 *   <li>{@code lags}: gets see only what was there before the command
 *   <li>{@code expires}: values with a TTL go at once. So they do with {@code volatile}, which admits to evicting them
 *   <li>{@code allkeys}: it admits to evicting any key
 *   <li>{@code refuses}: it refuses every request of the load; {@code flaky}: every twentieth
 *   <li>{@code blocks}: each request of the load holds up the generator, the only flaw that takes time
 *   <li>{@code shared}: at the failover, it takes the values of the server {@code rival}, as if that one's load ran here
 * </ul>
 */
final class FailoverTarget implements Target, NodeReporter {

    private final List<String> words;
    private final Map<ByteBuffer, byte[]> primary;
    private final Map<ByteBuffer, byte[]> readable;
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private int requests;
    private int served;
    private NodeListener nodes = NodeListener.NONE;

    FailoverTarget(final TargetConfig config) {
        words = List.of(config.text(MemoryProvider.FLAW).split("-", -1));
        primary = MemoryTarget.values("quorate-test-failover-" + config.servers());
        readable = words.contains("lags") ? new HashMap<>(primary) : primary;
    }

    @Override
    public Capabilities capabilities() {
        return new Capabilities(true, true, 1_000, 1_000);
    }

    @Override
    public Promise promise() {
        return words.contains("lags") || words.contains("allkeys") ? Promise.EVENTUAL : Promise.LINEARIZABLE;
    }

    @Override
    public Eviction eviction() {
        if (words.contains("allkeys")) {
            return Eviction.ANY;
        }
        return words.contains("volatile") ? Eviction.WITH_TTL : Eviction.NONE;
    }

    @Override
    public boolean hasCounters() {
        return true;
    }

    @Override
    public boolean hasTtls() {
        return true;
    }

    @Override
    public boolean hasMultiGets() {
        return true;
    }

    @Override
    public boolean hasLocks() {
        return true;
    }

    /** With the word "watched", a server of 100 MB that holds other keys. Further words say what it signals once it has served a few requests. */
    @Override
    public synchronized List<ServerState> states() {
        if (!words.contains("watched")) {
            return List.of();
        }
        final Predicate<String> has = word -> words.contains(word) && served > 60;
        final long free = has.test("fills") ? 0 : words.contains("tight") ? 20_000 : 100_000_000;
        return List.of(new ServerState(
                "memory:7",
                new ServerSpace("memory:7", free, 1_000_000, 1),
                ServerState.Accounting.DATA_AND_BUFFERS,
                0,
                ServerSignal.listOf(
                        Map.of("evicted keys", has.test("evicts") ? 7L : 2L),
                        Map.of(),
                        words.contains("alarmed") ? List.of("NOSPACE") : List.of(),
                        has.test("crowded") ? List.of("too many clients") : List.of())));
    }

    @Override
    public void reportTo(final NodeListener listener) {
        nodes = listener;
    }

    @Override
    public Call newCall(final Completion completion) {
        return new MapCall(completion);
    }

    private synchronized Outcome serve(final Supplier<Outcome> request) {
        // What a run writes and reads around its load comes from other threads.
        final boolean isOfLoad = Thread.currentThread().getName().startsWith("quorate-pacer");
        requests += isOfLoad ? 1 : 0;
        served++;
        if (isOfLoad && words.contains("limps")) {
            nodes.onFailure("memory:7", true);
        }
        if (isOfLoad && (words.contains("refuses") || (words.contains("flaky") && requests % 20 == 0))) {
            return Outcome.REFUSED;
        }
        if (isOfLoad && words.contains("blocks")) {
            LockSupport.parkNanos(Duration.ofMillis(30).toNanos());
        }
        if (isOfLoad && requests == 21) {
            if (words.contains("shared")) {
                primary.putAll(MemoryTarget.values("quorate-test-failover-[rival:7]"));
            }
            undo.stream().limit(words.contains("loses") ? 5 : 0).forEach(Runnable::run);
            if (!words.contains("silent")) {
                return Outcome.REFUSED;
            }
        }
        return request.get();
    }

    private Outcome write(final byte[] key, final byte @Nullable [] value) {
        final ByteBuffer owned = ByteBuffer.wrap(key.clone());
        final byte[] before = primary.get(owned);
        undo.push(() -> primary.compute(owned, (same, now) -> before));
        primary.compute(owned, (same, now) -> value);
        return Outcome.OK;
    }

    private final class MapCall implements Call {

        private final Completion completion;

        MapCall(final Completion completion) {
            this.completion = completion;
        }

        private void answer(final Supplier<Outcome> request) {
            final Outcome outcome = serve(request);
            final Executor later = words.contains("slow")
                    ? CompletableFuture.delayedExecutor(30, TimeUnit.MILLISECONDS)
                    : Runnable::run;
            later.execute(() -> completion.onDone(outcome, outcome.isSuccess() ? null : "failing over"));
        }

        @Override
        public void get(final byte[] key) {
            answer(() -> {
                final byte[] value = readable.get(ByteBuffer.wrap(key));
                if (value != null) {
                    completion.onValue(ByteBuffer.wrap(value), 0, value.length);
                }
                return value == null ? Outcome.ABSENT : Outcome.OK;
            });
        }

        @Override
        public void multiGet(final byte[][] keys, final int count) {
            answer(() -> {
                for (int i = 0; i < count; i++) {
                    final byte[] value = readable.get(ByteBuffer.wrap(keys[i]));
                    if (value != null) {
                        completion.onValueAt(i, ByteBuffer.wrap(value), 0, value.length);
                    }
                }
                return Outcome.OK;
            });
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int length) {
            answer(() -> write(key, Arrays.copyOf(value, length)));
        }

        @Override
        public void putExpiring(final byte[] key, final byte[] value, final int length, final long ttlMs) {
            if (words.contains("expires") || words.contains("volatile")) {
                delete(key);
            } else {
                put(key, value, length);
            }
        }

        @Override
        public void delete(final byte[] key) {
            answer(() -> write(key, null));
        }

        @Override
        public void getCounter(final byte[] key) {
            compareAndSet(key, -1);
        }

        @Override
        public void compareAndSet(final byte[] key, final long expected) {
            answer(() -> count(key, number(key) == expected));
        }

        @Override
        public void increment(final byte[] key) {
            answer(() -> count(key, true));
        }

        /** A counter is as long as its number. */
        @Override
        public void lock(final byte[] key, final long owner, final long ttlMs) {
            answer(() -> {
                completion.onLock(!words.contains("taken"));
                return Outcome.OK;
            });
        }

        @Override
        public void unlock(final byte[] key, final long owner) {
            answer(() -> Outcome.OK);
        }

        private int number(final byte[] key) {
            return primary.getOrDefault(ByteBuffer.wrap(key), new byte[0]).length;
        }

        private Outcome count(final byte[] key, final boolean adds) {
            if (adds) {
                write(key, new byte[number(key) + 1]);
            }
            completion.onCounter(number(key), adds);
            return Outcome.OK;
        }
    }
}
