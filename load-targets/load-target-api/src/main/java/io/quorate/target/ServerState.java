package io.quorate.target;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One server, as a load must know it to do no harm.
 *
 * @param server its address
 * @param space null if it has no limit
 * @param accounting how it counts that space
 * @param reusableBytes space beyond the free one that writes may be able to use, such as gaps in a file
 * @param signals what it tells about its other users
 * @since 0.7.0
 */
public record ServerState(
        String server,
        @Nullable ServerSpace space,
        Accounting accounting,
        long reusableBytes,
        List<ServerSignal> signals) {

    /** What counts against a server's limit, and when. */
    public enum Accounting {
        /** Stored data. */
        DATA,
        /** Stored data, which shows up to a quarter of a second late. */
        DELAYED_DATA,
        /** Stored data, and the requests and replies in flight. */
        DATA_AND_BUFFERS
    }

    /** Copies the list. */
    public ServerState {
        signals = List.copyOf(signals);
    }

    /**
     * Describes a server that tells only its space.
     *
     * @param space its space
     * @return its state
     */
    public static ServerState of(final ServerSpace space) {
        return new ServerState(space.server(), space, Accounting.DATA, 0, List.of());
    }

    /**
     * Picks the servers with a limit.
     *
     * @param states any servers
     * @return their space
     */
    public static List<ServerSpace> spaceOf(final List<ServerState> states) {
        return states.stream()
                .flatMap(state -> Stream.ofNullable(state.space()))
                .toList();
    }
}
