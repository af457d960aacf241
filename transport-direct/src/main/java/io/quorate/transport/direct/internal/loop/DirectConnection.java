package io.quorate.transport.direct.internal.loop;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.SafeListener;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.transport.direct.internal.dial.Causes;
import io.quorate.transport.direct.internal.dial.Dialer;
import io.quorate.transport.direct.internal.dial.DialledSocket;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.SilenceWatch;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one node: dials on request, and holds the current {@link Link}. It replaces an encrypted link when
 * that is old or its credentials have changed; requests on the old one end there. It gives up a link that the network has
 * dropped, as {@link SilenceWatch} decides.
 *
 * <p><b>Threads.</b> Thread-safe. Every change of state runs on the event loop, so the listener gets them in order. Each
 * dial has a thread of its own.
 */
public final class DirectConnection implements ReplicaConnection {

    private static final Logger LOG = LoggerFactory.getLogger(DirectConnection.class);
    private static final long RENEWAL_GAP_NS = TimeUnit.SECONDS.toNanos(5);

    private final Endpoint endpoint;
    /** Null if it is the only connection to its node. */
    private final @Nullable Role role;

    private final NodeDescriptor node;
    private final ReplicaListener listener;
    private final FrameListener frames;
    private final EventLoop loop;
    private final Dialer dialer;
    private final Introduction client;
    private final DirectTransportOptions options;
    private volatile @Nullable Link current;
    private volatile boolean isClosing;

    // Only for the event loop.
    /** The current link, and those whose last requests have not ended. */
    private final List<Link> links = new ArrayList<>();

    private @Nullable Thread dial;
    /** The silent link that the dial is compared with; null if the dial is for a link of its own. */
    private @Nullable Link compared;

    private long comparedSinceNs;
    private long dialDeadlineNs;
    private long nextRenewalNs = System.nanoTime();
    private boolean isClosed;

    private DirectConnection(final Endpoint endpoint, final ReplicaListener listener, final EventLoop loop) {
        this.endpoint = endpoint;
        this.role = listener instanceof Role own ? own : null;
        this.node = endpoint.node();
        this.listener = new SafeListener(listener);
        this.frames = listener instanceof FrameListener whole ? whole : frame -> null;
        this.loop = loop;
        this.dialer = endpoint.dialer();
        this.client = endpoint.client();
        this.options = endpoint.options();
    }

    public static DirectConnection open(final Endpoint endpoint, final ReplicaListener listener, final EventLoop loop) {
        final DirectConnection connection = new DirectConnection(endpoint, listener, loop);
        loop.execute(() -> {
            if (loop.isStopping()) {
                // It was never dialled, and no callback may follow the close of the transport.
                connection.isClosed = true;
            } else {
                loop.add(connection);
            }
        });
        return connection;
    }

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        for (Link link = current; link != null && !isEnding(); link = current) {
            // A link declines only after it has stopped being the current one.
            final int result = link.send(correlationId, request, deadlineNs);
            if (result != NOT_CONNECTED) {
                return result;
            }
        }
        return isEnding() ? CLOSED : NOT_CONNECTED;
    }

    private boolean isEnding() {
        return isClosing || loop.isStopping();
    }

    @Override
    public void flush() {
        final Link link = current;
        if (link != null) {
            link.flush();
        }
    }

    /** Does nothing: telling the node would cost as much as its answer does. */
    @Override
    public void cancel(final long correlationId) {}

    @Override
    public void connect() {
        if (current == null && !isEnding()) {
            loop.execute(() -> {
                if (current == null && dial == null && !isEnding()) {
                    startDial();
                }
            });
        }
    }

    @Override
    public boolean isReliable() {
        return true;
    }

    @Override
    public boolean mayHaveDuplicated() {
        return false;
    }

    @Override
    public boolean carriesHeld(final byte kind) {
        return true;
    }

    @Override
    public boolean wasHeardWithin(final long periodNs) {
        final Link link = current;
        return link != null && System.nanoTime() - link.heardNs() < periodNs;
    }

    @Override
    public long capabilities() {
        return current == null ? 0 : Capabilities.QUORATE_NODE;
    }

    @Override
    public void close() {
        isClosing = true;
        loop.execute(this::closeNow);
    }

    @Nullable
    Link link() {
        return current;
    }

    /** The store that has answered on the present socket; null if none has. */
    @Nullable
    UUID store() {
        final Link link = current;
        return link == null ? null : link.store();
    }

    /** Ends the present socket once its requests have ended. */
    void disconnect() {
        loop.execute(() -> {
            final Link link = current;
            if (link != null) {
                onLost(link, Causes.CLOSED);
                link.retire();
            }
        });
    }

    // ---- on the event loop

    /** Tells the node whether the connection is optional. */
    void tellRole() {
        final Link link = current;
        if (link != null && role != null) {
            link.tellRole(role.isOptional());
        }
    }

    private void startDial() {
        startDial(dialer.timeout().ns());
    }

    private void startDial(final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        final Thread started = new Thread(() -> dial(deadlineNs), "quorate-direct-dial");
        started.setDaemon(true);
        started.start();
        dial = started;
        dialDeadlineNs = deadlineNs;
        loop.sweepBy(deadlineNs);
    }

    /** On the dial's thread. */
    private void dial(final long deadlineNs) {
        final Thread self = Thread.currentThread();
        try {
            final DialledSocket socket = dialer.dial(node, client, deadlineNs);
            loop.execute(() -> onDialled(self, socket));
        } catch (final SocketTimeoutException e) {
            loop.execute(() -> onDialFailed(self, timeoutText()));
        } catch (final Throwable e) {
            loop.execute(() -> onDialFailed(self, Causes.of(e)));
        }
    }

    private String timeoutText() {
        return "no answer to the handshake within dialTimeout ("
                + TimeUnit.NANOSECONDS.toMillis(dialer.timeout().ns()) + " ms)";
    }

    private void onDialled(final Thread source, final DialledSocket socket) {
        if (source != dial || endsComparison(true)) {
            socket.close();
            return;
        }
        final Link link;
        try {
            link = new Link(socket, loop, this::onLost, listener, frames, endpoint);
            links.add(link);
        } catch (final IOException | OutOfMemoryError e) {
            socket.close();
            onDialFailed(source, Causes.of(e));
            return;
        }
        final Link before = current;
        dial = null;
        current = link;
        tellRole();
        if (before == null) {
            listener.onState(node, ReplicaListener.CONNECTED, null);
        } else {
            before.retire();
            LOG.debug("replaced the connection to {}", node);
        }
        link.start();
        // The sweep plans its keepalive and its renewal.
        loop.sweepBy(link.openedNs());
    }

    private void onDialFailed(final Thread source, final String cause) {
        if (source != dial || endsComparison(false)) {
            return;
        }
        dial = null;
        if (current == null) {
            listener.onState(node, ReplicaListener.DISCONNECTED, cause);
        } else {
            nextRenewalNs = System.nanoTime() + RENEWAL_GAP_NS;
            LOG.warn("the connection to {} keeps its old credentials, because a new one fails: {}", node, cause);
        }
    }

    private void onLost(final Link link, final String cause) {
        if (link == current) {
            current = null;
            if (compared != null) {
                cancelDial();
            }
            listener.onState(node, ReplicaListener.DISCONNECTED, cause);
        }
    }

    /** Does what is due, and asks for the next sweep. */
    void sweep(final long nowNs, final boolean trims) {
        for (int i = links.size() - 1; i >= 0; i--) {
            if (links.get(i).isClosed()) {
                links.remove(i);
            } else {
                links.get(i).sweep(nowNs, trims);
            }
        }
        for (int i = 0; i < links.size(); i++) {
            if (!links.get(i).isClosed()) {
                watch(links.get(i), nowNs);
            }
        }
        if (role != null) {
            role.onSweep();
        }
        final Thread dialling = dial;
        if (dialling == null) {
            renewIfDue(nowNs);
        } else if (nowNs - dialDeadlineNs >= 0) {
            // A lookup can hold the dial's thread for longer.
            dialling.interrupt();
            onDialFailed(dialling, timeoutText());
        } else {
            loop.sweepBy(dialDeadlineNs);
        }
    }

    private void watch(final Link link, final long nowNs) {
        final SilenceWatch.Step step = link.watch(nowNs);
        if (step == SilenceWatch.Step.GIVE_UP) {
            link.close(ReplicaListener.CODE_DISCONNECTED, SilenceWatch.DROPPED);
        } else if (link == current && link.silence().isComparing()) {
            if (step == SilenceWatch.Step.COMPARE && role != null) {
                comparedSinceNs = nowNs;
                role.pingPrimary();
            }
            compare(link);
        }
    }

    private void compare(final Link silent) {
        if (role != null && role.isOptional()) {
            compareWithPrimary(silent, role.primaryLink());
        } else if (dial == null && !isEnding()) {
            // A node that wakes up holds each abandoned TLS handshake against this address, so that one waits.
            final long extraNs = options.tls() == null ? 0 : options.keepAliveTimeNs() + options.keepAliveTimeoutNs();
            startDial(dialer.timeout().ns() + extraNs);
            compared = silent;
        }
    }

    /** The primary connection saves a dial, and can take the next requests at once. */
    private void compareWithPrimary(final Link silent, final @Nullable Link primary) {
        if (primary == null) {
            return;
        }
        if (primary.openedNs() - comparedSinceNs > 0) {
            // The primary one had to be replaced during this silence, so there is no reason for more grace.
            silent.close(ReplicaListener.CODE_DISCONNECTED, SilenceWatch.DROPPED);
        } else if (primary.heardNs() - comparedSinceNs > 0) {
            silent.silence().onCompared(true);
            onLost(silent, SilenceWatch.DROPPED);
            silent.retire();
        }
    }

    /** Returns false if the dial that has ended was not for a comparison. */
    private boolean endsComparison(final boolean isAnswered) {
        final Link silent = compared;
        if (silent == null) {
            return false;
        }
        compared = null;
        dial = null;
        silent.silence().onCompared(isAnswered);
        return true;
    }

    private void cancelDial() {
        compared = null;
        if (dial != null) {
            dial.interrupt();
            dial = null;
        }
    }

    private void renewIfDue(final long nowNs) {
        final Link link = current;
        if (link == null || options.tls() == null || nowNs - nextRenewalNs < 0 || isEnding()) {
            return;
        }
        final long oldAtNs = link.openedNs() + options.maxConnectionAgeNs();
        if (nowNs - oldAtNs >= 0 || link.credentialChanges() != dialer.credentialChanges()) {
            startDial();
        } else {
            loop.sweepBy(oldAtNs);
        }
    }

    void closeNow() {
        if (isClosed) {
            return;
        }
        isClosing = true;
        current = null;
        cancelDial();
        for (int i = 0; i < links.size(); i++) {
            links.get(i).close(ReplicaListener.CODE_CLOSED, "the connection was closed on this side");
        }
        links.clear();
        loop.remove(this);
        isClosed = true;
        listener.onState(node, ReplicaListener.CLOSED, null);
    }
}
