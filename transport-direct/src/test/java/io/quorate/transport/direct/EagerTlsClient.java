package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.files.Identity;
import io.quorate.internal.files.Pem;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.internal.tls.TlsFiles;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import io.quorate.transport.internal.packet.Hello;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.Preface;
import io.quorate.transport.internal.packet.Welcome;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Arrays;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** A client that resumes its TLS session, and sends the end of the handshake, its greeting and a store in one write. */
@SuppressWarnings("ByteBufferBackingArray") // its buffers are whole arrays
final class EagerTlsClient {

    private final SSLContext context = SSLContext.getInstance("TLS");

    EagerTlsClient(final Path ca, final TestCertificate own) throws IOException, GeneralSecurityException {
        final Identity identity = Identity.read(own.certificate(), own.key());
        final KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", identity.key(), new char[0], identity.chain());
        final KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        context.init(keys.getKeyManagers(), new TrustManager[] {TlsFiles.trusting(Pem.certificates(ca))}, null);
    }

    /** Returns whether the node has welcomed it. */
    boolean store(final int port, final String key) throws IOException {
        final ByteBuffer frame = Packets.allocate(1 << 10);
        final int at = Packets.HEADER_BYTES + FrameFormat.REQUEST_FRAME_HEADER_BYTES;
        final int end = at + RequestFrameWriter.entry(Caller.store(key, new byte[1], 1), 1, frame, at);
        RequestFrameWriter.header(frame, Packets.HEADER_BYTES, 1);
        frame.putInt(0, Packets.header(Packets.FRAME, end - Packets.HEADER_BYTES));
        try (Corked socket = new Corked(port)) {
            socket.getOutputStream().write(Preface.TLS.bytes());
            assertEquals(Preface.TLS, Preface.of(socket.getInputStream().readNBytes(Preface.BYTES)));
            final SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(socket, "127.0.0.1", port, false);
            tls.getOutputStream().write(new Hello(0, 1 << 20, "", ReleaseNumber.CURRENT, Introduction.NONE).packet());
            tls.getOutputStream().write(Arrays.copyOf(frame.array(), end));
            final int bytes = new Welcome(0, 0, 0).packet().length + 1;
            return tls.getInputStream().readNBytes(bytes).length == bytes;
        } catch (final IOException refused) {
            return false;
        }
    }

    /** Keeps what is written until the next read. */
    private static final class Corked extends Socket {

        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

        Corked(final int port) throws IOException {
            super(InetAddress.getLoopbackAddress(), port);
            setSoTimeout((int) Caller.PATIENCE.toMillis());
        }

        @Override
        public OutputStream getOutputStream() {
            return kept;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            final OutputStream out = super.getOutputStream();
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(final byte[] bytes, final int offset, final int length) throws IOException {
                    kept.writeTo(out);
                    kept.reset();
                    return super.read(bytes, offset, length);
                }
            };
        }
    }
}
