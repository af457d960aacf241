package io.quorate.cli.internal.restore;

import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.KeyHash;
import io.quorate.ring.internal.AtomicNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads each key of running nodes once, from a quorum of its replicas. It keeps one page per node in memory.
 *
 * <p>A position in the ring is valid on every node, in every epoch. So after a node has failed or the members have changed, the
 * scan can go on where it was, with the nodes that vote then.
 */
public final class NodeScan implements AutoCloseable {
    /** Takes the keys in the order of the ring. */
    public interface Visitor {
        /** Takes the latest version of a plain key that has a value. */
        void onValue(PeerEntry record);

        /** Takes an atomic key that may have a value. Only a get tells, since the highest state may not be chosen, or may have expired. */
        void onAtomicKey(byte[] key);

        /** Counts a key that has no value. */
        void onDeadKey();
    }

    private final MemberFinder nodes;
    private final Placements placements;
    private final int writeQuorum;

    private @Nullable Source first;
    private byte[] position = {};

    /**
     * Prepares a scan, and takes ownership of the finder.
     *
     * @param writeQuorum the W of the cluster's clients; a lower one that the nodes declare counts instead
     */
    public NodeScan(final MemberFinder nodes, final KeyHash hash, final int writeQuorum) {
        this.nodes = nodes;
        this.placements = new Placements(List.of(hash));
        this.writeQuorum = writeQuorum;
    }

    /**
     * Visits the keys that are left.
     *
     * @throws IOException if some cannot be read now; a further call goes on with them
     */
    public void resume(final Visitor visitor) throws IOException {
        final Source source = open();
        final Merge merge = new Merge(source, position, record -> false);
        for (Merge.Merged next = merge.next(); next != null; next = merge.next()) {
            final byte[] name = next.record().key();
            if (AtomicNames.isState(name) && next.hasAnyValue()) {
                visitor.onAtomicKey(AtomicNames.keyOf(name));
            } else if (!next.record().tombstone()) {
                visitor.onValue(next.record());
            } else if (!AtomicNames.isPromise(name)) {
                visitor.onDeadKey();
            }
            position = next.position();
        }
    }

    private Source open() throws IOException {
        nodes.disconnect();
        final List<String> states = new ArrayList<>();
        final Source found;
        try {
            found = RunningCluster.read(
                    nodes,
                    placements,
                    rings -> RunningCluster.writeQuorumsOf(rings).reduce(writeQuorum, Math::min),
                    states::add);
        } catch (final CommandFailure e) {
            states.add(0, String.valueOf(e.getMessage()));
            if (first == null) {
                throw new CommandFailure(e.exitCode(), String.join("; ", states), e);
            }
            throw new IOException(String.join("; ", states), e);
        }
        if (RunningCluster.isBeingRestored(found)) {
            throw new CommandFailure(ExitCode.FAILED, RecordImport.RESTORE_REFUSAL);
        }
        if (first == null) {
            first = found;
        }
        if (!found.copies().get(0).mayShareClusterWith(first.copies().get(0))) {
            throw new IOException("the nodes belong to another cluster than at the start");
        }

        final Coverage coverage = new Coverage(found);
        if (!coverage.gaps().isEmpty()) {
            throw new IOException(Coverage.shareOf(coverage.gaps()) + " of the ring has no quorum of "
                    + coverage.neededCount() + " replicas (" + String.join("; ", states) + ")");
        }
        return found;
    }

    @Override
    public void close() {
        nodes.close();
    }
}
