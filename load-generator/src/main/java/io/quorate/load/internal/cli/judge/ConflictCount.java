package io.quorate.load.internal.cli.judge;

import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.engine.LoadProgress;
import io.quorate.load.internal.target.ReplicaView;
import org.jspecify.annotations.Nullable;

/** Counts the conflicts between clients during one measurement. <b>Threads.</b> One. */
public final class ConflictCount {
    private final @Nullable ReplicaView replicas;
    private long before;

    /** Counts from now on. */
    public ConflictCount(final LoadSession session) {
        this.replicas = session.replicas();
        reset();
    }

    /** Leaves out those of the warm-up. Call it with each report of progress. */
    public void second(final LoadProgress now) {
        if (now.phase() == LoadProgress.Phase.WARMUP) {
            reset();
        }
    }

    private void reset() {
        before = replicas == null ? 0 : replicas.conflicts();
    }

    /** {@return the count so far; null if the target has none} */
    public @Nullable Long count() {
        return replicas == null ? null : replicas.conflicts() - before;
    }
}
