package io.quorate.load.internal.check;

import io.quorate.load.internal.engine.TestTarget;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Says of some writes to another target that took place that their deadline passed, once it has begun to lie. */
final class LyingTarget extends TestTarget {

    private static final int FAIL_ONE_IN = 50;

    private final Target target;
    private volatile boolean lies;

    LyingTarget(final Target target) {
        this.target = target;
    }

    void beginToLie() {
        lies = true;
    }

    @Override
    public Call newCall(final Completion completion) {
        return new Liar(completion);
    }

    @Override
    protected void begin(final Completion completion, final byte[] key) {
        throw new AssertionError("every call is a liar's");
    }

    /** Threads: one at a time. */
    private final class Liar implements Call, Completion {

        private final Completion completion;
        private final Call call;
        private final SplittableRandom random = new SplittableRandom(1);
        private boolean isLie;

        Liar(final Completion completion) {
            this.completion = completion;
            this.call = target.newCall(this);
        }

        @Override
        public void get(final byte[] key) {
            isLie = false;
            call.get(key);
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int valueLength) {
            isLie = lies && random.nextInt(FAIL_ONE_IN) == 0;
            call.put(key, value, valueLength);
        }

        @Override
        public void delete(final byte[] key) {
            isLie = lies && random.nextInt(FAIL_ONE_IN) == 0;
            call.delete(key);
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            completion.onValue(source, offset, length);
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            completion.onDone(isLie ? Outcome.TIMEOUT : outcome, message);
        }
    }
}
