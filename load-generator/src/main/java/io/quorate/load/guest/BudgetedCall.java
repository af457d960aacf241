package io.quorate.load.guest;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A call whose operations pass a {@link ByteBudget}. This program's callers leave their arrays alone until an operation has ended.
 * Deletes, unlocks and reads of counters are small, and never wait.
 *
 * <p><b>Allocation.</b> None, unless an operation has to wait.
 */
final class BudgetedCall extends ByteBudget.Request implements Target.Call, Target.Completion {

    private enum Action {
        MULTI_GET,
        GET,
        PUT,
        PUT_EXPIRING,
        CAS,
        INCREMENT,
        LIMIT,
        LOCK
    }

    private final ByteBudget budget;
    private final Target.Completion completion;
    private final Target.Call call;
    private final byte[][] oneKey = new byte[1][];
    private Action action = Action.GET;
    private byte[] value = {};
    private long operand;
    private long timeMs;
    private boolean isCounted;

    BudgetedCall(final ByteBudget budget, final Target target, final Target.Completion completion) {
        this.budget = budget;
        this.completion = completion;
        this.call = target.newCall(this);
    }

    private void begin(final Action next, final byte[] key, final int written) {
        oneKey[0] = key;
        begin(next, oneKey, 1, written);
    }

    private void begin(final Action next, final byte[][] all, final int count, final int written) {
        action = next;
        keys = all;
        keyCount = count;
        writtenBytes = written;
        isCounted = !budget.ignores(this);
        if (isCounted) {
            budget.submit(this);
        } else {
            send();
        }
    }

    @Override
    void send() {
        try {
            switch (action) {
                case MULTI_GET -> call.multiGet(keys, keyCount);
                case GET -> call.get(keys[0]);
                case PUT -> call.put(keys[0], value, writtenBytes);
                case PUT_EXPIRING -> call.putExpiring(keys[0], value, writtenBytes, timeMs);
                case CAS -> call.compareAndSet(keys[0], operand);
                case INCREMENT -> call.increment(keys[0]);
                case LIMIT -> call.incrementInWindow(keys[0], timeMs);
                case LOCK -> call.lock(keys[0], operand, timeMs);
            }
        } catch (final RuntimeException fault) {
            onDone(Outcome.FAULT, fault.toString());
        }
    }

    @Override
    void sendLate() {
        // The target may use the arrays until its method returns, which can be after the caller has begun its next
        // operation.
        keys = Arrays.stream(keys, 0, keyCount).map(byte[]::clone).toArray(byte[][]::new);
        value = Arrays.copyOf(value, Math.max(0, writtenBytes));
        send();
    }

    @Override
    void refuse() {
        isCounted = false;
        completion.onDone(Outcome.UNSENT, "a server has no room for it");
    }

    @Override
    public void multiGet(final byte[][] all, final int count) {
        begin(Action.MULTI_GET, all, count, ByteBudget.NO_WRITE);
    }

    @Override
    public void get(final byte[] key) {
        begin(Action.GET, key, ByteBudget.NO_WRITE);
    }

    @Override
    public void put(final byte[] key, final byte[] newValue, final int length) {
        value = newValue;
        begin(Action.PUT, key, length);
    }

    @Override
    public void putExpiring(final byte[] key, final byte[] newValue, final int length, final long ttlMs) {
        value = newValue;
        timeMs = ttlMs;
        begin(Action.PUT_EXPIRING, key, length);
    }

    @Override
    public void compareAndSet(final byte[] key, final long expected) {
        operand = expected;
        begin(Action.CAS, key, 0);
    }

    @Override
    public void increment(final byte[] key) {
        begin(Action.INCREMENT, key, 0);
    }

    @Override
    public void incrementInWindow(final byte[] key, final long windowMs) {
        timeMs = windowMs;
        begin(Action.LIMIT, key, 0);
    }

    @Override
    public void lock(final byte[] key, final long owner, final long ttlMs) {
        operand = owner;
        timeMs = ttlMs;
        begin(Action.LOCK, key, 0);
    }

    @Override
    public void delete(final byte[] key) {
        call.delete(key);
    }

    @Override
    public void deleteCounter(final byte[] key) {
        call.deleteCounter(key);
    }

    @Override
    public void getCounter(final byte[] key) {
        call.getCounter(key);
    }

    @Override
    public void unlock(final byte[] key, final long owner) {
        call.unlock(key, owner);
    }

    @Override
    public void onValue(final ByteBuffer source, final int offset, final int length) {
        if (isCounted) {
            budget.onValue(keys[0], length);
        }
        completion.onValue(source, offset, length);
    }

    @Override
    public void onValueAt(final int position, final ByteBuffer source, final int offset, final int length) {
        if (isCounted) {
            budget.onValue(keys[position], length);
        }
        completion.onValueAt(position, source, offset, length);
    }

    @Override
    public void onVersion(final long timestamp, final long writerId, final boolean hidden) {
        completion.onVersion(timestamp, writerId, hidden);
    }

    @Override
    public void onCounter(final long number, final boolean changed) {
        completion.onCounter(number, changed);
    }

    @Override
    public void onLock(final boolean acquired) {
        completion.onLock(acquired);
    }

    @Override
    public void onDone(final Outcome outcome, final @Nullable String message) {
        final boolean hasWaiting = isCounted && budget.release(this, outcome.isSuccess());
        isCounted = false;
        // First, since a check wants a value and its end on one thread, with nothing in between.
        completion.onDone(outcome, message);
        if (hasWaiting) {
            budget.drain();
        }
    }
}
