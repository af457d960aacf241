package io.quorate.bench.internal.tcp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A minimal quorum operation over TCP: messages of the same size as the others, a hash map instead of nodes, and no checks. It shows the
 * limit of threads, sockets and kernel, for comparison with a real client.
 *
 * <p>Without polling, threads sleep until data arrives, as in all other loops, and spend most of their time waking up. With polling, client
 * and nodes never sleep while operations are in flight. That takes two processors and comes close to the machine's limit.
 *
 * <p><b>Allocation.</b> None in steady state.
 */
public final class MinimalTcpLoop extends TcpLoop {

    /** The length of every value. */
    public static final int VALUE_BYTES = 100;

    /** Most operations that may wait for late answers; one more ends the loop. */
    private static final int MAX_OPEN = 1 << 16;

    private static final int WRITER_ID = 2;

    private final boolean puts;
    private final boolean polls;
    private final int replicas;
    private final int quorum;
    private final int requestBytes;
    private final int replyBytes;
    private final long flags;
    private final byte[] value = new byte[VALUE_BYTES];
    private final int[] lanes = new int[MAX_OPEN];
    private final int[] answers = new int[MAX_OPEN];
    private final int[] free = new int[MAX_OPEN];
    private int freeCount = MAX_OPEN;
    private long sentCount;

    /**
     * Connects.
     *
     * @param addresses of a {@link TcpServer#ofMap}
     * @param puts whether to put or to get
     * @param polls whether both sides poll instead of sleeping
     * @param laneCount operations in flight
     * @throws IOException if a node cannot be reached
     */
    public MinimalTcpLoop(final List<String> addresses, final boolean puts, final boolean polls, final int laneCount)
            throws IOException {
        super("minimal-tcp-client", addresses, laneCount);
        this.puts = puts;
        this.polls = polls;
        this.replicas = addresses.size();
        this.quorum = replicas / 2 + 1;
        this.requestBytes = MinimalConnection.READ_BYTES + (puts ? value.length : 0);
        this.replyBytes = MinimalConnection.STORED_BYTES + (puts ? 0 : value.length);
        this.flags = (puts ? MinimalConnection.STORE : 0) | (polls ? MinimalConnection.POLLING : 0);
        for (int i = 0; i < MAX_OPEN; i++) {
            free[i] = i;
        }
        connect();
    }

    @Override
    boolean isPolling() {
        return polls && freeCount < MAX_OPEN;
    }

    @Override
    void send(final int lane, final FramedSocket[] to) {
        final int id = free[--freeCount];
        lanes[id] = lane;
        answers[id] = 0;
        final long count = sentCount++;
        for (final FramedSocket socket : to) {
            final ByteBuffer out = socket.reserve(requestBytes);
            final int at = out.position();
            out.putLong(at, id)
                    .putLong(at + MinimalConnection.FLAGS, flags)
                    .putLong(at + MinimalConnection.KEY, count & (MinimalConnection.KEYS - 1))
                    .putLong(at + MinimalConnection.VERSION, count)
                    .putLong(at + MinimalConnection.VERSION + Long.BYTES, WRITER_ID);
            if (puts) {
                out.put(at + MinimalConnection.READ_BYTES, value);
            }
            out.position(at + requestBytes);
        }
    }

    @Override
    void takeReplies(final FramedSocket from) {
        final ByteBuffer in = from.in();
        final int end = in.position();
        int at = from.readAt();
        for (; end - at >= replyBytes; at += replyBytes) {
            final int id = (int) in.getLong(at);
            final int count = ++answers[id];
            if (count == replicas) {
                free[freeCount++] = id;
            }
            if (count == quorum) {
                ended(lanes[id]);
            }
        }
        from.readTo(at);
    }
}
