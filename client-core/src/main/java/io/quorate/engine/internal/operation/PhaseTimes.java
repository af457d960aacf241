package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.metrics.SlowCall.Cause;
import io.quorate.transport.ReplicaRequest;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * When an operation sent what, and whose answers it waited for. It has at most two phases: a version is read before a store, and a get may write
 * back what it has read.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> Only in {@link #bookTo}.
 */
final class PhaseTimes {
    /** No answer has ended the phase. */
    static final int NOBODY = -1;

    private static final String ANY = "replicas";

    /** What an account needs to know of the replicas. */
    interface Replicas {
        String nameOf(int replica);

        /** Why a request to it has failed; null if none has, or if it was only silent. */
        default @Nullable String failureOf(final int replica) {
            return null;
        }
    }

    /** A phase that has ended. Its fields are reused, so that fast operations allocate nothing. */
    private static final class Ended {
        private byte kind;
        private int decider;
        private int silent;
        private long askedNs;
        private long heldNs;
        private long endNs;

        void set(
                final byte newKind,
                final int newDecider,
                final int newSilent,
                final long newAskedNs,
                final long newHeldNs,
                final long newEndNs) {
            kind = newKind;
            decider = newDecider;
            silent = newSilent;
            askedNs = newAskedNs;
            heldNs = newHeldNs;
            endNs = newEndNs;
        }
    }

    private final Ended first = new Ended();
    private final Ended last = new Ended();
    private boolean hasFirst;
    private boolean hasQueued;
    private boolean isSent;
    private boolean hasMoved;
    private long sentNs;
    private long movedNs;

    /** In place of the first phase's decider, for a chunk, whose keys have different replicas. */
    private String firstDecider = ANY;

    void clear() {
        hasFirst = false;
        hasQueued = false;
        isSent = false;
        hasMoved = false;
        if (!ANY.equals(firstDecider)) {
            firstDecider = ANY;
        }
    }

    /** For a key that its chunk hands over. It repeats the chunk's present phase. */
    void continueFrom(final PhaseTimes ofChunk) {
        hasQueued = ofChunk.hasQueued;
        isSent = ofChunk.isSent;
        sentNs = ofChunk.sentNs;
        hasFirst = ofChunk.hasFirst;
        firstDecider = ofChunk.firstDecider;
        first.set(ofChunk.first.kind, NOBODY, 0, sentNs, 0, ofChunk.first.endNs);
    }

    /** It starts by itself, whatever its chunk has sent for other keys. */
    void onUnsent() {
        isSent = false;
        hasFirst = false;
    }

    void onQueued() {
        hasQueued = true;
    }

    void onSent(final long nowNs) {
        if (!isSent) {
            isSent = true;
            sentNs = nowNs;
        }
    }

    /** The operation begins anew, on other replicas. */
    void onMoved(final long nowNs) {
        hasFirst = false;
        hasMoved = true;
        movedNs = nowNs;
    }

    /** {@code askedNs} is when the request left that the decider has answered. {@code silent} is a bit mask. */
    void endFirst(final byte kind, final int decider, final int silent, final long askedNs, final long nowNs) {
        if (!hasFirst) {
            hasFirst = true;
            first.set(kind, decider, silent, askedNs, 0, nowNs);
        }
    }

    /** A chunk has read its versions. That node has given the last answer that it needed. */
    void endVersionsOfChunk(final @Nullable String node, final long nowNs) {
        firstDecider = node == null ? ANY : node;
        endFirst(ReplicaRequest.READ_VERSION, NOBODY, 0, nowNs, nowNs);
    }

    /** As {@link #endFirst}. The decider may have held the request back for {@code heldNs}. */
    void endLast(
            final byte kind,
            final int decider,
            final int silent,
            final long askedNs,
            final long heldNs,
            final long nowNs) {
        last.set(kind, decider, silent, askedNs, heldNs, nowNs);
    }

    /** After {@link #endLast}. */
    void bookTo(final TimeAccount account, final Replicas replicas) {
        if (hasQueued) {
            account.bookWindow(isSent ? sentNs : last.endNs);
        }
        account.bookClient(isSent ? sentNs : last.endNs);
        if (hasMoved) {
            account.book(Cause.RETRIES, "until it began anew on a changed ring", movedNs);
        }
        if (hasFirst) {
            book(first, firstDecider, account, replicas);
        }
        book(last, ANY, account, replicas);
    }

    private static void book(
            final Ended phase, final String otherwise, final TimeAccount account, final Replicas replicas) {
        final String where = " in its " + nameOf(phase.kind);
        final String failure = phase.decider == NOBODY ? null : replicas.failureOf(phase.decider);
        if (failure != null) {
            account.book(
                    Cause.RETRIES,
                    "in retries to " + replicas.nameOf(phase.decider) + where + " (" + failure + ")",
                    phase.askedNs);
        }
        if (phase.heldNs > 0) {
            account.bookRivals(Math.min(phase.endNs, phase.askedNs + phase.heldNs));
        }
        final StringJoiner silent = new StringJoiner(", ");
        for (int rest = phase.silent; rest != 0; rest &= rest - 1) {
            silent.add(replicas.nameOf(Integer.numberOfTrailingZeros(rest)));
        }
        final String awaited = phase.decider == NOBODY ? otherwise : replicas.nameOf(phase.decider);
        account.book(
                Cause.REPLICA,
                "for " + awaited + where + (silent.length() == 0 ? "" : " (no answer yet from " + silent + ")"),
                phase.endNs);
    }

    private static String nameOf(final byte kind) {
        return switch (kind) {
            case ReplicaRequest.READ_VERSION -> "read of the version";
            case ReplicaRequest.STORE -> "store";
            case ReplicaRequest.REPAIR -> "write-back";
            case ReplicaRequest.PREPARE, ReplicaRequest.QUEUED_PREPARE -> "prepare";
            case ReplicaRequest.ACCEPT -> "accept";
            default -> "read";
        };
    }
}
