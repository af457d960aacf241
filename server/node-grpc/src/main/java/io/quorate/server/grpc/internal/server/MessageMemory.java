package io.quorate.server.grpc.internal.server;

import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.serving.internal.limits.MessageBudget;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.internal.wire.StreamMethod;
import io.quorate.transport.grpc.internal.wire.WireFailure;
import io.quorate.transport.internal.frame.FrameFormat;
import org.jspecify.annotations.Nullable;

/**
 * Limits single calls, and the memory of messages that are arriving or that clients have not read yet, over all connections. One client gets half
 * of it at most, so that others are served while it attacks or is slow. gRPC has no such limit: each of a thousand calls on a connection may hold
 * a message that is almost complete.
 *
 * <p><b>Threads.</b> Thread-safe; the events of one call come one by one.
 */
public final class MessageMemory extends ServerStreamTracer.Factory implements ServerInterceptor {
    private static final Context.Key<Use> USE = Context.key("io.quorate.message-memory");

    private final MessageBudget budget;
    private final ClientLimits limits;
    private final AddressLimits addresses;

    public MessageMemory(final MessageBudget budget, final ClientLimits limits, final AddressLimits addresses) {
        this.budget = budget;
        this.limits = limits;
        this.addresses = addresses;
    }

    /** The memory of the call that this thread is starting; null if nothing limits it. */
    static @Nullable Use current() {
        return USE.get();
    }

    /** What the client has under way whose call this thread is starting. */
    static ClientLoad loadOfClient() {
        final Use use = current();
        final ClientLoad known = use == null ? null : use.client;
        return known == null ? new ClientLoad() : known;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(final String method, final Metadata headers) {
        return new Use(StreamMethod.OPERATE.getFullMethodName().equals(method));
    }

    @Override
    public <Q, M> ServerCall.Listener<Q> interceptCall(
            final ServerCall<Q, M> call, final Metadata headers, final ServerCallHandler<Q, M> next) {
        final Use use = current();
        if (use == null) {
            return next.startCall(call, headers);
        }
        if (!use.begin(AccessInterceptor.loadOf(call, addresses))) {
            refuse(call, ClientLoad.REFUSAL);
            return new ServerCall.Listener<>() {};
        }
        final ServerCall.Listener<Q> listener = next.startCall(call, headers);
        use.refusal = () -> {
            refuse(call, MessageBudget.NO_MEMORY);
            listener.onCancel();
        };
        return new SimpleForwardingServerCallListener<>(listener) {
            @Override
            public void onMessage(final Q message) {
                if (!use.isRefused) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!use.isRefused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private static void refuse(final ServerCall<?, ?> call, final String why) {
        call.close(
                WireFailure.statusOf(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, why),
                WireFailure.trailersOf(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, 0));
    }

    /** What one call uses. A stream may only have one frame that is arriving; a unary call keeps its memory until it ends. */
    final class Use extends ServerStreamTracer {
        private final boolean isStream;
        private volatile @Nullable ClientLoad client;
        private volatile @Nullable Runnable refusal;
        private volatile boolean isRefused;
        private long bytes;
        private boolean ended;

        private Use(final boolean isStream) {
            this.isStream = isStream;
        }

        @Override
        public Context filterContext(final Context context) {
            return context.withValue(USE, this);
        }

        /** Counts the call for its client, unless it is a stream, whose requests count instead; false if the client has too many. */
        private synchronized boolean begin(final ClientLoad from) {
            if (!isStream && !ended && !from.calls().take(1, bytes, limits)) {
                return false;
            }
            client = from;
            return true;
        }

        /**
         * Whether the node should read a value: not while there is still no capacity for the client's last refused
         * answer. Otherwise each small request would make an event loop copy a large value, only to drop it.
         */
        synchronized boolean mayAnswer() {
            final ClientLoad from = client;
            final long wantedBytes =
                    from == null ? 0 : from.refusedAnswerBytes().get();
            if (from == null || wantedBytes == 0) {
                return true;
            }
            if (wantedBytes > budget.freeBytes(from)) {
                limits.refused();
                return false;
            }
            from.refusedAnswerBytes().compareAndSet(wantedBytes, 0);
            return true;
        }

        /** Takes memory for an answer; false, without taking it, if there is none left. */
        boolean takeForAnswer(final long answerBytes) {
            final boolean fits = take(answerBytes);
            final ClientLoad from = client;
            // An answer that can never fit must not lock the client out.
            if (!fits && from != null) {
                from.refusedAnswerBytes().set(Math.min(answerBytes, limits.maxBytes() / 2));
            }
            return fits;
        }

        private synchronized boolean take(final long messageBytes) {
            if (ended) {
                return true;
            }
            if (!budget.take(client, messageBytes)) {
                return false;
            }
            bytes += messageBytes;
            return true;
        }

        @Override
        public void inboundWireSize(final long receivedBytes) {
            final boolean fits;
            if (isStream) {
                bytes += receivedBytes;
                // The stream itself refuses a frame that is a little too large, and says so.
                fits = bytes <= 2 * FrameFormat.MAX_FRAME_BYTES;
            } else {
                // A refused call counts once, whatever still arrives.
                fits = isRefused || take(receivedBytes);
            }
            final Runnable refuse = refusal;
            if (!fits && !isRefused && refuse != null) {
                isRefused = true;
                refuse.run();
            }
        }

        @Override
        public void inboundMessageRead(final int number, final long wireBytes, final long realBytes) {
            if (isStream) {
                bytes = 0;
            }
        }

        @Override
        public synchronized void streamClosed(final Status status) {
            if (!isStream && !ended) {
                final ClientLoad from = client;
                budget.give(from, bytes);
                if (from != null) {
                    from.calls().give(1, 0);
                }
            }
            ended = true;
            bytes = 0;
        }
    }
}
