package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Topology;
import io.quorate.quorum.WriteOrder;
import io.quorate.time.Env;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * Versions for writes that begin later.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class NewVersions {
    private final CurrentReplication replication;
    private final CurrentTopology topology;
    private final CallOrder source;
    private final Env env;

    public NewVersions(
            final CurrentReplication replication,
            final CurrentTopology topology,
            final OperationSetup setup,
            final Env env) {
        this.replication = replication;
        this.topology = topology;
        this.source = setup.versions();
        this.env = env;
    }

    /** Whether a put of the key would read its version first. Until the client is connected, it may. */
    public boolean needsRead(final byte[] key) {
        final Topology current = topology.get();
        return current == null
                || replication.readsFirst(
                        current, current.ring().slotOf(current.ring().hash(key, 0, key.length)));
    }

    /** The order of writes; {@link WriteOrder#CLOCK} if any key has it. */
    public WriteOrder order() {
        final Topology current = topology.get();
        if (current == null) {
            return replication.readsFirst(replication.get().ring().replicationFactor())
                    ? WriteOrder.REAL_TIME
                    : WriteOrder.CLOCK;
        }
        return replication.readsFirst(current.ring()) && current.allKeepVersions()
                ? WriteOrder.REAL_TIME
                : WriteOrder.CLOCK;
    }

    /** Null if the nodes would refuse the version as too far ahead. */
    public @Nullable Version above(final Version present) {
        // No refusal of a node would tell of a logical clock that is still ahead of a corrected wall clock.
        source.resetClockIfAhead(latestNodeMs());
        final PendingWrite write = new PendingWrite();
        return source.stamp(write, present.timestamp(), latestNodeMs())
                ? new Version(write.timestamp(), write.writerId())
                : null;
    }

    private long latestNodeMs() {
        final Topology current = topology.get();
        long latestMs = 0;
        for (int i = 0; current != null && i < current.ring().nodeCount(); i++) {
            latestMs = Math.max(latestMs, current.node(i).clock().latestMs(env.nowNs(), env.wallMs()));
        }
        return latestMs;
    }
}
