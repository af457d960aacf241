package io.quorate.transport.grpc.internal.wire;

import io.grpc.Metadata;
import io.quorate.transport.ReplicaReply;

/**
 * The parts of an encoded ring state that the client of a stream can read. A client refuses a state with a flag that it does not know, so a
 * node sends such a state by a unary call instead, where protobuf skips what the client does not know.
 */
public final class RingFlags {

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("quorate-ring-flags", Metadata.ASCII_STRING_MARSHALLER);

    /** What every client reads: older server, own name and fingerprint. */
    private static final int OF_EVERY_CLIENT = 0x07;

    /** Also the roster, the former members, the facts of the cluster, and the node's space and features. */
    private static final int OF_THIS_CLIENT = 0xff;

    private static final int FLAGS_AT = 1;

    private final int known;

    private RingFlags(final int known) {
        this.known = known;
    }

    /** Puts what this client reads into the headers of its stream. */
    public static void announce(final Metadata headers) {
        headers.put(HEADER, Integer.toString(OF_THIS_CLIENT));
    }

    /** What the client that sent these headers reads. */
    public static RingFlags of(final Metadata headers) {
        final String told = headers.get(HEADER);
        return new RingFlags(
                OF_EVERY_CLIENT | (told != null && told.matches("[0-9]{1,3}") ? Integer.parseInt(told) : 0));
    }

    public boolean canRead(final ReplicaReply ringState) {
        return (ringState.bytes().get(ringState.valueOffset() + FLAGS_AT) & 0xff & ~known) == 0;
    }
}
