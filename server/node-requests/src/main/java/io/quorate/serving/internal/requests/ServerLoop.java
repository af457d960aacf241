package io.quorate.serving.internal.requests;

import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadEventLoop;
import io.quorate.node.NodeReply;
import io.quorate.serving.internal.traffic.LoopTraffic;
import io.quorate.transport.internal.packet.LargeBuffers;
import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One event loop of a node, with what its connections share: time slices, and memory for large values.
 *
 * <p>Connections that have used up their {@link Share} wait here in a queue. One of them gets a time slice in each iteration of the
 * loop, so every other connection is read between two such slices, however many wait.
 *
 * <p><b>Threads.</b> That of the loop, except for {@link #executor()}. <b>Allocation.</b> None in steady state.
 */
public final class ServerLoop {

    private static final Logger LOG = LoggerFactory.getLogger(ServerLoop.class);
    private static final int MAX_KEPT_VALUE_BYTES = 4 << 20;

    private final SingleThreadEventLoop executor;
    private final ArrayDeque<Share> waiting = new ArrayDeque<>();
    private final LargeBuffers buffers;
    private final Handover handover;
    private final LoopTraffic traffic;
    private final ByteBufAllocator allocator = new LoopAllocator();
    private final Runnable runSlice = this::runSlice;
    private final Runnable afterPass = this::afterPass;
    private final NodeReply largeReply = new NodeReply();
    private @Nullable Share lastServed;
    private boolean isLargeReplyLent;
    private boolean isSlicePlanned;

    ServerLoop(final SingleThreadEventLoop executor, final LargeBuffers buffers, final Handover handover) {
        this.executor = executor;
        this.buffers = buffers;
        this.handover = handover;
        this.traffic = new LoopTraffic(executor);
    }

    /** For any thread. All loops of the node share it. */
    Handover handover() {
        return handover;
    }

    public SingleThreadEventLoop executor() {
        return executor;
    }

    /** For connections whose handlers never let a buffer grow. */
    public ByteBufAllocator allocator() {
        return allocator;
    }

    public LoopTraffic traffic() {
        return traffic;
    }

    public LargeBuffers buffers() {
        return buffers;
    }

    /** The one reply that keeps a buffer for a large value. An engine that answers at once needs no other. */
    NodeReply largeReply() {
        return largeReply;
    }

    /** False if {@link #largeReply()} is in use. */
    boolean borrowReply() {
        final boolean wasFree = !isLargeReplyLent;
        isLargeReplyLent = true;
        return wasFree;
    }

    void returnReply() {
        largeReply.trim(MAX_KEPT_VALUE_BYTES);
        isLargeReplyLent = false;
    }

    boolean isLastServed(final Share share) {
        return lastServed == share;
    }

    void setLastServed(final Share share) {
        lastServed = share;
    }

    void lineUp(final Share share) {
        waiting.addLast(share);
        planSlice();
    }

    /** A task that is added while tasks run would run in the same iteration. One that is added after them does not. */
    private void planSlice() {
        if (isSlicePlanned || waiting.isEmpty()) {
            return;
        }
        try {
            executor.executeAfterEventLoopIteration(afterPass);
            isSlicePlanned = true;
        } catch (final RejectedExecutionException e) {
            LOG.debug("the server is being stopped", e);
        }
    }

    private void afterPass() {
        try {
            executor.execute(runSlice);
        } catch (final RejectedExecutionException e) {
            LOG.debug("the server is being stopped", e);
        }
    }

    private void runSlice() {
        try {
            waiting.removeFirst().onSlice();
        } finally {
            isSlicePlanned = false;
            planSlice();
        }
    }
}
