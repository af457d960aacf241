package io.quorate.comparison.internal.jobs;

import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Warms and measures groups of cells, one group after the other, and collects their results. */
final class JobRounds {
    private static final Duration STEP_TOGETHER = Duration.ofMillis(500);
    private static final Duration STEP_ALONE = Duration.ofSeconds(2);

    private final Rounds rounds;
    private final List<Cell<?>> measured = new ArrayList<>();

    JobRounds(final Rounds rounds) {
        this.rounds = rounds;
    }

    JobRounds measure(final List<? extends Cell<?>> cells) throws IOException, InterruptedException {
        System.out.println(rounds.warmUp(cells, STEP_TOGETHER));
        return measureWarm(cells);
    }

    /** For sides that become warm at very different speeds: the rates of the others would hide that those of one still rise. */
    JobRounds measureAfterWarmingEachSide(final List<? extends Cell<?>> cells)
            throws IOException, InterruptedException {
        for (final String side : cells.stream().map(Cell::side).distinct().toList()) {
            final List<? extends Cell<?>> own =
                    cells.stream().filter(cell -> cell.side().equals(side)).toList();
            System.out.println(side + " is " + rounds.warmUp(own, STEP_ALONE));
        }
        return measureWarm(cells);
    }

    private JobRounds measureWarm(final List<? extends Cell<?>> cells) throws IOException, InterruptedException {
        rounds.measure(cells, round -> System.out.println("round " + round));
        measured.addAll(cells);
        return this;
    }

    Results results() {
        return new Results()
                .about("rounds", rounds.count())
                .about("seconds", rounds.seconds())
                .section(
                        JobComparison.SECTION,
                        measured.stream().map(Cell::row).toList(),
                        measured.stream().noneMatch(Cell::hasFailed));
    }
}
