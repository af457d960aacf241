package io.quorate.bench.internal.tcp;

import io.quorate.bench.internal.Keys;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Versions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Quorum operations over plain TCP against the same storage nodes, to show the cost without gRPC and without the client. No deadline, ring,
 * retry or repair; the objects of an operation are cells of arrays.
 *
 * <p>Every reply is checked: its operation is in flight, and it has a value of the right length, or it says that the value was stored.
 *
 * <p><b>Allocation.</b> None in steady state.
 */
public final class NodeTcpLoop extends TcpLoop {

    private static final int COUNTER_BITS = 16;
    private static final long WRITER_ID = 2;

    private final boolean puts;
    private final ByteBuffer keys;
    private final int keyMask;
    private final ByteBuffer value;
    private final OpenOperations open;
    private int nextKey;
    private long timestamp;

    /**
     * Connects.
     *
     * @param addresses of a {@link TcpServer} of {@link NodeConnection}s
     * @param keys of {@value Frames#KEY_BYTES} bytes
     * @param value what is put, or as long as what is to be found
     * @param puts whether to put or to get
     * @param laneCount operations in flight
     * @throws IOException if a node cannot be reached
     */
    public NodeTcpLoop(
            final List<String> addresses, final Keys keys, final byte[] value, final boolean puts, final int laneCount)
            throws IOException {
        super("node-tcp-client", addresses, laneCount);
        if (keys.lengthBytes() != Frames.KEY_BYTES) {
            throw new IllegalArgumentException(
                    "keys of " + keys.lengthBytes() + " bytes: they must have " + Frames.KEY_BYTES);
        }
        this.puts = puts;
        this.keys = direct(keys.bytes());
        this.keyMask = keys.count() - 1;
        this.value = direct(value);
        this.open = new OpenOperations(laneCount, addresses.size());
        connect();
    }

    @Override
    void send(final int lane, final FramedSocket[] to) {
        final long id = open.begin(lane);
        final int keyAt = (nextKey++ & keyMask) * Frames.KEY_BYTES;
        if (puts) {
            timestamp = Math.max(timestamp + 1, System.currentTimeMillis() << COUNTER_BITS);
        }
        for (final FramedSocket socket : to) {
            final ByteBuffer out = socket.append(puts ? Frames.STORE_VALUE + value.capacity() : Frames.READ_BYTES);
            out.putLong(id).put(puts ? ReplicaRequest.STORE : ReplicaRequest.READ);
            copy(keys, keyAt, Frames.KEY_BYTES, out);
            if (puts) {
                out.putLong(timestamp).putLong(WRITER_ID);
                copy(value, 0, value.capacity(), out);
            }
        }
    }

    @Override
    void takeReplies(final FramedSocket from) throws IOException {
        while (from.next()) {
            onReply(from.in(), from.frameAt(), from.frameLength());
        }
    }

    private void onReply(final ByteBuffer in, final int at, final int length) {
        final long id = in.getLong(at + Frames.ID);
        final int lane = open.lane(id);
        if (!isGood(in.get(at + Frames.RESULT), length - Frames.VALUE)) {
            if (open.poison(id)) {
                failed(new IllegalStateException(
                        puts
                                ? "a put ended with " + in.get(at + Frames.RESULT)
                                : "a get found " + (length - Frames.VALUE) + " bytes"));
            }
        } else if (open.answered(id, in.getLong(at + Frames.TIMESTAMP), in.getLong(at + Frames.WRITER))) {
            ended(lane);
        }
    }

    /** Several puts of one key may be in flight and overtake each other. */
    private boolean isGood(final byte result, final int valueLength) {
        return puts
                ? result == ReplicaReply.STORED || result == ReplicaReply.KEPT_NEWER
                : result == ReplicaReply.VALUE && valueLength == value.capacity();
    }

    private static ByteBuffer direct(final byte[] bytes) {
        return ByteBuffer.allocateDirect(bytes.length).put(0, bytes);
    }

    private static void copy(final ByteBuffer from, final int at, final int length, final ByteBuffer out) {
        out.put(out.position(), from, at, length).position(out.position() + length);
    }

    /** The operations whose last answer is still out, in cells that are used again and again under a new generation. */
    private static final class OpenOperations {

        private static final int GENERATION_SHIFT = 32;
        private static final int SPARE = 64;

        private final int quorum;
        private final int replicas;
        private int[] lanes;
        private int[] generations;
        private int[] answers;
        private long[] timestamps;
        private long[] writers;
        private int[] free;
        private int freeCount;

        OpenOperations(final int laneCount, final int replicas) {
            this.quorum = replicas / 2 + 1;
            this.replicas = replicas;
            final int count = 4 * laneCount + SPARE;
            lanes = new int[count];
            generations = new int[count];
            answers = new int[count];
            timestamps = new long[count];
            writers = new long[count];
            free = new int[count];
            for (int i = count - 1; i >= 0; i--) {
                free[freeCount++] = i;
            }
        }

        long begin(final int lane) {
            if (freeCount == 0) {
                grow();
            }
            final int cell = free[--freeCount];
            lanes[cell] = lane;
            answers[cell] = 0;
            timestamps[cell] = 0;
            writers[cell] = 0;
            return ((long) ++generations[cell] << GENERATION_SHIFT) | cell;
        }

        int lane(final long id) {
            final int cell = (int) id;
            if (cell < 0 || cell >= lanes.length || generations[cell] != (int) (id >>> GENERATION_SHIFT)) {
                throw new IllegalStateException("a reply to an operation that is not in flight: " + id);
            }
            return lanes[cell];
        }

        /** Handles one node's answer; returns whether it decides the operation. */
        boolean answered(final long id, final long timestamp, final long writer) {
            final int cell = (int) id;
            final int count = ++answers[cell];
            if (count <= quorum && Versions.compare(timestamp, writer, timestamps[cell], writers[cell]) > 0) {
                timestamps[cell] = timestamp;
                writers[cell] = writer;
            }
            if (count == replicas) {
                generations[cell]++;
                free[freeCount++] = cell;
            }
            return count == quorum;
        }

        /**
         * Stops later answers from deciding a failed operation; returns whether this is its first failure. The cell is not reused, because
         * the loop is about to end.
         */
        boolean poison(final long id) {
            final boolean first = answers[(int) id] >= 0;
            answers[(int) id] = Integer.MIN_VALUE / 2;
            return first;
        }

        private void grow() {
            final int old = lanes.length;
            lanes = Arrays.copyOf(lanes, 2 * old);
            generations = Arrays.copyOf(generations, 2 * old);
            answers = Arrays.copyOf(answers, 2 * old);
            timestamps = Arrays.copyOf(timestamps, 2 * old);
            writers = Arrays.copyOf(writers, 2 * old);
            free = Arrays.copyOf(free, 2 * old);
            for (int i = 2 * old - 1; i >= old; i--) {
                free[freeCount++] = i;
            }
        }
    }
}
