package io.quorate.testkit.simulation;

import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.HistorySource;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.testkit.internal.SeededRandom;
import java.util.List;

/** The cluster history that the ring source keeps. Threads: the simulation thread. */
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

    /** Replaces the record, as restoring a snapshot does. */
    void restore(final HistoryRecord snapshot) {
        record = snapshot;
    }

    /** Returns the view of a node that starts now. The node rereads the source only when it writes. */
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
