package io.quorate.transport.direct.internal.loop;

import io.quorate.internal.net.PeerText;
import io.quorate.thread.internal.Ownership;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.transport.direct.internal.calls.Calls;
import io.quorate.transport.direct.internal.calls.ForeignSends;
import io.quorate.transport.direct.internal.calls.QueuedBytes;
import io.quorate.transport.direct.internal.dial.Causes;
import io.quorate.transport.direct.internal.dial.DialledSocket;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.SilenceWatch;
import io.quorate.transport.internal.frame.FrameFormatException;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.packet.Goodbye;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import io.quorate.transport.internal.packet.Pieces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One socket to a node, from its handshake to its end: writes requests, reads answers, and notices silence.
 *
 * <p><b>Who writes.</b> Waking the event loop costs about as much as a write. So a caller writes itself if the loop
 * sleeps and the link is quiet. Otherwise the loop writes, and everything that has collected shares a system call.
 *
 * <p><b>Threads.</b> Any thread may send and flush; the owner of the loop does so without an atomic step. All
 * else runs on the event loop. <b>Allocation.</b> None in steady
 * state.
 */
final class Link {

    /** Hears, on the event loop, that a link takes no more requests. */
    interface Owner {
        void onLost(Link link, String cause);
    }

    /** This many queued requests are written at once, so that the node can work while the loop makes more. */
    private static final int EARLY_WRITE_COUNT = 64;

    /** A sweep that is this late shows that the loop was held up. */
    private static final long LATE_SWEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final DialledSocket socket;
    private final EventLoop loop;
    private final Ownership ownership;
    private final Owner owner;
    private final FrameListener frames;
    private final DirectTransportOptions options;
    private final Calls calls;
    private final SilenceWatch silence;
    private final SelectionKey key;
    private final ForeignSends foreign;
    private final AtomicBoolean isLoopCalled = new AtomicBoolean();
    private final Runnable onCalled = this::onCalled;
    private boolean willFlush;

    /** The store that has last answered on it. */
    private volatile @Nullable UUID store;
    /** What a write has thrown. That may be on any thread or inside a callback, so the next sweep ends the link. */
    private @Nullable Throwable writeFault;

    private final long openedNs = System.nanoTime();
    private final ReplyFrameReader answers = new ReplyFrameReader();
    private final Pieces pieces = new Pieces();
    private volatile long heardNs = openedNs;
    private boolean awaitsPong;
    private long pingedNs;
    private boolean isPingExtended;
    private long plannedSweepNs = openedNs;
    /** Whether anything was written since the node was last heard. */
    private boolean hasWritten;
    /** Whether the node has room for optional connections. One that never says so gets none. */
    private volatile boolean hasRoom;

    private boolean isRetired;
    private boolean isClosed;

    Link(
            final DialledSocket socket,
            final EventLoop loop,
            final Owner owner,
            final ReplicaListener listener,
            final FrameListener frames,
            final Endpoint endpoint)
            throws IOException {
        this.socket = socket;
        this.loop = loop;
        this.ownership = loop.ownership();
        this.owner = owner;
        this.frames = frames;
        this.options = endpoint.options();
        this.silence = new SilenceWatch(endpoint.alarm());
        this.calls = new Calls(
                new Calls.Limits(
                        options.maxInFlightPerNode(),
                        options.maxValueBytesInFlightPerNode(),
                        socket.welcome().maxRequests(),
                        Math.min(options.maxMessageBytes(), socket.welcome().maxFrameBytes()),
                        options.eventLoopThreads()),
                new QueuedBytes(endpoint.backlog(), this::heardNs),
                listener);
        this.foreign = new ForeignSends(calls, this::sendAsOwner, listener);
        this.key = loop.register(socket.channel());
        key.attach(this);
    }

    // ---- requests, on any thread

    int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        return ownership.isMine()
                ? sendAsOwner(correlationId, request, deadlineNs)
                : sendFromOutside(correlationId, request, deadlineNs);
    }

    private int sendFromOutside(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        if (foreign.isEmpty() && ownership.tryTake()) {
            try {
                return sendAsOwner(correlationId, request, deadlineNs);
            } finally {
                loop.giveBack();
            }
        }
        final int result = foreign.add(correlationId, request, deadlineNs);
        callLoop();
        return result;
    }

    private void callLoop() {
        // If the loop refuses the task, the next sweep or the close drains the sends.
        if (!isLoopCalled.get() && isLoopCalled.compareAndSet(false, true) && !loop.offer(onCalled)) {
            isLoopCalled.set(false);
        }
    }

    private void onCalled() {
        isLoopCalled.set(false);
        foreign.drain();
        flushSoon();
    }

    private int sendAsOwner(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final int result = calls.send(correlationId, request, deadlineNs);
        if (result == ReplicaConnection.ACCEPTED) {
            loop.sweepBy(deadlineNs);
        } else if (result == Calls.REFUSED) {
            loop.sweepBy(System.nanoTime());
            return ReplicaConnection.ACCEPTED;
        } else if (result == ReplicaConnection.BACK_PRESSURED) {
            // Flush early: a burst that fills the link would otherwise wait for its own unsent requests.
            flushSoon();
        }
        return result;
    }

    void flush() {
        if (ownership.isMine()) {
            flushAsOwner();
        } else if (foreign.isEmpty() && ownership.tryTake()) {
            try {
                flushAsOwner();
            } finally {
                loop.giveBack();
            }
        } else {
            callLoop();
        }
    }

    private void flushAsOwner() {
        if (loop.isCurrent() ? calls.queuedCount() >= EARLY_WRITE_COUNT : calls.isQuiet()) {
            write(loop.isCurrent() ? null : loop.staging());
        } else {
            flushSoon();
        }
    }

    private void flushSoon() {
        if (!willFlush) {
            loop.flushSoon(this);
            willFlush = true;
        }
    }

    /** For the loop. Never throws. */
    void onFlush() {
        // Clear the flag first, so that a later send asks for a flush of its own.
        willFlush = false;
        write(null);
    }

    private void write(final @Nullable ByteBuffer staging) {
        try {
            final ByteBuffer bytes = calls.beginWrite(System.nanoTime());
            if (bytes != null) {
                hasWritten = true;
                write(bytes, staging);
            }
        } catch (final Throwable e) {
            writeFault = e;
            loop.sweepBy(System.nanoTime());
        }
    }

    private void write(final ByteBuffer bytes, final @Nullable ByteBuffer staging) throws IOException {
        if (!socket.wire().write(bytes, staging)) {
            // The loop takes the write over.
            key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
            key.selector().wakeup();
        } else if (calls.endWrite()) {
            flushSoon();
        }
    }

    // ---- on the loop

    /** The socket has something to read, or space to write. */
    void onReady() {
        if (isClosed) {
            return;
        }
        try {
            final int ready = key.readyOps();
            if ((ready & SelectionKey.OP_READ) != 0) {
                read();
            }
            if ((ready & SelectionKey.OP_WRITE) != 0 && !isClosed) {
                key.interestOps(SelectionKey.OP_READ);
                write(calls.resumeWrite(), null);
            }
        } catch (final Throwable e) {
            breakOff(e);
        }
    }

    /** Handles what has arrived together with the handshake. */
    void start() {
        try {
            onPackets();
        } catch (final Throwable e) {
            breakOff(e);
        }
    }

    private void read() throws IOException {
        final int bytes = socket.wire().read(socket.packets());
        if (bytes > 0) {
            heardNs = System.nanoTime();
            hasWritten = false;
            awaitsPong = false;
        }
        onPackets();
        if (bytes < 0) {
            close(ReplicaListener.CODE_DISCONNECTED, Causes.CLOSED);
        }
    }

    private void onPackets() {
        final PacketReader packet = socket.packets();
        while (!isClosed && packet.next()) {
            if (packet.type() == Packets.FRAME) {
                onAnswers(answers.wrap(packet.buffer(), packet.offset(), packet.length()));
            } else {
                onOther(packet);
            }
        }
        closeOrFlush();
    }

    private void onAnswers(final ReplyFrameReader frame) {
        final UUID known = store;
        final long high = frame.incarnationHigh();
        final long low = frame.incarnationLow();
        if ((high | low) != 0
                && (known == null
                        || known.getMostSignificantBits() != high
                        || known.getLeastSignificantBits() != low)) {
            store = new UUID(high, low);
        }
        final FrameListener.Replies replies = frames.onFrame(frame);
        while (frame.next()) {
            calls.onAnswer(frame, replies);
        }
    }

    private void onOther(final PacketReader packet) {
        switch (packet.type()) {
            case Packets.LARGE -> onLarge(packet);
            case Packets.PIECE -> onPiece(packet);
            case Packets.CREDIT -> calls.onCredit(packet);
            case Packets.PING -> calls.owePong();
            case Packets.PONG -> awaitsPong = false;
            case Packets.ROOM -> hasRoom = packet.flag();
            case Packets.GOODBYE -> {
                owner.onLost(
                        this,
                        Causes.CLOSED + ": " + PeerText.clean(Goodbye.of(packet).reason()));
                retire();
            }
            default -> packet.skip();
        }
    }

    private void onLarge(final PacketReader packet) {
        pieces.onLarge(packet);
        if (pieces.length() > options.maxMessageBytes()) {
            throw new FrameFormatException("a large frame of " + pieces.length() + " bytes: maxMessageBytes is "
                    + options.maxMessageBytes() + "; raise it, or max-value-bytes in the URL");
        }
        if (pieces.length() > 0) {
            pieces.collectIn(loop.buffers().take(pieces.length()));
        }
    }

    private void onPiece(final PacketReader packet) {
        final boolean isWhole = pieces.onPiece(packet);
        final int credit = pieces.takeCredit();
        if (credit > 0) {
            calls.oweCredit(credit);
        }
        if (isWhole) {
            final ByteBuffer frame = Objects.requireNonNull(pieces.takeFrame());
            onAnswers(answers.wrapLarge(frame, 0, pieces.length()));
            loop.buffers().give(frame);
        }
    }

    /** After calls have ended: closes a retired link that is now empty, or writes what has waited for capacity. */
    private void closeOrFlush() {
        if (isRetired && calls.isEmpty()) {
            close(ReplicaListener.CODE_DISCONNECTED, Causes.CLOSED);
        } else if (!willFlush && calls.hasOutput()) {
            flushSoon();
        }
    }

    /** Ends overdue calls, pings a silent node, and asks for the next sweep. */
    void sweep(final long nowNs, final boolean trims) {
        final Throwable fault = writeFault;
        if (fault != null) {
            breakOff(fault);
            return;
        }
        if (!key.isValid()) {
            close(ReplicaListener.CODE_DISCONNECTED, "the connection was given up for lack of memory");
            return;
        }
        if (awaitsPong && !isPingExtended && nowNs - plannedSweepNs >= LATE_SWEEP_NS) {
            // The ping may only just have left.
            isPingExtended = true;
            pingedNs = nowNs;
        }
        if (awaitsPong && nowNs - pingedNs >= options.keepAliveTimeoutNs()) {
            close(
                    ReplicaListener.CODE_DISCONNECTED,
                    "no sign of life for " + TimeUnit.NANOSECONDS.toMillis(nowNs - heardNs) + " ms");
            return;
        }
        if (!awaitsPong && nowNs - heardNs >= options.keepAliveTimeNs()) {
            awaitsPong = true;
            isPingExtended = false;
            pingedNs = nowNs;
            calls.owePing();
        }
        final long keepAliveNs =
                awaitsPong ? pingedNs + options.keepAliveTimeoutNs() : heardNs + options.keepAliveTimeNs();
        plannedSweepNs = nowNs + Math.min(EventLoop.TICK_NS, keepAliveNs - nowNs);
        foreign.drain();
        loop.sweepBy(calls.expire(nowNs, heardNs, keepAliveNs));
        if (trims) {
            calls.trim();
            foreign.trim();
        }
        closeOrFlush();
    }

    /** Pings if that is due, and returns what else its silence calls for. */
    SilenceWatch.Step watch(final long nowNs) {
        final boolean isOwed = hasWritten || !calls.isEmpty();
        final SilenceWatch.Step step = silence.look(nowNs, heardNs, isOwed);
        if (step == SilenceWatch.Step.PING) {
            ping();
        }
        if (silence.isAlert()) {
            loop.sweepBy(nowNs + SilenceWatch.LOOK_NS);
        } else if (isOwed) {
            loop.sweepBy(heardNs + SilenceWatch.PATIENCE_NS);
        }
        return step;
    }

    void ping() {
        if (!awaitsPong && !isClosed) {
            calls.owePing();
            flushSoon();
        }
    }

    SilenceWatch silence() {
        return silence;
    }

    void tellRole(final boolean isOptional) {
        calls.oweRole(isOptional);
        flushSoon();
    }

    /** Takes no more requests, and closes once the last one has ended. */
    void retire() {
        isRetired = true;
        foreign.close();
        calls.stopAccepting();
        // This also flushes for senders whose own flush goes to the link that replaces this one.
        closeOrFlush();
    }

    private void breakOff(final Throwable cause) {
        if (!(cause instanceof IOException || cause instanceof FrameFormatException || isClosed)) {
            loop.onFault("a connection is closed after a fault", cause);
        }
        close(
                cause instanceof FrameFormatException
                        ? ReplicaListener.CODE_PROTOCOL
                        : ReplicaListener.CODE_DISCONNECTED,
                Causes.of(cause));
    }

    /** Closes the socket, and fails all calls. If this throws for lack of memory, the next sweep repeats it. */
    void close(final int code, final String cause) {
        if (isClosed) {
            return;
        }
        socket.close();
        owner.onLost(this, cause);
        foreign.close();
        calls.abandon(code, cause);
        isClosed = true;
    }

    /** On any thread; see {@link ForeignSends#takeBack}. */
    void takeBack() {
        foreign.takeBack();
    }

    /** On any thread: frees its place on the node. */
    void hangUp() {
        socket.hangUp();
    }

    boolean hasRoom() {
        return hasRoom;
    }

    boolean isClosed() {
        return isClosed;
    }

    @Nullable
    UUID store() {
        return store;
    }

    long heardNs() {
        return heardNs;
    }

    long openedNs() {
        return openedNs;
    }

    int credentialChanges() {
        return socket.credentialChanges();
    }
}
