package io.quorate.load.internal.cli.search;

import io.quorate.load.internal.target.ForwardingTarget;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Counts operations in flight at a target, including those that an earlier load stopped waiting for.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None per operation.
 */
final class CountingTarget extends ForwardingTarget {

    private final Target counted;
    private final AtomicLong underWay = new AtomicLong();

    CountingTarget(final Target counted) {
        super(counted);
        this.counted = counted;
    }

    long underWay() {
        return underWay.get();
    }

    @Override
    public Call newCall(final Completion completion) {
        return new CountingCall(completion);
    }

    /** A call that is counted while its operation is in flight. */
    private final class CountingCall implements Call, Completion {

        private final Completion completion;
        private final Call call;

        CountingCall(final Completion completion) {
            this.completion = completion;
            this.call = counted.newCall(this);
        }

        @Override
        public void get(final byte[] key) {
            underWay.incrementAndGet();
            try {
                call.get(key);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int valueLength) {
            underWay.incrementAndGet();
            try {
                call.put(key, value, valueLength);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void delete(final byte[] key) {
            underWay.incrementAndGet();
            try {
                call.delete(key);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void putExpiring(final byte[] key, final byte[] value, final int valueLength, final long ttlMs) {
            underWay.incrementAndGet();
            try {
                call.putExpiring(key, value, valueLength, ttlMs);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void multiGet(final byte[][] keys, final int count) {
            underWay.incrementAndGet();
            try {
                call.multiGet(keys, count);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void getCounter(final byte[] key) {
            underWay.incrementAndGet();
            try {
                call.getCounter(key);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void compareAndSet(final byte[] key, final long expected) {
            underWay.incrementAndGet();
            try {
                call.compareAndSet(key, expected);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void increment(final byte[] key) {
            underWay.incrementAndGet();
            try {
                call.increment(key);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void incrementInWindow(final byte[] key, final long windowMs) {
            underWay.incrementAndGet();
            try {
                call.incrementInWindow(key, windowMs);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void lock(final byte[] key, final long owner, final long ttlMs) {
            underWay.incrementAndGet();
            try {
                call.lock(key, owner, ttlMs);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void unlock(final byte[] key, final long owner) {
            underWay.incrementAndGet();
            try {
                call.unlock(key, owner);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void update(final byte[] key, final UnaryOperator<byte @Nullable []> change) {
            underWay.incrementAndGet();
            try {
                call.update(key, change);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void putIfAbsent(final byte[] key, final byte[] value, final int valueLength) {
            underWay.incrementAndGet();
            try {
                call.putIfAbsent(key, value, valueLength);
            } catch (final RuntimeException e) {
                underWay.decrementAndGet();
                throw e;
            }
        }

        @Override
        public void onPutIfAbsent(final boolean written) {
            completion.onPutIfAbsent(written);
        }

        @Override
        public void onLock(final boolean acquired) {
            completion.onLock(acquired);
        }

        @Override
        public void onCounter(final long number, final boolean changed) {
            completion.onCounter(number, changed);
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            completion.onValue(source, offset, length);
        }

        @Override
        public void onValueAt(final int position, final ByteBuffer source, final int offset, final int length) {
            completion.onValueAt(position, source, offset, length);
        }

        @Override
        public void onVersion(final long timestamp, final long writerId, final boolean hidden) {
            completion.onVersion(timestamp, writerId, hidden);
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            underWay.decrementAndGet();
            completion.onDone(outcome, message);
        }
    }
}
