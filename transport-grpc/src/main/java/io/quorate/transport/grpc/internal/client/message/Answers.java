package io.quorate.transport.grpc.internal.client.message;

import com.google.protobuf.ByteString;
import io.quorate.proto.kvstore.GetResponse;
import io.quorate.proto.kvstore.PreviousState;
import io.quorate.proto.kvstore.PutResponse;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.proto.v1.AtomicResponse;
import io.quorate.proto.v1.Held;
import io.quorate.proto.v1.NodeInfo;
import io.quorate.proto.v1.ReadVersionResponse;
import io.quorate.ring.RingStateCodec;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.grpc.internal.wire.BadAnswerException;
import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.grpc.internal.wire.RingMessages;
import java.nio.ByteBuffer;

/**
 * Converts gRPC responses into SPI replies.
 *
 * <p>The kind of server is known since the connect. A response of the other kind comes from a different server behind the same connection (a
 * load-balancing proxy), and is rejected as a whole.
 */
public final class Answers {
    /**
     * Reads one kind of response. Keeps no reference to the message, except to its value.
     *
     * @param <M> the type of the response
     */
    public interface Reader<M> {
        void read(M answer, PeerKind peer, long sentTimestamp, ReplyFields out) throws BadAnswerException;
    }

    private Answers() {}

    public static void get(
            final GetResponse answer, final PeerKind peer, final long sentTimestamp, final ReplyFields out)
            throws BadAnswerException {
        checkError(answer.getError());
        checkPeer(peer, answer.getIncarnationHigh(), answer.getIncarnationLow());
        if (peer.older()) {
            // Absent keys have timestamp 0, but an existing value may have it too.
            if (answer.getExists()) {
                out.setHeld(ReplicaReply.VALUE, answer.getTimestamp(), 0);
                setValue(out, answer.getValueBytes());
            } else {
                out.setHeld(ReplicaReply.ABSENT, 0, 0);
            }
            return;
        }
        out.setNode(answer.getIncarnationHigh(), answer.getIncarnationLow(), answer.getRingEpoch());
        out.setNodeWallMs(answer.getNodeWallMs());
        if (answer.getExists()) {
            out.setHeld(ReplicaReply.VALUE, answer.getTimestamp(), answer.getWriterId());
            setValue(out, answer.getRawValue());
        } else if (answer.getTombstone()) {
            out.setHeld(ReplicaReply.TOMBSTONE, answer.getTimestamp(), answer.getWriterId());
        } else {
            out.setHeld(ReplicaReply.ABSENT, 0, 0);
        }
    }

    public static void put(
            final PutResponse answer, final PeerKind peer, final long sentTimestamp, final ReplyFields out)
            throws BadAnswerException {
        checkError(answer.getError());
        checkPeer(peer, answer.getIncarnationHigh(), answer.getIncarnationLow());
        if (peer.older()) {
            // An older server's previous value is never reliable. OK means that it holds this version or a newer one,
            // unless it stamps puts with its own clock: then the version is unknown.
            out.setHeld(ReplicaReply.STORED, peer.stamping() ? 0 : sentTimestamp, 0);
            return;
        }
        out.setNode(answer.getIncarnationHigh(), answer.getIncarnationLow(), answer.getRingEpoch());
        out.setNodeWallMs(answer.getNodeWallMs());
        final int result =
                switch (answer.getResult()) {
                    case STORE_RESULT_STORED -> ReplicaReply.STORED;
                    case STORE_RESULT_KEPT_NEWER -> ReplicaReply.KEPT_NEWER;
                    case STORE_RESULT_EQUAL -> ReplicaReply.EQUAL;
                    default -> throw protocol("the node does not say what became of the store");
                };
        out.setHeld(result, answer.getTimestamp(), answer.getWriterId());
        out.setPrevious(previousOf(answer.getPrevious()), answer.getOldTimestamp(), answer.getPreviousWriterId());
        setValue(out, answer.getRawOldValue());
    }

    public static void version(
            final ReadVersionResponse answer, final PeerKind peer, final long sentTimestamp, final ReplyFields out)
            throws BadAnswerException {
        setNode(answer.getNode(), peer, out);
        out.setHeld(stateOf(answer.getHeld()), answer.getTimestamp(), answer.getWriterId());
    }

    public static void atomic(
            final AtomicResponse answer, final PeerKind peer, final long sentTimestamp, final ReplyFields out)
            throws BadAnswerException {
        setNode(answer.getNode(), peer, out);
        out.setHeld(ReplicaReply.STORED, answer.getPromiseTimestamp(), answer.getPromiseWriterId());
        out.setPrevious(stateOf(answer.getHeld()), answer.getTimestamp(), answer.getWriterId());
        setValue(out, answer.getState());
    }

    private static void setNode(final NodeInfo node, final PeerKind peer, final ReplyFields out)
            throws BadAnswerException {
        checkPeer(peer, node.getIncarnationHigh(), node.getIncarnationLow());
        out.setNode(node.getIncarnationHigh(), node.getIncarnationLow(), node.getRingEpoch());
        out.setNodeWallMs(node.getWallMs());
    }

    private static int stateOf(final Held held) throws BadAnswerException {
        return switch (held) {
            case HELD_ABSENT -> ReplicaReply.ABSENT;
            case HELD_VALUE -> ReplicaReply.VALUE;
            case HELD_TOMBSTONE -> ReplicaReply.TOMBSTONE;
            default -> throw protocol("the node does not say what it holds");
        };
    }

    public static void ringState(
            final RingStateResponse answer, final PeerKind peer, final long sentTimestamp, final ReplyFields out)
            throws BadAnswerException {
        checkPeer(peer, answer.getIncarnationHigh(), answer.getIncarnationLow());
        if (!peer.older()) {
            out.setNode(
                    answer.getIncarnationHigh(),
                    answer.getIncarnationLow(),
                    answer.getRing().getEpoch());
            out.setNodeWallMs(answer.getNodeWallMs());
        }
        out.setHeld(ReplicaReply.VALUE, 0, 0);
        try {
            setValue(out, RingStateCodec.encode(RingMessages.stateOf(answer, peer.older())));
        } catch (final IllegalArgumentException e) {
            throw protocol("the ring state is invalid: " + e.getMessage());
        }
    }

    private static void setValue(final ReplyFields out, final ByteString value) {
        setValue(out, value.asReadOnlyByteBuffer());
    }

    /** The value may be part of a larger array: it starts at the buffer's position. */
    private static void setValue(final ReplyFields out, final ByteBuffer value) {
        out.wrapValue(value, value.position(), value.remaining());
    }

    private static int previousOf(final PreviousState state) {
        return switch (state) {
            case PREVIOUS_STATE_ABSENT -> ReplicaReply.ABSENT;
            case PREVIOUS_STATE_VALUE -> ReplicaReply.VALUE;
            case PREVIOUS_STATE_TOMBSTONE -> ReplicaReply.TOMBSTONE;
            default -> ReplicaReply.PREVIOUS_UNKNOWN;
        };
    }

    private static void checkError(final String error) throws BadAnswerException {
        if (!error.isEmpty()) {
            throw new BadAnswerException(Failure.maybeApplied(ReplicaListener.CODE_NODE_FAULT, error));
        }
    }

    private static void checkPeer(final PeerKind peer, final long incarnationHigh, final long incarnationLow)
            throws BadAnswerException {
        final boolean older = incarnationHigh == 0 && incarnationLow == 0;
        if (older != peer.older()) {
            throw protocol("another kind of server answered than at connect: "
                    + (older ? "an older one" : "a Quorate node") + ". Is there a proxy in between?");
        }
    }

    private static BadAnswerException protocol(final String detail) {
        return new BadAnswerException(Failure.maybeApplied(ReplicaListener.CODE_PROTOCOL, detail));
    }
}
