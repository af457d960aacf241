package io.quorate.transport.direct.internal.dial;

import io.quorate.internal.files.ReleaseNumber;
import io.quorate.internal.net.FirstAnswer;
import io.quorate.internal.net.Hosts;
import io.quorate.internal.net.PeerText;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.HostPort;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.direct.DirectTls;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.packet.Goodbye;
import io.quorate.transport.internal.packet.Hello;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.Preface;
import io.quorate.transport.internal.packet.Welcome;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * Connects to nodes and performs the handshake.
 *
 * <p><b>Threads.</b> Thread-safe. A dial blocks, so that lookups and certificates cost an event loop no time.
 */
public final class Dialer implements AutoCloseable {

    /** An HTTP/2 server begins with a frame of this type, at this offset. */
    private static final int SETTINGS_FRAME = 4;

    private static final int FRAME_TYPE_AT = 3;

    private final Hosts hosts;
    private final int maxFrameBytes;
    private final @Nullable Credentials credentials;
    private final DialTimeout timeout;

    public Dialer(final DirectTransportOptions options, final Hosts hosts) {
        this.timeout = new DialTimeout(options.dialTimeoutNs(), DirectTransportOptions.DEFAULT.dialTimeoutNs());
        final DirectTls tls = options.tls();
        this.hosts = hosts;
        this.maxFrameBytes = options.maxMessageBytes();
        this.credentials = tls == null ? null : new Credentials(tls, options.tokenFile());
    }

    /** How often the files with certificates or token have changed. A node checks those only in the handshake. */
    public int credentialChanges() {
        return credentials == null ? 0 : credentials.changeCount();
    }

    /** Ends by the deadline, apart from a slow lookup, or when the thread is interrupted. */
    public DialledSocket dial(final NodeDescriptor node, final Introduction client, final long deadlineNs)
            throws IOException {
        final int changes = credentialChanges();
        final HostPort address = HostPort.parse(node.address());
        final long nowNs = System.nanoTime();
        final long connectedByNs = nowNs + Math.min(deadlineNs - nowNs, timeout.ns());
        final SocketChannel channel = FirstAnswer.connect(hosts, address.host(), address.port(), connectedByNs);
        try (SocketWait wait = new SocketWait(channel, deadlineNs)) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            exchangePrefaces(channel, wait);
            final PacketReader packets = new PacketReader();
            final Wire wire = secured(channel, node, packets, wait);
            return new DialledSocket(channel, wire, packets, exchangeHello(client, wire, packets, wait), changes);
        } catch (final Throwable e) {
            channel.close();
            throw e;
        }
    }

    private void exchangePrefaces(final SocketChannel channel, final SocketWait wait) throws IOException {
        final Preface own = credentials == null ? Preface.PLAIN : Preface.TLS;
        final ByteBuffer answer = ByteBuffer.allocate(Preface.BYTES);
        try {
            writeAll(new PlainWire(channel), own.bytes(), wait);
            while (channel.read(answer) >= 0 && answer.hasRemaining()) {
                wait.until(SelectionKey.OP_READ);
            }
        } catch (final InterruptedIOException e) {
            throw e;
        } catch (final IOException e) {
            // A reset, which says no more than a close does.
        }
        final Preface theirs = Preface.of(answer.array());
        if (theirs == null) {
            throw new ProtocolException(whyNoPreface(answer));
        }
        if (theirs != own) {
            throw new ProtocolException(
                    theirs == Preface.TLS ? "the server requires TLS" : "the server does not speak TLS");
        }
    }

    private static String whyNoPreface(final ByteBuffer answer) {
        if (answer.position() == 0) {
            // A release with TLS but without this transport says nothing, and neither does a node that is full.
            return "the server closed the connection without a handshake: it has stopped behind a tunnel, has too many connections, has blocked"
                    + " this address, or has no direct transport; only for the last, use the gRPC transport";
        }
        return answer.get(0) == 0 && answer.get(FRAME_TYPE_AT) == SETTINGS_FRAME
                ? "the server speaks HTTP/2, but has no direct transport: use the gRPC transport, or upgrade it"
                : "not a Quorate node: it answers in another protocol";
    }

    private Wire secured(
            final SocketChannel channel, final NodeDescriptor node, final PacketReader packets, final SocketWait wait)
            throws IOException {
        if (credentials == null) {
            return new PlainWire(channel);
        }
        // The certificate must name the member, so that nobody else can take over its address.
        final TlsWire wire = new TlsWire(channel, credentials.newEngine(nameOf(node)));
        wire.shakeHands(packets, wait);
        return wire;
    }

    private static HostPort nameOf(final NodeDescriptor node) {
        try {
            return HostPort.parse(node.name());
        } catch (final IllegalArgumentException withoutPort) {
            return new HostPort(node.name(), HostPort.parse(node.address()).port());
        }
    }

    private Welcome exchangeHello(
            final Introduction client, final Wire wire, final PacketReader packets, final SocketWait wait)
            throws IOException {
        try {
            writeAll(
                    wire,
                    new Hello(
                                    0,
                                    maxFrameBytes,
                                    credentials == null ? "" : credentials.token(),
                                    ReleaseNumber.CURRENT,
                                    client)
                            .packet(),
                    wait);
        } catch (final IOException e) {
            // With TLS 1.3, a node refuses a certificate after the handshake. Its alert tells more than the reset does.
            wire.read(packets);
            throw e;
        }
        boolean isOpen = true;
        while (!packets.next()) {
            if (!isOpen) {
                throw new EOFException();
            }
            wait.until(SelectionKey.OP_READ);
            isOpen = wire.read(packets) >= 0;
        }
        if (packets.type() == Packets.GOODBYE) {
            throw new ProtocolException("the server refused this client: "
                    + PeerText.clean(Goodbye.of(packets).reason()));
        }
        final Welcome welcome = Welcome.of(packets);
        if (welcome.needs() != 0) {
            throw new ProtocolException("the server needs features that this client lacks (0x"
                    + Integer.toHexString(welcome.needs()) + "): upgrade the client");
        }
        return welcome;
    }

    private static void writeAll(final Wire wire, final byte[] bytes, final SocketWait wait) throws IOException {
        final ByteBuffer rest = ByteBuffer.wrap(bytes);
        while (!wire.write(rest)) {
            wait.until(SelectionKey.OP_WRITE);
        }
    }

    /** Stops following the files. */
    @Override
    public void close() {
        if (credentials != null) {
            credentials.close();
        }
    }

    public DialTimeout timeout() {
        return timeout;
    }
}
