package io.quorate.transport.grpc.internal.client;

/**
 * Predicts whether the next read value will be too large for a frame, so that the read can use a unary call at once.
 *
 * <p>Wrongly choosing the stream costs a round trip. Wrongly choosing a unary call costs far more, relative to a small value. So it predicts a
 * large value only if nearly all recent ones were large. Even then it occasionally tries the stream, to notice a change.
 *
 * <p>One thread reports answers; any thread may ask.
 */
final class LargeReads {
    private static final int MANY = 32;
    private static final int MAX_SCORE = 64;
    private static final int SMALL_COUNTS_FOR = 8;
    private static final int TRY_ONE_IN = 16;

    private volatile int score;

    /** Races may lose steps, which only shifts the occasional tries. */
    private int readCount;

    /** Whether the next read should use a unary call. */
    boolean expected() {
        return score >= MANY && ++readCount % TRY_ONE_IN != 0;
    }

    void sawLarge() {
        final int before = score;
        if (before < MAX_SCORE) {
            score = before + 1;
        }
    }

    void sawSmall() {
        final int before = score;
        if (before > 0) {
            score = Math.max(0, before - SMALL_COUNTS_FOR);
        }
    }
}
