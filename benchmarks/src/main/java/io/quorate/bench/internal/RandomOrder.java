package io.quorate.bench.internal;

/**
 * Chooses a benchmark's inputs in an order that does not repeat. If a benchmark cycles through its inputs, the processor learns
 * the cycle: it predicts the branches and prefetches the data, and the score is better than a user would get.
 *
 * <p><b>Threads.</b> Any. <b>Allocation.</b> None.
 */
public final class RandomOrder {

    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private RandomOrder() {}

    /**
     * {@return random bits, which are the same in every run; the caller cuts them to an index}
     *
     * @param call counts the calls of the benchmark
     */
    public static int at(final int call) {
        final long bits = call * MULTIPLIER;
        return (int) (((bits ^ (bits >>> Integer.SIZE)) * MULTIPLIER) >>> Integer.SIZE);
    }
}
