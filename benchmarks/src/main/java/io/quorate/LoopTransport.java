package io.quorate;

import io.quorate.bench.internal.FixedReply;
import io.quorate.engine.internal.node.Correlation;
import io.quorate.node.NodeConfig;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingStateCodec;
import io.quorate.testkit.internal.InstantConnection;
import io.quorate.thread.internal.Ownership;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.LentLoop;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.frame.ReplyFrameWriter;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A transport that lends a loop without a thread: whoever calls {@link #pass} is the loop. Its no-op nodes answer a fixed
 * number of reads with one frame.
 *
 * <p><b>Threads.</b> As {@link LentLoop}. <b>Allocation.</b> None in steady state.
 */
final class LoopTransport implements Transport, LentLoop {
    static final List<String> SERVERS = List.of("a:1", "b:1", "c:1");

    private static final int MAX_TASKS = 16;
    private static final int VALUE_BYTES = 100;

    private final Ownership ownership = new Ownership();
    private final Queue<Runnable> offered = new ArrayBlockingQueue<>(MAX_TASKS);
    private final Queue<Runnable> deferred = new ArrayDeque<>();
    private final List<FrameConnection> connections = new CopyOnWriteArrayList<>();
    private final int frameLength;

    LoopTransport(final int frameLength) {
        this.frameLength = frameLength;
    }

    /** Runs the tasks, and then delivers one frame of each node. */
    void pass() {
        ownership.take();
        try {
            runAll(offered);
            runAll(deferred);
            for (int i = 0; i < connections.size(); i++) {
                connections.get(i).deliver();
                runAll(deferred);
            }
        } finally {
            ownership.release();
        }
    }

    private static void runAll(final Queue<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    boolean hasOfferedTasks() {
        return !offered.isEmpty();
    }

    @Override
    public Ownership ownership() {
        return ownership;
    }

    @Override
    public void giveBack() {
        ownership.release();
    }

    @Override
    public void defer(final Runnable task) {
        deferred.add(task);
    }

    @Override
    public boolean offer(final Runnable task) {
        return offered.offer(task);
    }

    @Override
    public <T> @Nullable T unwrap(final Class<T> type) {
        return type == Group.class ? type.cast(new Group(List.of(this))) : null;
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        final FrameConnection connection = new FrameConnection(node, listener);
        connections.add(connection);
        return connection;
    }

    @Override
    public boolean onTransportThread() {
        return ownership.isMine();
    }

    @Override
    public void close() {
        // It has neither a thread nor a socket.
    }

    private final class FrameConnection extends InstantConnection {
        private final FixedReply ring;
        private final FixedReply found = new FixedReply(ReplicaReply.VALUE, 1, 1, ByteBuffer.allocate(VALUE_BYTES));
        private final ByteBuffer frame;
        private final ReplyFrameReader reader = new ReplyFrameReader();

        /** The last node gets the next reads before it has answered. */
        private final long[] ids = new long[2 * frameLength];

        private int count;

        FrameConnection(final NodeDescriptor node, final ReplicaListener listener) {
            super(node, listener);
            final long store = SERVERS.indexOf(node.name()) + 1L;
            final NodeConfig config = NodeConfig.of(
                    node.name(), SERVERS.stream().map(NodeDescriptor::of).toList());
            ring = new FixedReply(ReplicaReply.VALUE, 0, 0, RingStateCodec.encode(config.ringState(0)));
            ring.setNode(store, store, 1);
            found.setNode(store, store, 1);
            int end = FrameFormat.REPLY_FRAME_HEADER_BYTES;
            frame = Packets.allocate(end + frameLength * (int) ReplyFrameWriter.entryLength(found));
            for (int i = 1; i <= frameLength; i++) {
                end += ReplyFrameWriter.entry(found, i, frame, end);
            }
            ReplyFrameWriter.header(frame, 0, frameLength, 1, 0, store, store);
        }

        @Override
        public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
            if (request.kind() == ReplicaRequest.RING_STATE) {
                listener.onReply(correlationId, ring);
            } else if (Correlation.attempt(correlationId) != 0) {
                // A hedge has no place in a frame of fixed length.
                listener.onReply(correlationId, found);
            } else {
                ids[count++] = correlationId;
            }
            return ACCEPTED;
        }

        void deliver() {
            final FrameListener.Replies replies =
                    ((FrameListener) listener).onFrame(reader.wrap(frame, 0, frame.capacity()));
            for (int i = 0; reader.next(); i++) {
                if (replies == null || !replies.take(ids[i], reader)) {
                    throw new IllegalStateException("reply " + i + " was not taken as part of its frame");
                }
            }
            count -= frameLength;
            System.arraycopy(ids, frameLength, ids, 0, count);
        }
    }
}
