package io.quorate.engine.internal.observe;

import io.quorate.error.QuorateException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.TracingListener;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.metrics.internal.FlightEvents;
import io.quorate.metrics.internal.ReplyListener;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Shields the engine from a user's listener: counts and logs its exceptions.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None of its own.
 */
public final class GuardedListener implements ReplyListener {

    /** Users name this logger in their configuration, so its name does not follow the package. */
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.engine.GuardedListener");

    /** Logs node health under a separate name, so that programs that report it themselves can silence it. */
    private static final Logger NODES = LoggerFactory.getLogger("io.quorate.nodes");

    private final ClientListener delegate;
    private final ClientMetrics metrics;
    private final boolean silent;
    private final @Nullable ReplyListener replies;
    private final @Nullable TracingListener tracing;
    private final boolean hearsAtomicKeys;

    public GuardedListener(final ClientListener delegate, final ClientMetrics metrics) {
        this.delegate = delegate;
        this.metrics = metrics;
        this.silent = delegate == ClientListener.NONE;
        this.replies = delegate instanceof final ReplyListener listensToReplies ? listensToReplies : null;
        this.tracing = delegate instanceof final TracingListener traces ? traces : null;
        this.hearsAtomicKeys = replies != null && replies.hearsAtomicKeys();
    }

    @Override
    public boolean hearsAtomicKeys() {
        return hearsAtomicKeys;
    }

    /** Whether there is no listener, so that the engine can skip work that only serves events. */
    public boolean isSilent() {
        return silent;
    }

    /** Whether the listener wants single replies or follows single operations; never changes. */
    public boolean hearsReplies() {
        return replies != null || tracing != null;
    }

    /** Who follows the operation that starts, or null. A caller that is a {@link TraceSource} has its own context. */
    public @Nullable GuardedTrace onStart(final OperationKind operation, final @Nullable Object caller) {
        final TracingListener follower = tracing;
        if (follower != null) {
            try {
                return caller instanceof TraceSource source
                        ? source.beginTrace()
                        : guarded(follower.onStart(operation));
            } catch (final Throwable fault) {
                note("onStart", fault);
            }
        }
        return null;
    }

    /** On the thread of a batch's caller. */
    public TraceSource onBatchStart(final OperationKind operation, final int keyCount) {
        final TracingListener follower = tracing;
        if (follower != null) {
            try {
                final Supplier<TracingListener.@Nullable OperationTrace> traces =
                        follower.onBatchStart(operation, keyCount);
                return () -> nextOf(traces);
            } catch (final Throwable fault) {
                note("onBatchStart", fault);
            }
        }
        return TraceSource.NONE;
    }

    private @Nullable GuardedTrace nextOf(final Supplier<TracingListener.@Nullable OperationTrace> traces) {
        try {
            return guarded(traces.get());
        } catch (final Throwable fault) {
            note("onStart", fault);
            return null;
        }
    }

    private @Nullable GuardedTrace guarded(final TracingListener.@Nullable OperationTrace trace) {
        return trace == null ? null : new GuardedTrace(trace, fault -> note("trace", fault));
    }

    @Override
    public void onReply(final String node, final OperationKind operation, final byte request, final long latencyNs) {
        final ReplyListener listening = replies;
        if (listening != null) {
            try {
                listening.onReply(node, operation, request, latencyNs);
            } catch (final Throwable fault) {
                note("onReply", fault);
            }
        }
    }

    @Override
    public void onNoReply(final String node, final OperationKind operation, final byte request, final int code) {
        final ReplyListener listening = replies;
        if (listening != null) {
            try {
                listening.onNoReply(node, operation, request, code);
            } catch (final Throwable fault) {
                note("onNoReply", fault);
            }
        }
    }

    @Override
    public void onReplies(
            final OperationKind operation,
            final String decider,
            final long decidedNs,
            final String last,
            final long lastNs,
            final boolean complete) {
        final ReplyListener listening = replies;
        if (listening != null) {
            try {
                listening.onReplies(operation, decider, decidedNs, last, lastNs, complete);
            } catch (final Throwable fault) {
                note("onReplies", fault);
            }
        }
    }

    @Override
    public void onSuccess(final OperationKind operation, final long latencyNs) {
        try {
            delegate.onSuccess(operation, latencyNs);
        } catch (final Throwable fault) {
            note("onSuccess", fault);
        }
    }

    @Override
    public void onFailure(final OperationKind operation, final long latencyNs, final QuorateException error) {
        try {
            delegate.onFailure(operation, latencyNs, error);
        } catch (final Throwable fault) {
            note("onFailure", fault);
        }
    }

    @Override
    public void onSlowCall(final SlowCall call) {
        try {
            delegate.onSlowCall(call);
        } catch (final Throwable fault) {
            note("onSlowCall", fault);
        }
    }

    @Override
    public void onTie(final byte[] key, final int keyOffset, final int keyLength) {
        try {
            delegate.onTie(key, keyOffset, keyLength);
        } catch (final Throwable fault) {
            note("onTie", fault);
        }
    }

    @Override
    public void onLateReply(final String node, final long latencyNs) {
        try {
            delegate.onLateReply(node, latencyNs);
        } catch (final Throwable fault) {
            note("onLateReply", fault);
        }
    }

    @Override
    public void onRepairSent(final String node, final byte[] key, final int keyOffset, final int keyLength) {
        try {
            delegate.onRepairSent(node, key, keyOffset, keyLength);
        } catch (final Throwable fault) {
            note("onRepairSent", fault);
        }
    }

    @Override
    public void onRepairDropped(final String node, final String cause) {
        try {
            delegate.onRepairDropped(node, cause);
        } catch (final Throwable fault) {
            note("onRepairDropped", fault);
        }
    }

    @Override
    public void onConnected(final String node) {
        try {
            NODES.info("connected to {}", node);
            FlightEvents.connection(node, true, null);
            delegate.onConnected(node);
        } catch (final Throwable fault) {
            note("onConnected", fault);
        }
    }

    @Override
    public void onDisconnected(final String node, final @Nullable String cause) {
        try {
            NODES.info("not connected to {}: {}", node, cause);
            FlightEvents.connection(node, false, cause);
            delegate.onDisconnected(node, cause);
        } catch (final Throwable fault) {
            note("onDisconnected", fault);
        }
    }

    @Override
    public void onSick(final String node, final int failuresInRow, final @Nullable String cause) {
        onSick(node, failuresInRow, cause, true);
    }

    public void onSick(
            final String node, final int failuresInRow, final @Nullable String cause, final boolean isWorthAWarning) {
        try {
            NODES.atLevel(isWorthAWarning ? Level.WARN : Level.DEBUG)
                    .log(
                            "node {} has failed {} times in a row: {}",
                            node,
                            failuresInRow,
                            cause == null ? "no cause is known" : cause);
            delegate.onSick(node, failuresInRow, cause);
        } catch (final Throwable fault) {
            note("onSick", fault);
        }
    }

    @Override
    public void onRecovered(final String node) {
        try {
            NODES.info("node {} answers again", node);
            delegate.onRecovered(node);
        } catch (final Throwable fault) {
            note("onRecovered", fault);
        }
    }

    @Override
    public void onRingChanged(final long previousEpoch, final long epoch, final List<String> members) {
        try {
            LOG.info("ring of epoch {} replaces epoch {}: {}", epoch, previousEpoch, members);
            FlightEvents.ringChange(previousEpoch, epoch, members);
            delegate.onRingChanged(previousEpoch, epoch, members);
        } catch (final Throwable fault) {
            note("onRingChanged", fault);
        }
    }

    @Override
    public void onRingProblem(final String problem) {
        try {
            LOG.warn("ring: {}", problem);
            delegate.onRingProblem(problem);
        } catch (final Throwable fault) {
            note("onRingProblem", fault);
        }
    }

    @Override
    public void onConfigurationWarning(final String warning) {
        try {
            LOG.warn("configuration: {}", warning);
            delegate.onConfigurationWarning(warning);
        } catch (final Throwable fault) {
            note("onConfigurationWarning", fault);
        }
    }

    @Override
    public void onFault(final String where, final Throwable fault) {
        try {
            LOG.error("fault in {}", where, fault);
            delegate.onFault(where, fault);
        } catch (final Throwable another) {
            note("onFault", another);
        }
    }

    /** Counts and reports an exception of a transport. */
    public void onTransportFault(final String where, final Throwable fault) {
        metrics.increment(Counter.TRANSPORT_FAULTS);
        onFault(where, fault);
    }

    /** Counts and reports an exception of a user's handler. */
    public void onHandlerFault(final Throwable fault) {
        metrics.increment(Counter.HANDLER_FAULTS);
        onFault("the handler of an operation", fault);
    }

    @SuppressWarnings("EmptyCatch") // there is nobody left to tell
    private void note(final String method, final Throwable fault) {
        try {
            metrics.increment(Counter.LISTENER_FAULTS);
            LOG.error("the listener's {} threw", method, fault);
        } catch (final Throwable another) {
            // If there is no memory for a log line, the engine continues without it.
        }
    }
}
