package io.quorate.comparison.internal.rounds;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;

/**
 * The harness of all throughput comparisons. It warms {@link Cell}s until they are steady, and then measures each once per
 * round. So whatever slows the machine for a while slows all sides.
 *
 * @param length of each measurement
 * @param maxWarmUp the time limit of each warm-up
 */
public record Rounds(int count, Duration length, Duration maxWarmUp) {

    /** The least that a published figure needs. */
    public static final Rounds PUBLISHED = new Rounds(5, Duration.ofSeconds(3), Duration.ofMinutes(15));

    /** Enough for a {@link Standing} to bear one round that noise has turned. */
    public static final Rounds HEADLINE = new Rounds(9, PUBLISHED.length, PUBLISHED.maxWarmUp);

    /** Only enough to see that a comparison works. */
    public static final Rounds SMOKE = new Rounds(1, Duration.ofMillis(100), Duration.ofMillis(1));

    /** It is fixed, so that nobody can pick an order. */
    private static final long ORDER_SEED = 1;

    /** {@return the length of a measurement} */
    public double seconds() {
        return length.toNanos() / 1e9;
    }

    /** Warms cells that share JVMs. Each runs for one step at a time. */
    public WarmUp warmUp(final List<? extends Cell<?>> cells, final Duration step)
            throws IOException, InterruptedException {
        final WarmUp warmUp = WarmUp.untilSteady(
                maxWarmUp.toNanos(), () -> rehearse(cells, step.compareTo(length) < 0 ? step : length));
        cells.forEach(cell -> cell.warmed(warmUp));
        return warmUp;
    }

    /** Runs a round that does not count, and returns its throughputs. */
    public static double[] rehearse(final List<? extends Cell<?>> cells, final Duration step)
            throws IOException, InterruptedException {
        final double[] rates = new double[cells.size()];
        for (int i = 0; i < rates.length; i++) {
            rates[i] = cells.get(i).warm(step);
        }
        return rates;
    }

    /**
     * Measures each cell once per round. The sides of a load stay neighbours. Loads and sides are shuffled, so that no side always follows the
     * same one, and inherits its background work.
     */
    public void measure(final List<? extends Cell<?>> cells, final IntConsumer beforeRound)
            throws IOException, InterruptedException {
        final Map<String, List<Cell<?>>> byLoad = new LinkedHashMap<>();
        for (final Cell<?> cell : cells) {
            byLoad.computeIfAbsent(cell.op() + " " + cell.inFlight(), any -> new ArrayList<>())
                    .add(cell);
        }
        final List<List<Cell<?>>> loads = new ArrayList<>(byLoad.values());
        final Random random = new Random(ORDER_SEED);
        for (int round = 1; round <= count; round++) {
            beforeRound.accept(round);
            Collections.shuffle(loads, random);
            for (final List<Cell<?>> sides : loads) {
                Collections.shuffle(sides, random);
                for (final Cell<?> cell : sides) {
                    cell.measure(length);
                }
            }
        }
    }
}
