package io.quorate.testkit.simulation;

import io.quorate.node.ClusterHistory;
import io.quorate.node.HistoryRecord;
import io.quorate.node.HistorySource;
import io.quorate.testkit.SeededRandom;
import java.util.List;

/** The history in the ring's source. Threads: the world's. */
final class SimulatedHistory {

    private static final long LONGEST_WRITE_NS = 20_000_000;

    private final SimulatedWorld world;
    private final SeededRandom random;
    private final PlantedBug bug;
    private HistoryRecord record;

    SimulatedHistory(final SimulatedWorld world, final int writeQuorum, final PlantedBug bug) {
        this.world = world;
        this.random = world.random("history");
        this.bug = bug;
        this.record = new HistoryRecord(
                ClusterHistory.UNKNOWN.withWriteQuorum(bug.declaresWriteQuorum() ? writeQuorum : 0), List.of());
    }

    HistoryRecord record() {
        return record;
    }

    /** Puts a record in force, as a restored snapshot does. */
    void restore(final HistoryRecord snapshot) {
        record = snapshot;
    }

    /** The view of a node that starts now. It reads the source again only when it writes. */
    HistorySource connect() {
        return new HistorySource() {
            private HistoryRecord latest = record;

            @Override
            public HistoryRecord latest() {
                return latest;
            }

            @Override
            public void remember(final HistoryRecord more, final Runnable tried) {
                world.after(random.between(0, LONGEST_WRITE_NS), () -> {
                    if (!bug.losesHistoryRecord()) {
                        record = record.merge(more);
                    }
                    latest = record;
                    tried.run();
                });
            }

            @Override
            public String location() {
                return "the simulated source";
            }
        };
    }
}
