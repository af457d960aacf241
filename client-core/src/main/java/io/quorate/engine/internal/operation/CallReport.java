package io.quorate.engine.internal.operation;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.observe.ReplyTrace;
import io.quorate.engine.internal.observe.SlowBatch;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.metrics.SlowCall;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells the listener and the span of one operation, or of one key of a chunk, what becomes of it, and makes its account if it is slow.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> Only for an account.
 */
final class CallReport {
    private final SlowCalls slow;
    /** Null unless the listener hears of replies. */
    private final @Nullable ReplyTrace trace;

    CallReport(final SlowCalls slow, final GuardedListener listener) {
        this.slow = slow;
        this.trace = listener.hearsReplies() ? new ReplyTrace(listener) : null;
    }

    void begin(final OperationType operation, final @Nullable Object caller) {
        if (trace != null && operation.isPhase()) {
            trace.beginPhase(operation.kind());
        } else if (trace != null) {
            trace.begin(operation.isCall() ? operation.kind() : null, caller);
        }
    }

    /** In place of {@link #begin}, for a key that its chunk hands over. */
    void continueFrom(final CallReport ofChunk) {
        if (trace != null) {
            trace.continueFrom(Objects.requireNonNull(ofChunk.trace));
        }
    }

    /** Gives a request the ID that the span has chosen, if it has. */
    void identify(final OutgoingRequest request) {
        if (trace != null) {
            request.requestId(trace.requestIdOr(request.requestId()));
        }
    }

    void replied(final Node node, final byte kind, final long replyNs, final long sinceBeginNs) {
        if (trace != null) {
            trace.replied(node.name(), kind, replyNs, sinceBeginNs);
        }
    }

    void failed(final Node node, final byte kind, final long tookNs, final int code) {
        if (trace != null) {
            trace.failed(node.name(), kind, tookNs, code);
        }
    }

    void disowned() {
        if (trace != null) {
            trace.disowned();
        }
    }

    void decided(final int decision, final OperationView view) {
        if (trace != null) {
            trace.decided(decision, view);
        }
    }

    void ended() {
        if (trace != null) {
            trace.ended();
        }
    }

    /** Whether anybody takes its account. Ask once. */
    boolean isAccountWanted(final long latencyNs, final @Nullable SlowBatch batch) {
        return slow.isNotable(latencyNs) && slow.wants(latencyNs, batch, trace != null && trace.isFollowed());
    }

    /** Makes the account, of which the batch learns, and the span if it was slow. */
    SlowCall account(
            final OperationType operation,
            final byte[] key,
            final long latencyNs,
            final boolean hasFailed,
            final TimeAccount times,
            final @Nullable SlowBatch batch) {
        final SlowCall account =
                slow.accountOf(operation.kind(), operation.label(), key, latencyNs, hasFailed, times, batch);
        if (trace != null && slow.isSlow(account)) {
            trace.slow(account);
        }
        return account;
    }
}
