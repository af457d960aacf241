package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisServer;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of several servers, with its links.
 *
 * <p><b>Threads.</b> Thread-safe; only {@link #awaitFirst} blocks.
 */
final class Member {
    private final RedisServer server;
    private final String address;
    private final Function<TargetEvents, RedisLink> dial;
    private final List<RedisLink> links;
    private @Nullable RedisLink askLink;
    private @Nullable RedisLink watchLink;
    private volatile boolean isSilent;

    Member(
            final RedisServer server,
            final int connections,
            final TargetEvents events,
            final Function<TargetEvents, RedisLink> dial) {
        this.server = server;
        this.address = server.address();
        this.dial = dial;
        // Only the first link reports events: the others would repeat them.
        this.links = IntStream.range(0, connections)
                .mapToObj(i -> dial.apply(i == 0 ? events : TargetEvents.NONE))
                .toList();
    }

    RedisServer server() {
        return server;
    }

    String address() {
        return address;
    }

    RedisInfo awaitFirst() throws TargetException, InterruptedException {
        for (final RedisLink link : links) {
            link.awaitFirst();
        }
        return links.get(0).awaitFirst();
    }

    RedisLink link(final int number) {
        return links.get(number % links.size());
    }

    /** {@code ASKING} counts only for the next command of a connection, so those pairs have one of their own. */
    synchronized RedisLink askLink() {
        if (askLink == null) {
            askLink = dial.apply(TargetEvents.NONE);
        }
        return askLink;
    }

    /** Carries no load. */
    synchronized RedisLink watchLink() {
        if (watchLink == null) {
            watchLink = dial.apply(TargetEvents.NONE);
        }
        return watchLink;
    }

    /** Whether its last request got no reply. */
    boolean isSilent() {
        return isSilent;
    }

    void setSilent(final boolean silent) {
        if (isSilent != silent) {
            isSilent = silent;
        }
    }

    synchronized void close() {
        links.forEach(RedisLink::close);
        Stream.of(askLink, watchLink).filter(Objects::nonNull).forEach(RedisLink::close);
    }
}
