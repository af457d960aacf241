package io.quorate.engine.internal.observe;

import io.quorate.engine.OperationView;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import io.quorate.quorum.internal.Decision;
import org.jspecify.annotations.Nullable;

/**
 * Records which nodes answered an operation and when, for a {@link io.quorate.metrics.internal.ReplyListener} or a
 * {@link io.quorate.metrics.TracingListener}. Slots have one only if there is such a listener.
 *
 * <p><b>Threads.</b> Not thread-safe; confined to the shard of its slot. <b>Allocation.</b> None, except for operations that are followed.
 */
public final class ReplyTrace {

    private final GuardedListener listener;
    /** Null for a read repair, which is not a caller's operation. */
    private @Nullable OperationKind operation;

    private @Nullable GuardedTrace follower;
    private long chosenId;

    private @Nullable String last;
    private long lastNs;
    private @Nullable String decider;
    private long decidedNs;
    private boolean complete;
    private boolean isDecided;

    public ReplyTrace(final GuardedListener listener) {
        this.listener = listener;
    }

    /** Begins with an operation, or a read repair if the kind is null.  */
    public void begin(final @Nullable OperationKind kind, final @Nullable Object caller) {
        operation = kind;
        follower = kind == null ? null : listener.onStart(kind, caller);
        chosenId = follower == null ? 0 : follower.requestId();
        last = null;
        decider = null;
        complete = true;
        isDecided = false;
    }

    /** In place of {@link #begin}, for a phase of an operation on an atomic key. It has replies, but no decision of its own. */
    public void beginPhase(final OperationKind kind) {
        begin(null, null);
        operation = listener.hearsAtomicKeys() ? kind : null;
        isDecided = true;
    }

    /** In place of {@link #begin}: continues the trace of a key that its chunk hands over. */
    public void continueFrom(final ReplyTrace before) {
        operation = before.operation;
        follower = before.follower;
        last = before.last;
        lastNs = before.lastNs;
        decider = before.decider;
        decidedNs = before.decidedNs;
        complete = before.complete;
        isDecided = before.isDecided;
        before.operation = null;
        before.follower = null;
    }

    /** The request id that the operation's follower has chosen, or else its own. */
    public long requestIdOr(final long ownId) {
        return follower == null ? ownId : chosenId;
    }

    /** Records a reply, before the machine handles it. */
    public void replied(final String node, final byte request, final long latencyNs, final long sinceBeginNs) {
        final OperationKind kind = operation;
        if (kind != null) {
            last = node;
            lastNs = sinceBeginNs;
            listener.onReply(node, kind, request, latencyNs);
            if (follower != null) {
                follower.onReply(node, request, latencyNs);
            }
        }
    }

    public void failed(final String node, final byte request, final long latencyNs, final int code) {
        final OperationKind kind = operation;
        if (kind != null) {
            complete = false;
            listener.onNoReply(node, kind, request, code);
            if (follower != null) {
                follower.onNoReply(node, request, latencyNs, code);
            }
        }
    }

    /** Records that the operation stops waiting for its outstanding sends. */
    public void disowned() {
        complete = false;
    }

    public boolean isFollowed() {
        return follower != null;
    }

    /** Comes before {@link #decided}. */
    public void slow(final SlowCall account) {
        if (follower != null && !isDecided) {
            follower.onSlow(account);
        }
    }

    /** Records the decision. The last reply so far decided a successful operation. */
    public void decided(final int decision, final OperationView view) {
        if (isDecided) {
            return;
        }
        isDecided = true;
        if (follower != null) {
            follower.onEnd(view.error());
        }
        if (decision == Decision.OK) {
            decider = last;
            decidedNs = lastNs;
        }
    }

    /** Handles the end of the last send. */
    public void ended() {
        follower = null;
        final OperationKind kind = operation;
        final String slowest = decider;
        final String latest = last;
        if (kind != null && slowest != null && latest != null) {
            listener.onReplies(kind, slowest, decidedNs, latest, lastNs, complete);
        }
    }
}
