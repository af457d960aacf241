package io.quorate.internal.net;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the first address of a host that answers. Each address gets a head start, and then the next is tried beside it, so that a silent
 * one does not use up the time. After the last one, the name is looked up again, since its server may have moved.
 *
 * <p><b>Threads.</b> Blocks the caller, and ends when that is interrupted.
 */
public final class FirstAnswer {
    private static final long HEAD_START_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final int port;
    private final Selector selector;
    private final Set<InetAddress> known = new HashSet<>();
    private final Deque<InetAddress> untried = new ArrayDeque<>();
    private final List<SocketChannel> attempts = new ArrayList<>();
    private @Nullable IOException failure;

    private FirstAnswer(final int port, final Selector selector) {
        this.port = port;
        this.selector = selector;
    }

    /**
     * Connects.
     *
     * @param hosts who knows the addresses
     * @param host a name or an address, without brackets
     * @param deadlineNs when to give up, by {@link System#nanoTime()}; a lookup may last beyond it
     * @return a connection that does not block, to be closed by the caller
     * @throws IOException the first failure if all addresses fail; a {@link SocketTimeoutException} if one is silent until the deadline
     */
    public static SocketChannel connect(final Hosts hosts, final String host, final int port, final long deadlineNs)
            throws IOException {
        try (Selector selector = Selector.open()) {
            final FirstAnswer race = new FirstAnswer(port, selector);
            try {
                return race.run(hosts, host, deadlineNs);
            } finally {
                for (final SocketChannel loser : race.attempts) {
                    loser.close();
                }
            }
        }
    }

    private SocketChannel run(final Hosts hosts, final String host, final long deadlineNs) throws IOException {
        add(hosts.lookUp(host));
        boolean hasLookedAgain = false;
        while (deadlineNs - System.nanoTime() > 0) {
            if (untried.isEmpty() && !hasLookedAgain) {
                hasLookedAgain = true;
                add(hosts.lookUpAgain(host));
            }
            final long leftNs = deadlineNs - System.nanoTime();
            final InetAddress next = untried.poll();
            if (next == null && attempts.isEmpty() && failure != null) {
                throw failure;
            }
            // The further share is for the lookup that follows.
            final SocketChannel connected = next == null
                    ? await(leftNs)
                    : attempt(next, Math.min(HEAD_START_NS, leftNs / (untried.size() + 2)));
            if (connected != null) {
                attempts.remove(connected);
                return connected;
            }
        }
        throw new SocketTimeoutException("no answer");
    }

    private void add(final List<InetAddress> addresses) {
        for (final InetAddress address : addresses) {
            if (known.add(address)) {
                untried.add(address);
            }
        }
    }

    private @Nullable SocketChannel attempt(final InetAddress address, final long waitNs) throws IOException {
        final SocketChannel channel = SocketChannel.open();
        attempts.add(channel);
        try {
            channel.configureBlocking(false);
            if (channel.connect(new InetSocketAddress(address, port))) {
                return channel;
            }
            channel.register(selector, SelectionKey.OP_CONNECT);
        } catch (final IOException e) {
            failed(channel, e);
            return null;
        } catch (final UnsupportedAddressTypeException e) {
            failed(channel, new IOException("this JVM has no IPv6 for " + address.getHostAddress(), e));
            return null;
        }
        return await(waitNs);
    }

    private @Nullable SocketChannel await(final long waitNs) throws IOException {
        selector.selectedKeys().clear();
        selector.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNs)));
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted while connecting");
        }
        for (final SelectionKey key : List.copyOf(selector.selectedKeys())) {
            final SocketChannel channel = (SocketChannel) key.channel();
            try {
                if (channel.finishConnect()) {
                    return channel;
                }
            } catch (final IOException e) {
                failed(channel, e);
            }
        }
        return null;
    }

    private void failed(final SocketChannel channel, final IOException cause) throws IOException {
        attempts.remove(channel);
        channel.close();
        if (failure == null) {
            failure = cause;
        } else {
            failure.addSuppressed(cause);
        }
    }
}
