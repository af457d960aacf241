package io.quorate.node.internal.peer;

import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.message.PurgeStep;
import io.quorate.node.internal.message.RangeDigests;
import io.quorate.node.internal.message.RangeQuery;
import io.quorate.node.internal.ring.Range;
import io.quorate.ring.StoreRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request from one node to a peer. {@link PeerCall} is the flat form that networks carry. */
public sealed interface PeerRequest {

    /** The flat form of this request from a store. */
    PeerCall toCall(StoreRecord from, ClusterHistory history);

    /** The request that a flat form stands for. */
    static PeerRequest of(final PeerCall call) {
        final Range range = new Range(call.start(), call.end());
        final RangeDigests digests = call.digests();
        final PurgeStep step = call.purgeStep();
        if (step != null) {
            return new PurgeAtomic(call.ringEpoch(), step, call.keys());
        }
        if (call.fence()) {
            return new Fence();
        }
        final RangeQuery ranges = call.ranges();
        if (ranges != null) {
            return call.limitCount() > 0
                    ? new NewerRecords(call.ringEpoch(), ranges, range, call.keys(), call.limitCount())
                    : new Digests(call.ringEpoch(), ranges);
        }
        if (digests != null) {
            return new Comparison(call.ringEpoch(), range, digests, call.salvages());
        }
        if (call.limitCount() > 0) {
            return new Page(call.ringEpoch(), range, call.limitCount(), call.salvages());
        }
        if (call.keys().isEmpty()) {
            return new Handshake(call.votes());
        }
        if (call.salvages() && !call.forgets()) {
            return new LookUpInCopy(call.keys());
        }
        return call.forgets()
                ? new PurgeTombstones(call.ringEpoch(), call.keys())
                : new LookUp(call.ringEpoch(), call.keys());
    }

    /**
     * Asks who the peer is, and which stores it knows.
     *
     * @param votes whether the caller's store has all its data, so that the peer must remember it
     */
    record Handshake(boolean votes) implements PeerRequest {
        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutStore(from, votes, false, history);
        }
    }

    /** Asks the peer to remember the caller's store as the new one of its member, and to change its roster number. */
    record Fence() implements PeerRequest {
        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutStore(from, false, true, history);
        }
    }

    /**
     * Asks for the first records of a range.
     *
     * @param epoch the epoch that the peer must serve, or 0 for any
     * @param range where to read
     * @param limitCount the most records to return
     * @param salvages whether a store without a vote must answer too
     */
    record Page(long epoch, Range range, int limitCount, boolean salvages) implements PeerRequest {
        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutRange(from, epoch, range, limitCount, null, salvages, history);
        }
    }

    /**
     * Asks which parts of a range are equal in both stores.
     *
     * @param epoch the epoch that the peer must serve, or 0 for any
     * @param range what to compare
     * @param digests those of the caller's store
     * @param salvages whether a store without a vote must answer too
     */
    record Comparison(long epoch, Range range, RangeDigests digests, boolean salvages) implements PeerRequest {
        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutRange(from, epoch, range, 0, digests, salvages, history);
        }
    }

    /**
     * Asks for the digests of the first parts of many ranges.
     *
     * @param epoch the epoch that the peer must serve
     * @param ranges the ranges, and how to cut them
     */
    record Digests(long epoch, RangeQuery ranges) implements PeerRequest {
        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutRanges(from, epoch, ranges, Range.ALL, List.of(), 0, history);
        }
    }

    /**
     * Asks for the first records of many ranges that the caller lacks.
     *
     * @param epoch the epoch that the peer must serve
     * @param ranges where to read
     * @param span the places to which that is limited
     * @param held the keys and versions that the caller has there
     * @param limitCount the most records to return
     */
    record NewerRecords(long epoch, RangeQuery ranges, Range span, List<PeerEntry> held, int limitCount)
            implements PeerRequest {
        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutRanges(from, epoch, ranges, span, held, limitCount, history);
        }
    }

    /**
     * Asks which versions of some keys the peer holds.
     *
     * @param epoch the epoch that the peer must serve, or 0 for any
     * @param keys the keys, with the caller's versions
     */
    record LookUp(long epoch, List<PeerEntry> keys) implements PeerRequest {
        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutKeys(from, epoch, keys, false, history, null);
        }
    }

    /**
     * Lets the peer purge tombstones that every replica has confirmed.
     *
     * @param epoch the epoch that the peer must serve, or 0 for any
     * @param tombstones their keys and versions
     */
    record PurgeTombstones(long epoch, List<PeerEntry> tombstones) implements PeerRequest {
        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutKeys(from, epoch, tombstones, true, history, null);
        }
    }

    /**
     * One step of the purge of dead atomic keys.
     *
     * @param epoch the epoch that the peer must serve
     * @param step what to do
     * @param records names and versions
     */
    record PurgeAtomic(long epoch, PurgeStep step, List<PeerEntry> records) implements PeerRequest {

        /** Asks whether the peer holds only keys for which it is a replica. */
        public static PurgeAtomic aboutStrays(final long epoch) {
            return new PurgeAtomic(epoch, PurgeStep.CONFIRM, List.of());
        }

        /** For the answer to {@link #aboutStrays}. */
        public static boolean showsNoStrays(final PeerAnswer answer) {
            return answer.result() instanceof PeerResult.Strays strays && strays.areNone();
        }

        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return aboutKeys(from, epoch, records, false, history, step);
        }
    }

    /**
     * Like {@link LookUp}, but also for a store without a vote.
     *
     * @param keys the keys
     */
    record LookUpInCopy(List<PeerEntry> keys) implements PeerRequest {

        @Override
        public PeerCall toCall(final StoreRecord from, final ClusterHistory history) {
            return new PeerCall(
                    from,
                    false,
                    false,
                    0,
                    new byte[0],
                    new byte[0],
                    0,
                    List.copyOf(keys),
                    false,
                    null,
                    true,
                    history,
                    null,
                    null,
                    0);
        }
    }

    private static PeerCall aboutStore(
            final StoreRecord from, final boolean votes, final boolean fence, final ClusterHistory history) {
        return new PeerCall(
                from,
                votes,
                fence,
                0,
                new byte[0],
                new byte[0],
                0,
                List.of(),
                false,
                null,
                false,
                history,
                null,
                null,
                0);
    }

    private static PeerCall aboutRange(
            final StoreRecord from,
            final long epoch,
            final Range range,
            final int limitCount,
            final @Nullable RangeDigests digests,
            final boolean salvages,
            final ClusterHistory history) {
        return new PeerCall(
                from,
                false,
                false,
                epoch,
                range.start(),
                range.end(),
                limitCount,
                List.of(),
                false,
                digests,
                salvages,
                history,
                null,
                null,
                0);
    }

    private static PeerCall aboutRanges(
            final StoreRecord from,
            final long epoch,
            final RangeQuery ranges,
            final Range span,
            final List<PeerEntry> held,
            final int limitCount,
            final ClusterHistory history) {
        return new PeerCall(
                from,
                false,
                false,
                epoch,
                span.start(),
                span.end(),
                limitCount,
                held,
                false,
                null,
                false,
                history,
                null,
                ranges,
                0);
    }

    private static PeerCall aboutKeys(
            final StoreRecord from,
            final long epoch,
            final List<PeerEntry> keys,
            final boolean forgets,
            final ClusterHistory history,
            final @Nullable PurgeStep step) {
        return new PeerCall(
                from,
                false,
                false,
                epoch,
                new byte[0],
                new byte[0],
                0,
                List.copyOf(keys),
                forgets,
                null,
                false,
                history,
                step,
                null,
                0);
    }
}
