package io.quorate.transport.direct.internal.dial;

import io.quorate.transport.internal.packet.PacketReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A wire that the JDK's TLS encrypts.
 *
 * <p><b>Threads.</b> A reader may have to answer the peer, for example when that updates its keys. So this object's
 * monitor guards everything that is sent.
 */
final class TlsWire implements Wire {

    /** So many records are read or written by one system call. */
    private static final int RECORDS = 4;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SocketChannel channel;
    private final PlainWire records;
    private final SSLEngine engine;
    private final int recordBytes;
    private final int plainBytes;
    /** The position of both is the end of their content. */
    private final ByteBuffer received;

    private ByteBuffer unsent;

    TlsWire(final SocketChannel channel, final SSLEngine engine) {
        this.channel = channel;
        this.records = new PlainWire(channel);
        this.engine = engine;
        this.recordBytes = engine.getSession().getPacketBufferSize();
        this.plainBytes = engine.getSession().getApplicationBufferSize();
        this.received = ByteBuffer.allocate(RECORDS * recordBytes);
        this.unsent = ByteBuffer.allocate(RECORDS * recordBytes);
    }

    /** Waits until the handshake has ended. Bytes that follow it go to the reader. */
    void shakeHands(final PacketReader packets, final SocketWait wait) throws IOException {
        engine.beginHandshake();
        advanceHandshake();
        while (true) {
            while (!write(NOTHING)) {
                wait.until(SelectionKey.OP_WRITE);
            }
            if (engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
                return;
            }
            wait.until(SelectionKey.OP_READ);
            if (read(packets) < 0) {
                throw new EOFException();
            }
        }
    }

    @Override
    public int read(final PacketReader packets) throws IOException {
        final int bytes = channel.read(received);
        received.flip();
        try {
            while (received.hasRemaining()) {
                final SSLEngineResult result = engine.unwrap(received, packets.space(plainBytes));
                switch (result.getStatus()) {
                    case OK -> {
                        if (result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
                            advanceHandshake();
                        }
                    }
                    case BUFFER_UNDERFLOW -> {
                        return bytes;
                    }
                    case CLOSED -> {
                        return -1;
                    }
                    case BUFFER_OVERFLOW -> throw new SSLException("a record is larger than TLS allows");
                }
            }
            return bytes;
        } finally {
            received.compact();
        }
    }

    /** Does what the engine needs before it can read on. What does not fit the socket leaves with the next write. */
    private synchronized void advanceHandshake() throws IOException {
        while (true) {
            final HandshakeStatus status = engine.getHandshakeStatus();
            final Runnable task = status == HandshakeStatus.NEED_TASK ? engine.getDelegatedTask() : null;
            if (task != null) {
                task.run();
            } else if (status == HandshakeStatus.NEED_WRAP) {
                makeSpaceForAnswer();
                wrap(NOTHING);
            } else {
                flush(null);
                return;
            }
        }
    }

    private void makeSpaceForAnswer() throws SSLException {
        if (unsent.remaining() >= recordBytes) {
            return;
        }
        if (unsent.capacity() > RECORDS * recordBytes) {
            throw new SSLException("the peer asks for answers, and does not read them");
        }
        unsent = ByteBuffer.allocate(2 * unsent.capacity()).put(unsent.flip());
    }

    @Override
    public synchronized boolean write(final ByteBuffer bytes, final @Nullable ByteBuffer staging) throws IOException {
        while (bytes.hasRemaining()) {
            if (unsent.remaining() < recordBytes && !flush(staging)) {
                return false;
            }
            if (wrap(bytes).bytesProduced() == 0) {
                // Only a new handshake of TLS 1.2 stops the data, and nodes begin none.
                throw new SSLException("the peer has begun another handshake");
            }
        }
        return flush(staging);
    }

    private SSLEngineResult wrap(final ByteBuffer bytes) throws SSLException {
        final SSLEngineResult result = engine.wrap(bytes, unsent);
        if (result.getStatus() != SSLEngineResult.Status.OK) {
            throw new SSLException("TLS cannot send any more: " + result.getStatus());
        }
        return result;
    }

    private boolean flush(final @Nullable ByteBuffer staging) throws IOException {
        if (unsent.position() > 0) {
            try {
                records.write(unsent.flip(), staging);
            } finally {
                unsent.compact();
            }
        }
        return unsent.position() == 0;
    }
}
