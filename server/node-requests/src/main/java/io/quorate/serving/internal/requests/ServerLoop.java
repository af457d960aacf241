package io.quorate.serving.internal.requests;

import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadEventLoop;
import io.quorate.node.NodeReply;
import io.quorate.transport.internal.packet.LargeBuffers;
import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One event loop of a node, with what its connections share: turns, and memory for large values.
 *
 * <p>Connections that have used up their {@link Share} wait here in a line. One of them gets a turn in each pass of the
 * loop, so every other connection is read between two such turns, however many wait.
 *
 * <p><b>Threads.</b> That of the loop, except for {@link #executor()}. <b>Allocation.</b> None in steady state.
 */
public final class ServerLoop {

    private static final Logger LOG = LoggerFactory.getLogger(ServerLoop.class);
    private static final int MAX_KEPT_VALUE_BYTES = 4 << 20;

    private final SingleThreadEventLoop executor;
    private final ArrayDeque<Share> waiting = new ArrayDeque<>();
    private final LargeBuffers buffers = new LargeBuffers();
    private final ByteBufAllocator allocator = new LoopAllocator();
    private final Runnable turn = this::turn;
    private final Runnable afterPass = this::afterPass;
    private final NodeReply roomyReply = new NodeReply();
    private @Nullable Share lastServed;
    private boolean isRoomyReplyLent;
    private boolean isTurnPlanned;

    ServerLoop(final SingleThreadEventLoop executor) {
        this.executor = executor;
    }

    public SingleThreadEventLoop executor() {
        return executor;
    }

    /** For connections whose handlers never let a buffer grow. */
    public ByteBufAllocator allocator() {
        return allocator;
    }

    public LargeBuffers buffers() {
        return buffers;
    }

    /** The one reply that keeps room for a large value. An engine that answers at once needs no other. */
    NodeReply roomyReply() {
        return roomyReply;
    }

    /** False if {@link #roomyReply()} is in use. */
    boolean borrowReply() {
        final boolean wasFree = !isRoomyReplyLent;
        isRoomyReplyLent = true;
        return wasFree;
    }

    void returnReply() {
        roomyReply.trim(MAX_KEPT_VALUE_BYTES);
        isRoomyReplyLent = false;
    }

    boolean isLastServed(final Share share) {
        return lastServed == share;
    }

    void setLastServed(final Share share) {
        lastServed = share;
    }

    void lineUp(final Share share) {
        waiting.addLast(share);
        planTurn();
    }

    /** A task that is added while tasks run would run in the same pass. One that is added after them does not. */
    private void planTurn() {
        if (isTurnPlanned || waiting.isEmpty()) {
            return;
        }
        try {
            executor.executeAfterEventLoopIteration(afterPass);
            isTurnPlanned = true;
        } catch (final RejectedExecutionException e) {
            LOG.debug("the server is being stopped", e);
        }
    }

    private void afterPass() {
        try {
            executor.execute(turn);
        } catch (final RejectedExecutionException e) {
            LOG.debug("the server is being stopped", e);
        }
    }

    private void turn() {
        try {
            waiting.removeFirst().onTurn();
        } finally {
            isTurnPlanned = false;
            planTurn();
        }
    }
}
