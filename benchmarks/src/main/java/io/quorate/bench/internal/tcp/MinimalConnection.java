package io.quorate.bench.internal.tcp;

import java.nio.ByteBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Answers a {@link MinimalTcpLoop} from a hash map, and checks nothing.
 *
 * <pre>
 * request   long id | long flags | long key | long timestamp | long writer                                a read: 40 bytes
 *           long id | long flags | long key | long timestamp | long writer | value                        a store: 140 bytes
 * reply     long id | long timestamp | long writer | value                                                to a read: 124 bytes
 *           long id | long timestamp | long writer                                                        to a store: 24 bytes
 * </pre>
 */
final class MinimalConnection extends TcpConnection {

    /** Keys are 0 to this - 1. */
    static final int KEYS = 1 << 12;

    /** The request is a store. */
    static final int STORE = 1;

    /** The client polls. */
    static final int POLLING = 2;

    static final int FLAGS = Long.BYTES;
    static final int KEY = FLAGS + Long.BYTES;

    /** From here on, the map keeps the bytes of a store as they are, and a reply repeats them. */
    static final int VERSION = KEY + Long.BYTES;

    static final int VERSION_BYTES = 2 * Long.BYTES;
    static final int READ_BYTES = VERSION + VERSION_BYTES;
    static final int STORED_BYTES = Long.BYTES + VERSION_BYTES;

    private final FramedSocket socket;
    private final Long2ObjectHashMap<byte[]> values;
    private long flags;

    MinimalConnection(final FramedSocket socket, final Long2ObjectHashMap<byte[]> values) {
        super(socket);
        this.socket = socket;
        this.values = values;
    }

    /** A version and a value for every key. */
    static Long2ObjectHashMap<byte[]> values() {
        final Long2ObjectHashMap<byte[]> values = new Long2ObjectHashMap<>();
        for (long key = 0; key < KEYS; key++) {
            values.put(key, new byte[VERSION_BYTES + MinimalTcpLoop.VALUE_BYTES]);
        }
        return values;
    }

    @Override
    boolean isPolling() {
        return (flags & POLLING) != 0;
    }

    /** All that have come at once, with everything in local variables. */
    @Override
    boolean answerNext() {
        final ByteBuffer in = socket.in();
        final int end = in.position();
        int at = socket.readAt();
        final ByteBuffer out = socket.reserve((end - at) / READ_BYTES * (STORED_BYTES + MinimalTcpLoop.VALUE_BYTES));
        int outAt = out.position();
        while (end - at >= READ_BYTES) {
            flags = in.getLong(at + FLAGS);
            final boolean isStore = (flags & STORE) != 0;
            final int length = isStore ? READ_BYTES + MinimalTcpLoop.VALUE_BYTES : READ_BYTES;
            if (end - at < length) {
                break;
            }
            final byte[] value = values.get(in.getLong(at + KEY));
            if (isStore) {
                in.get(at + VERSION, value);
            }
            final int replied = isStore ? VERSION_BYTES : value.length;
            out.putLong(outAt, in.getLong(at)).put(outAt + Long.BYTES, value, 0, replied);
            outAt += Long.BYTES + replied;
            at += length;
        }
        out.position(outAt);
        socket.readTo(at);
        return false;
    }
}
