package io.quorate.transport.grpc.internal.client;

import io.quorate.internal.net.PeerText;
import io.quorate.thread.internal.FaultLog;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.grpc.internal.wire.FrameSizes;
import io.quorate.transport.grpc.internal.wire.FrameStream;
import io.quorate.transport.internal.ReplyRun;
import io.quorate.transport.internal.frame.FrameFormatException;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the frames of a node and delivers each answer to its call.
 *
 * <p><b>Threads.</b> Confined to the event loop of the stream.
 */
final class StreamReader {
    private static final Logger LOG = LoggerFactory.getLogger(StreamReader.class);
    private static final Failure UNREADABLE =
            Failure.maybeApplied(ReplicaListener.CODE_UNKNOWN, "the node's failure could not be read");
    private static final Failure NOT_ASKED_AGAIN =
            Failure.notSent(ReplicaListener.CODE_UNKNOWN, "the read of a large value could not be sent again");

    private final GrpcConnection connection;
    private final UnarySession unary;
    private final StreamCalls calls;
    private final OpenCalls openCalls;
    private final LargeReads largeReads;
    private final Traffic traffic;
    private final @Nullable ReplyRun run;
    private final ReplyFrameReader reader = new ReplyFrameReader();
    private ByteBuffer received = ByteBuffer.allocate(FrameSizes.INITIAL_BYTES);

    StreamReader(
            final GrpcConnection connection,
            final UnarySession unary,
            final StreamCalls calls,
            final OpenCalls openCalls,
            final LargeReads largeReads,
            final Traffic traffic) {
        this.connection = connection;
        this.unary = unary;
        this.calls = calls;
        this.openCalls = openCalls;
        this.largeReads = largeReads;
        this.traffic = traffic;
        this.run = connection.newRun();
    }

    /** Delivers all answers of a frame. */
    void read(final InputStream message) throws IOException, FrameFormatException {
        try {
            received = FrameStream.readFrame(message, received);
            unary.onSignOfLife();
            reader.wrap(received, 0, received.limit());
            traffic.received(onEntries(), received.limit());
        } finally {
            if (received.capacity() > FrameSizes.MAX_KEPT_BYTES) {
                received = ByteBuffer.allocate(FrameSizes.INITIAL_BYTES);
            }
        }
    }

    /** Delivers all answers as one callback of the connection. Returns their number. */
    private int onEntries() throws FrameFormatException {
        int count = 0;
        final boolean entered = connection.enterCallback();
        try {
            while (reader.next()) {
                count++;
                onEntry();
            }
        } finally {
            try {
                if (run != null) {
                    run.end();
                }
            } finally {
                connection.leaveCallback(entered);
            }
        }
        return count;
    }

    private void onEntry() {
        final long callId = reader.callId();
        final StreamCall place = calls.place(StreamCall.indexOf(callId));
        if (place == null) {
            return;
        }
        final long state = place.state();
        final boolean awaited = StreamCall.callId(state) == callId && StreamCall.stage(state) == StreamCall.WRITTEN;
        final long correlationId = place.correlationId();
        final boolean store = place.isStore();
        final byte kind = place.kind();
        if (!awaited || !openCalls.answered(place, state)) {
            return;
        }
        if (reader.isTooLarge() && !store) {
            largeReads.sawLarge();
            askAgain(place, correlationId);
            return;
        }
        if (reader.isFailure()) {
            final Failure failure = failureOf(place);
            openCalls.give(place);
            openCalls.fail(correlationId, failure);
            return;
        }
        if (kind == ReplicaRequest.READ) {
            largeReads.sawSmall();
        }
        openCalls.give(place);
        final boolean answersStore = reader.result() >= ReplicaReply.STORED;
        if (reader.isTooLarge()
                || store != answersStore
                || (reader.incarnationHigh() == 0 && reader.incarnationLow() == 0)) {
            openCalls.fail(correlationId, mismatch(kind));
            return;
        }
        openCalls.reply(correlationId, reader, run);
    }

    /** The failure for an answer that does not match its request. Never throws, because the callback is due. */
    private Failure mismatch(final byte kind) {
        try {
            return Failure.maybeApplied(
                    ReplicaListener.CODE_PROTOCOL,
                    "a request of kind " + kind + " was answered by result " + reader.result() + " of store "
                            + reader.incarnationHigh() + '/' + reader.incarnationLow());
        } catch (final Throwable e) {
            FaultLog.error(LOG, "an answer could not be described", e);
            return UNREADABLE;
        }
    }

    /** The failure that the node reports. Never throws, because the callback is due. */
    private Failure failureOf(final StreamCall place) {
        try {
            final int code =
                    reader.code() > ReplicaListener.CODE_NO_VOTE ? ReplicaListener.CODE_UNKNOWN : reader.code();
            return new Failure(
                    reader.fate(),
                    code,
                    PeerText.clean(reader.detail(), place.value().asReadOnlyByteBuffer()));
        } catch (final Throwable e) {
            FaultLog.error(LOG, "a failure could not be read", e);
            return UNREADABLE;
        }
    }

    /** Repeats the request as a unary call, which keeps the call's reservation. */
    private void askAgain(final StreamCall place, final long correlationId) {
        try {
            place.sendBy(unary);
        } catch (final Throwable e) {
            openCalls.fail(correlationId, NOT_ASKED_AGAIN);
            FaultLog.error(LOG, "a read of a large value could not be sent again", e);
        } finally {
            openCalls.give(place);
        }
    }
}
