package io.quorate.testkit.contract.target;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import io.quorate.testkit.contract.internal.TargetCaller;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Begins one operation on a counter at a time. Overwrites the key as soon as it has begun, as its owner may. */
final class CounterCaller implements Target.Completion {

    /** What an operation has reported. */
    record Count(long number, boolean changed) {}

    private record End(
            Outcome outcome,
            @Nullable Count count,
            @Nullable String message) {}

    private final Target.Call call;
    private final byte[] key;
    private final long longestMs;
    private final BlockingQueue<End> ends = new LinkedBlockingQueue<>();
    private @Nullable Count count;

    CounterCaller(final Target target, final byte[] key, final Duration timeout) {
        this.call = target.newCall(this);
        this.key = key.clone();
        this.longestMs = timeout.plus(TargetCaller.MARGIN).toMillis();
    }

    CounterCaller get() {
        return begin(call::getCounter);
    }

    CounterCaller compareAndSet(final long expected) {
        return begin(own -> call.compareAndSet(own, expected));
    }

    CounterCaller increment() {
        return begin(call::increment);
    }

    CounterCaller incrementInWindow(final long windowMs) {
        return begin(own -> call.incrementInWindow(own, windowMs));
    }

    CounterCaller lock(final long owner, final long ttlMs) {
        return begin(own -> call.lock(own, owner, ttlMs));
    }

    void unlock(final long owner) throws InterruptedException {
        // It reports nothing.
        count = new Count(0, false);
        begin(own -> call.unlock(own, owner)).await();
    }

    @Override
    public void onLock(final boolean acquired) {
        count = new Count(0, acquired);
    }

    private CounterCaller begin(final Consumer<byte[]> operation) {
        final byte[] own = key.clone();
        operation.accept(own);
        Arrays.fill(own, (byte) 'x');
        return this;
    }

    /** Waits for the operation, which has to succeed. */
    Count await() throws InterruptedException {
        final End end =
                Objects.requireNonNull(ends.poll(longestMs, TimeUnit.MILLISECONDS), "the operation has not ended");
        assertEquals(0, ends.size(), "the operation has ended more than once");
        assertEquals(Outcome.OK, end.outcome(), end.message());
        return Objects.requireNonNull(end.count(), "the operation has not called onCounter");
    }

    @Override
    public void onValue(final ByteBuffer source, final int offset, final int length) {
        // A counter comes as a number.
    }

    @Override
    public void onCounter(final long number, final boolean changed) {
        count = new Count(number, changed);
    }

    @Override
    public void onDone(final Outcome outcome, final @Nullable String message) {
        final Count reported = count;
        count = null;
        ends.add(new End(outcome, reported, message));
    }
}
