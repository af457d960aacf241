package io.quorate.server.grpc.internal.server;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.quorate.node.NodeFrame;
import io.quorate.node.NodeReply;
import io.quorate.node.StorageNode;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.serving.internal.requests.OpenRequests;
import io.quorate.serving.internal.requests.Share;
import io.quorate.thread.internal.FaultLog;
import io.quorate.transport.grpc.internal.wire.FrameSizes;
import io.quorate.transport.grpc.internal.wire.FrameStream;
import io.quorate.transport.grpc.internal.wire.StreamMethod;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.FrameFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's stream on the server: brings its frames to {@link OpenRequests}, and sends the answers in as few frames
 * as possible. Answers that are ready when the event loop finishes its current task leave together.
 *
 * <p><b>Threads.</b> Confined to one event loop.
 */
public final class NodeStream extends ServerCall.Listener<InputStream> implements OpenRequests.Protocol {

    private static final Logger LOG = LoggerFactory.getLogger(NodeStream.class);
    private static final int VERSION_AT = 0;

    private final ServerCall<InputStream, InputStream> call;
    private final Share share;
    private final long maxIdleNs;
    private final ReplyFrames replies;
    private final OpenRequests requests;
    private final AtomicInteger onConnection;
    private boolean leftConnection;
    private @Nullable Future<?> idleCheck;
    private ByteBuffer received = ByteBuffer.allocate(FrameSizes.INITIAL_BYTES);
    private boolean wantsMore;
    private boolean noMoreRequests;
    private boolean over;

    private NodeStream(
            final ServerCall<InputStream, InputStream> call,
            final StorageNode storage,
            final NodeHandler node,
            final GrpcNodeServerOptions options,
            final ClientLimits limits,
            final Metadata headers,
            final AtomicInteger onConnection) {
        final ClientLoad.Part client = MessageMemory.loadOfClient().requests();
        this.call = call;
        this.onConnection = onConnection;
        this.share = ConnectionShares.of(call.getAttributes());
        this.maxIdleNs = options.maxConnectionIdleNs();
        this.replies = new ReplyFrames(call, headers, client, limits);
        this.requests = new OpenRequests(
                node,
                new NodeFrame(storage, replies.packer()),
                this,
                share,
                ConnectionTraffic.of(call, headers, node),
                client,
                limits,
                options.maxConcurrentCallsPerConnection());
    }

    public static ServerServiceDefinition service(
            final StorageNode storage,
            final NodeHandler node,
            final GrpcNodeServerOptions options,
            final ClientLimits clients) {
        final ServerCallHandler<InputStream, InputStream> handler = (call, headers) -> {
            if (!headers.containsKey(StreamMethod.RING_FLAGS)) {
                // Such a client could not read this node's ring.
                call.close(
                        Status.FAILED_PRECONDITION.withDescription(
                                "upgrade the client: its stream has no header " + StreamMethod.RING_FLAGS.name()),
                        new Metadata());
                return new ServerCall.Listener<>() {};
            }
            final AtomicInteger onConnection = StreamsPerConnection.of(call.getAttributes());
            if (onConnection.incrementAndGet() > StreamsPerConnection.MAX) {
                onConnection.decrementAndGet();
                call.close(
                        Status.RESOURCE_EXHAUSTED.withDescription(
                                "a connection may have " + StreamsPerConnection.MAX + " streams"),
                        new Metadata());
                return new ServerCall.Listener<>() {};
            }
            final NodeStream stream = new NodeStream(
                    call, storage, AccessInterceptor.nodeOf(call, node), options, clients, headers, onConnection);
            stream.watchIdleness(stream.maxIdleNs);
            final Metadata limits = new Metadata();
            limits.put(StreamMethod.MAX_OPERATIONS, Integer.toString(options.maxConcurrentCallsPerConnection()));
            call.sendHeaders(limits);
            call.request(1);
            return stream;
        };
        return ServerServiceDefinition.builder(StreamMethod.SERVICE)
                .addMethod(StreamMethod.OPERATE, handler)
                .build();
    }

    // ---- requests

    @Override
    public void onMessage(final InputStream message) {
        if (over) {
            return;
        }
        try {
            final int length = message.available();
            if (length > FrameFormat.MAX_FRAME_BYTES) {
                end(Status.INVALID_ARGUMENT.withDescription(
                        "a frame of " + length + " bytes: it may have " + FrameFormat.MAX_FRAME_BYTES));
                return;
            }
            received = FrameStream.readFrame(message, received);
            if (received.limit() > VERSION_AT && received.get(VERSION_AT) != FrameFormat.VERSION) {
                end(Status.UNIMPLEMENTED.withDescription("frames of version " + received.get(VERSION_AT)
                        + ": this node speaks version " + FrameFormat.VERSION));
                return;
            }
            requests.begin(received, 0, received.limit(), System.nanoTime());
            handleOn();
        } catch (final FrameFormatException | IOException e) {
            refuseFrame(e);
        }
    }

    private void refuseFrame(final Exception flaw) {
        end(Status.INVALID_ARGUMENT.withDescription("malformed frame: " + flaw.getMessage()));
    }

    /**
     * Handles what it may of the frame. The rest follows in a later iteration of the event loop, or once the client has
     * caught up.
     */
    private void handleOn() {
        requests.handleOn();
        requests.planDrain();
        if (!requests.isInFrame()) {
            wantsMore = true;
            readOn();
        }
    }

    @Override
    public void onReady() {
        replies.caughtUp();
        readOn();
    }

    /** Continues with the current frame or reads the next one, unless the client is slow to read its answers. */
    private void readOn() {
        if (over || !call.isReady()) {
            return;
        }
        if (requests.isInFrame()) {
            try {
                if (requests.mayContinue()) {
                    handleOn();
                }
            } catch (final FrameFormatException e) {
                refuseFrame(e);
            }
        } else if (wantsMore) {
            wantsMore = false;
            call.request(1);
        }
    }

    @Override
    public void onHalfClose() {
        noMoreRequests = true;
        endWhenIdle();
    }

    @Override
    public void onCancel() {
        onComplete();
    }

    @Override
    public void onComplete() {
        over();
        replies.caughtUp();
    }

    /** Releases everything. Only requests that a storage engine is still handling keep this object in memory. */
    private void over() {
        over = true;
        requests.end();
        final Future<?> planned = idleCheck;
        if (planned != null) {
            planned.cancel(false);
        }
        if (!leftConnection) {
            leftConnection = true;
            onConnection.decrementAndGet();
        }
    }

    // ---- answers

    @Override
    public void reply(final long callId, final NodeReply reply, final long deadlineNs) {
        replies.reply(callId, reply);
    }

    @Override
    public void failure(final long callId, final int fate, final int code, final @Nullable String detail) {
        replies.packer().failure(callId, fate, code, detail);
    }

    @Override
    public boolean isTooFarAhead() {
        return replies.isTooFarAhead();
    }

    /** Ends the stream if an answer cannot be sent, so that the client does not wait for it. */
    @Override
    public void onFault(final Throwable cause) {
        FaultLog.error(LOG, "answers could not be sent", cause);
        if (!over) {
            over();
            call.close(Status.INTERNAL.withDescription("answers could not be sent"), new Metadata());
        }
    }

    @Override
    public void drain() {
        if (over) {
            return;
        }
        try {
            replies.packer().send();
        } catch (final Throwable e) {
            onFault(e);
            return;
        }
        replies.packer().rest();
        share.rest();
        readOn();
        endWhenIdle();
    }

    /** Closes idle streams. gRPC's own idle check counts any connection with a stream as busy. */
    private void watchIdleness(final long afterNs) {
        try {
            idleCheck = share.loop().executor().schedule(this::checkIdleness, afterNs, TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            LOG.debug("the server is being stopped", e);
        }
    }

    private void checkIdleness() {
        if (over) {
            return;
        }
        final long leftNs = requests.isIdle() ? requests.receivedNs() + maxIdleNs - System.nanoTime() : maxIdleNs;
        if (leftNs > 0) {
            watchIdleness(leftNs);
        } else {
            end(Status.OK);
        }
    }

    private void endWhenIdle() {
        if (noMoreRequests && requests.isIdle() && !over && replies.packer().isEmpty()) {
            end(Status.OK);
        }
    }

    /** Sends the finished answers, then ends the stream. */
    private void end(final Status status) {
        if (over) {
            return;
        }
        try {
            replies.packer().send();
        } finally {
            over();
            call.close(status, new Metadata());
        }
    }
}
