package io.quorate.load.internal.target;

import io.quorate.target.Outcome;

/**
 * A target that completes every operation at once, to measure the generator's own limit.
 *
 * <p><b>Threads.</b> Thread-safe; an operation ends on the thread that begins it. <b>Allocation.</b> None per operation.
 *
 * <p><b>Guarantee.</b> Every operation succeeds, and no get brings a value.
 */
public final class NoOpTarget extends LocalTarget {

    /** Creates the target. */
    public NoOpTarget() {}

    @Override
    public boolean hasTtls() {
        return true;
    }

    @Override
    public boolean hasMultiGets() {
        return true;
    }

    @Override
    public Call newCall(final Completion completion) {
        return new NoOpCall(completion);
    }

    private record NoOpCall(Completion completion) implements Call {

        @Override
        public void get(final byte[] key) {
            completion.onDone(Outcome.OK, null);
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int valueLength) {
            completion.onDone(Outcome.OK, null);
        }

        @Override
        public void putExpiring(final byte[] key, final byte[] value, final int valueLength, final long ttlMs) {
            completion.onDone(Outcome.OK, null);
        }

        @Override
        public void multiGet(final byte[][] keys, final int count) {
            completion.onDone(Outcome.OK, null);
        }

        @Override
        public void delete(final byte[] key) {
            completion.onDone(Outcome.OK, null);
        }
    }
}
