package io.quorate.transport.direct;

import io.quorate.bench.internal.FixedReply;
import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.node.NodeRequest;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.direct.internal.calls.Calls;
import io.quorate.transport.direct.internal.calls.QueuedBytes;
import io.quorate.transport.internal.Backlog;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.frame.ReplyFrameWriter;
import io.quorate.transport.internal.frame.RequestFrameReader;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What a burst of reads costs one connection of the direct transport, without a socket.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar DirectPacketsBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured, for a whole burst, with keys of 16 bytes and values of 100: {@code readPacket} copies a packet of answers
 * into a reader, cuts it out, and goes through its answers. {@code roundTrip} also queues the requests, enters them in
 * the call table, writes their packet, and ends each call. It includes the decoding and encoding that a node would do,
 * since the answers need the ids of the calls. Not measured: system calls, and threads that contend for a connection.
 */
@State(Scope.Thread)
public class DirectPacketsBenchmark extends ShortOperation {

    private static final int KEY_BYTES = 16;
    private static final int VALUE_BYTES = 100;
    private static final int MAX_OPEN = 1_024;
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Requests that share a packet. */
    @Param({"1", "16", "128"})
    public int burst;

    private final NodeRequest request =
            new NodeRequest().begin(ReplicaRequest.READ).key(new Keys(1, KEY_BYTES).bytes());
    private final ReplicaReply reply = new FixedReply(ReplicaReply.VALUE, 1, 1, ByteBuffer.allocate(VALUE_BYTES));
    private final Answers heard = new Answers();
    private final Calls calls = new Calls(
            new Calls.Limits(MAX_OPEN, Packets.MAX_BODY_BYTES, MAX_OPEN, Packets.MAX_BODY_BYTES, 1),
            new QueuedBytes(new Backlog(Integer.MAX_VALUE, () -> 0).newShare(), () -> 0),
            heard);
    private final PacketReader atNode = new PacketReader();
    private final PacketReader atClient = new PacketReader();
    private final RequestFrameReader requests = new RequestFrameReader();
    private final ReplyFrameReader answers = new ReplyFrameReader();
    private final ByteBuffer answerPacket = Packets.allocate(Packets.HEADER_BYTES + Packets.MAX_BODY_BYTES);

    /** Leaves a packet of answers for {@link #readPacket}. */
    @Setup
    public void prepare() {
        roundTrip();
    }

    /** Returns the bytes of the values. */
    @Benchmark
    public long readPacket() {
        long bytes = 0;
        receiveAnswers();
        while (answers.next()) {
            bytes += answers.valueLength();
        }
        return bytes;
    }

    /** Returns the bytes of the values. */
    @Benchmark
    public long roundTrip() {
        heard.bytes = 0;
        for (int i = 0; i < burst; i++) {
            if (calls.send(i, request, DEADLINE_NS) != ReplicaConnection.ACCEPTED) {
                throw new IllegalStateException("an earlier call has not ended");
            }
        }
        receive(atNode, Objects.requireNonNull(calls.beginWrite(0)));
        calls.endWrite();
        answer();
        receiveAnswers();
        while (answers.next()) {
            calls.onAnswer(answers, null);
        }
        return heard.bytes;
    }

    private void answer() {
        requests.wrap(atNode.buffer(), atNode.offset(), atNode.length());
        answerPacket.clear();
        int end = Packets.HEADER_BYTES + FrameFormat.REPLY_FRAME_HEADER_BYTES;
        while (requests.next()) {
            end += ReplyFrameWriter.entry(reply, requests.callId(), answerPacket, end);
        }
        ReplyFrameWriter.header(answerPacket, Packets.HEADER_BYTES, burst, 1, 1, 0, 1);
        answerPacket
                .putInt(0, Packets.header(Packets.FRAME, end - Packets.HEADER_BYTES))
                .limit(end);
    }

    private void receiveAnswers() {
        receive(atClient, answerPacket.position(0));
        answers.wrap(atClient.buffer(), atClient.offset(), atClient.length());
    }

    private static void receive(final PacketReader reader, final ByteBuffer packet) {
        reader.space(packet.remaining()).put(packet);
        if (!reader.next()) {
            throw new IllegalStateException("the packet is not whole");
        }
    }

    private static final class Answers implements ReplicaListener {

        private long bytes;

        @Override
        public void onReply(final long correlationId, final ReplicaReply reply) {
            bytes += reply.valueLength();
        }

        @Override
        public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
            throw new IllegalStateException("fate " + fate + ", code " + code + ": " + detail);
        }

        @Override
        public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {}
    }
}
