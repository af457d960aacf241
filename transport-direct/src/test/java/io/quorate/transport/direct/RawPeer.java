package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.files.ReleaseNumber;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.frame.ReplyFrameWriter;
import io.quorate.transport.internal.frame.RequestFrameReader;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import io.quorate.transport.internal.packet.Hello;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.Preface;
import io.quorate.transport.internal.packet.Welcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One end of a direct connection that a test plays by hand. */
final class RawPeer implements AutoCloseable {

    final PacketReader packet = new PacketReader();
    private final Socket socket;

    private RawPeer(final Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout((int) Caller.PATIENCE.toMillis());
        socket.setTcpNoDelay(true);
    }

    static ServerSocket listen() throws IOException {
        final ServerSocket port = new ServerSocket(Ports.take(), 8, InetAddress.getLoopbackAddress());
        port.setSoTimeout((int) Caller.PATIENCE.toMillis());
        return port;
    }

    static String addressOf(final ServerSocket port) {
        return "127.0.0.1:" + port.getLocalPort();
    }

    /** Takes a connection, and its preface. */
    static RawPeer accept(final ServerSocket port) throws IOException {
        final RawPeer node = new RawPeer(port.accept());
        assertEquals(Preface.PLAIN, node.readPreface());
        return node;
    }

    /** Plays the node of a caller that has not dialled yet. */
    static RawPeer welcome(final ServerSocket port, final Caller caller, final Welcome welcome) throws IOException {
        caller.connection.connect();
        final RawPeer node = accept(port);
        node.write(Preface.PLAIN.bytes());
        node.await(Packets.HELLO);
        node.write(welcome.packet());
        return node;
    }

    static RawPeer connect(final RealNode node) throws IOException {
        return new RawPeer(new Socket(InetAddress.getLoopbackAddress(), node.server.port()));
    }

    /** Plays a client that has been welcomed. */
    static RawPeer greet(final RealNode node) throws IOException {
        final RawPeer client = connect(node);
        client.write(Preface.PLAIN.bytes());
        assertEquals(Preface.PLAIN, client.readPreface());
        client.write(new Hello(0, 4 << 20, "", ReleaseNumber.CURRENT, Introduction.NONE).packet());
        client.await(Packets.WELCOME);
        return client;
    }

    Preface readPreface() throws IOException {
        return Preface.of(socket.getInputStream().readNBytes(Preface.BYTES));
    }

    void write(final byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    void write(final int type, final byte[] body) throws IOException {
        write(Packets.allocate(Packets.HEADER_BYTES + body.length)
                .putInt(Packets.header(type, body.length))
                .put(body)
                .array());
    }

    void giveCredit(final int bytes) throws IOException {
        write(
                Packets.CREDIT,
                Packets.allocate(Packets.CREDIT_BYTES).putInt(bytes).array());
    }

    /** Sends one frame. The call ids count from {@code firstId}. */
    void request(final long firstId, final List<TestRequest> requests) throws IOException {
        final ByteBuffer frame = ByteBuffer.allocate(FrameFormat.MAX_FRAME_BYTES);
        RequestFrameWriter.header(frame, 0, requests.size());
        int at = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
        for (int i = 0; i < requests.size(); i++) {
            at += RequestFrameWriter.entry(requests.get(i), firstId + i, frame, at);
        }
        write(Packets.FRAME, Arrays.copyOf(frame.array(), at));
    }

    /** Answers a call with a result without a value. */
    void answer(final long callId, final int result) throws IOException {
        final ReplyFields reply = new ReplyFields();
        reply.setHeld(result, 0, 0);
        final ByteBuffer frame =
                ByteBuffer.allocate(FrameFormat.REPLY_FRAME_HEADER_BYTES + (int) ReplyFrameWriter.entryLength(reply));
        ReplyFrameWriter.header(frame, 0, 1, 1, 0, 1, 1);
        ReplyFrameWriter.entry(reply, callId, frame, FrameFormat.REPLY_FRAME_HEADER_BYTES);
        write(Packets.FRAME, frame.array());
    }

    /** Moves to the next packet; false if the peer has closed the connection. */
    boolean next() throws IOException {
        final byte[] bytes = new byte[16 << 10];
        while (!packet.next()) {
            final int count = socket.getInputStream().read(bytes);
            if (count < 0) {
                return false;
            }
            packet.space(count).put(bytes, 0, count);
        }
        return true;
    }

    PacketReader await(final int type) throws IOException {
        assertTrue(next(), "the connection has ended");
        // A client sends these on its own, depending on the machine's size and speed.
        while (packet.type() != type && (packet.type() == Packets.OPTIONAL || packet.type() == Packets.PING)) {
            assertTrue(next(), "the connection has ended");
        }
        assertEquals(type, packet.type());
        return packet;
    }

    /** The next packet is a frame of requests. Returns their ids. */
    List<Long> awaitRequests() throws IOException {
        await(Packets.FRAME);
        final RequestFrameReader reader =
                new RequestFrameReader().wrap(packet.buffer(), packet.offset(), packet.length());
        final List<Long> ids = new ArrayList<>();
        while (reader.next()) {
            ids.add(reader.callId());
        }
        return ids;
    }

    /** The next packet is a frame of answers. */
    ReplyFrameReader awaitAnswers() throws IOException {
        await(Packets.FRAME);
        return new ReplyFrameReader().wrap(packet.buffer(), packet.offset(), packet.length());
    }

    /** The next packets are pieces with so many bytes together. */
    void awaitPieces(final int bytes) throws IOException {
        int arrived = 0;
        while (arrived < bytes) {
            arrived += await(Packets.PIECE).length();
        }
        assertEquals(bytes, arrived);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
