package io.quorate.transport.redis.internal;

import java.nio.ByteBuffer;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Whether a store takes part in the rounds of atomic keys. On a server, it is the UUID of the store and a letter.
 *
 * <p>Releases without atomic keys put their records on the wrong servers when they rebuild a store. They also leave
 * this key as it is, so it names the store that it is about.
 */
public enum AtomicVote {
    /** Nobody has given the store a vote. */
    OFF('-'),
    /** Atomic keys are being turned on, and this store was there before any other has voted. */
    READY('r'),
    /** It votes. {@link Script#ATOMIC} knows this letter too. */
    VOTING('v'),
    /** It has what it has acknowledged, but takes nothing while the members change. */
    MOVING('m'),
    /** The vote was that of an earlier store on this server. */
    LOST('-');

    static final String REBUILD = "quorate redis rebuild";

    private static final int BYTES = 2 * Long.BYTES + 1;

    private final char letter;

    AtomicVote(final char letter) {
        this.letter = letter;
    }

    /** Reads the value of {@link Script#ATOMIC_KEY} on the server of a store. What it does not know is no vote. */
    static AtomicVote read(final ByteBuffer buffer, final int offset, final int length, final @Nullable StoreId store) {
        if (length != BYTES) {
            return length == 0 ? OFF : LOST;
        }
        // By the tag, which a store keeps when it hands its records over.
        final boolean isOwn = store != null && store.tag() == new StoreId(0, buffer.getLong(offset), 0).tag();
        final byte found = buffer.get(offset + BYTES - 1);
        if (found == READY.letter) {
            return isOwn ? READY : OFF;
        }
        if (isOwn && found == VOTING.letter) {
            return VOTING;
        }
        return isOwn && found == MOVING.letter ? MOVING : LOST;
    }

    /** Whether these servers show that their cluster may have served atomic keys. */
    public static boolean isInUse(final Collection<Server> servers) {
        return servers.stream().map(Server::atomicVote).anyMatch(vote -> vote != OFF && vote != READY);
    }

    /**
     * How many of a key's replicas must be read to overlap every majority, and so find every acknowledged promise and
     * state.
     */
    static int sourcesNeeded(final int replicas) {
        return (replicas + 1) / 2;
    }

    /** Whether the store has every promise and state that its member has acknowledged. */
    boolean isComplete() {
        return this != OFF && this != LOST;
    }

    String letter() {
        return String.valueOf(letter);
    }
}
