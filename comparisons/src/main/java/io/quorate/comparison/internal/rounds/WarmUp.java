package io.quorate.comparison.internal.rounds;

import io.quorate.load.internal.warmup.Compilers;
import java.io.IOException;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A warm-up that continues until throughput has stopped rising and the JIT compilers are idle. Throughput alone would not do:
 * it stays level for seconds while a compiler works on a large method.
 *
 * @param seconds how long it took
 * @param steady false if its bound ended it
 */
public record WarmUp(double seconds, boolean steady) {

    /** Of one processor, for the compilers of all JVMs together. */
    public static final double MAX_COMPILING = 0.1;

    private static final double LARGEST_RISE = 1.1;
    private static final double NS_PER_SECOND = 1e9;

    /** Runs all that will be measured, briefly. */
    public interface Round {

        /** {@return the throughput of each load, always in the same order; 0 for one that failed} */
        double[] run() throws IOException, InterruptedException;
    }

    /**
     * Repeats a round until this JVM and those that it has started are steady.
     *
     * @param longestNs the bound; no round but the first begins that would probably end later
     * @param round what to repeat
     */
    public static WarmUp untilSteady(final long longestNs, final Round round) throws IOException, InterruptedException {
        return untilSteady(longestNs, round, System::nanoTime, WarmUp::compilers);
    }

    static WarmUp untilSteady(
            final long longestNs, final Round round, final LongSupplier clock, final Supplier<LongSupplier> compilers)
            throws IOException, InterruptedException {
        final long startNs = clock.getAsLong();
        double best = 0;
        while (true) {
            final long roundStartNs = clock.getAsLong();
            final LongSupplier compilersNs = compilers.get();
            final long compiledNs = compilersNs.getAsLong();
            final double rate = geometricMean(round.run());
            final long roundNs = clock.getAsLong() - roundStartNs;
            final long passedNs = clock.getAsLong() - startNs;
            final double compiling = (double) (compilersNs.getAsLong() - compiledNs) / roundNs;
            final boolean steady = rate > 0 && rate <= best * LARGEST_RISE && compiling <= MAX_COMPILING;
            System.out.printf(
                    Locale.ROOT,
                    "warm-up, %.0f s: %,.0f per second, compilers use %.2f processors%n",
                    passedNs / NS_PER_SECOND,
                    rate,
                    compiling);
            // The first round also starts and connects, and so says little about the length of the next.
            final long nextNs = best == 0 ? 0 : roundNs;
            if (steady || passedNs + nextNs >= longestNs) {
                return new WarmUp(passedNs / NS_PER_SECOND, steady);
            }
            best = Math.max(best, rate);
        }
    }

    /** The working time of the compilers in this JVM, and in all that it has started so far. */
    static LongSupplier compilers() {
        return Compilers.with(
                ProcessHandle.current().descendants().map(ProcessHandle::pid).toList())::busyNs;
    }

    private static double geometricMean(final double[] rates) {
        double logs = 0;
        for (final double rate : rates) {
            logs += Math.log(rate);
        }
        return Math.exp(logs / rates.length);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, steady ? "steady after %.0f s" : "still warming up after %.0f s", seconds);
    }
}
