package io.quorate.engine.internal.node;

import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the process behind a connection really is the expected member. A connection carries operations only after its peer's ring state
 * has proved its cluster and name. Answers count only if they come from the store that reported that ring state.
 *
 * <p><b>Threads.</b> Written under the lock of the {@code RingManager}, read on any thread. <b>Allocation.</b> Reads allocate nothing.
 */
public final class NodeTrust {

    /*
     * Addresses outlive processes: a node restarts with an empty disk, two nodes swap addresses, or a node of another cluster takes over an
     * address. The transport cannot see that, and the ack of such a process would be worthless.
     *
     * A replica must not lose what it has acknowledged. Nodes that keep track of stores see to that themselves: a store
     * without its data gets it back before it votes. All that is left to do here is not to fall back to a store that
     * has been replaced.
     *
     * Other replicas do not. With linearizable puts, the store of such a member is pinned for the epoch: a store with another UUID lacks its
     * predecessor's data, and gets no vote until the operator raises the epoch.
     */
    private final BooleanSupplier isPinned;
    private volatile @Nullable StoreRecord own;
    private volatile List<StoreRecord> told = List.of();
    private volatile @Nullable String noVote;
    private static final String REPLACED =
            "another store has replaced its store, so it has no vote; stop one of the two processes, and restart the"
                    + " other";
    private static final String WENT_BACK =
            "its store is older than at an earlier start, so it has no vote; restart it with an empty store, and it"
                    + " pulls its data from the others";

    /** The history in which the peer has said that it votes as this member, or null. */
    private @Nullable UUID votedHistory;

    private volatile StoreId store = StoreId.UNKNOWN;
    private volatile int roster;
    private volatile boolean open;
    private volatile @Nullable String problem;
    private volatile boolean refuted;
    private long pinnedEpoch;

    private volatile boolean isForeign;

    NodeTrust(final BooleanSupplier isPinned) {
        this.isPinned = isPinned;
    }

    /** Whether operations may be sent. */
    boolean isOpen() {
        return open;
    }

    /** The roster number that the peer has told; 0 if it has none, or has not told its ring yet. */
    int roster() {
        return roster;
    }

    /** Takes over what the peer tells of stores, before it is trusted. Returns whether its roster number has changed. */
    public boolean roster(final @Nullable Roster newRoster) {
        final int number = newRoster == null ? 0 : newRoster.number();
        final boolean changed = roster != number;
        told = newRoster == null ? List.of() : newRoster.stores();
        noVote = newRoster == null || newRoster.standing() == Standing.VOTES ? null : newRoster.progress();
        roster = number;
        return changed;
    }

    /** Notes in which history the peer votes as this member; null if it does not. */
    public void noteVote(final @Nullable UUID history) {
        votedHistory = history;
    }

    public boolean votesIn(final @Nullable UUID history) {
        return history != null && history.equals(votedHistory);
    }

    /** Clears what the peer has reported about stores: generations of two histories cannot be compared. */
    public void clearStores() {
        own = null;
        told = List.of();
    }

    /** Lets the member have another store in the same epoch, as it does in another history. */
    void unpin() {
        pinnedEpoch = -1;
    }

    /** Whether an answer comes from the store that reported the ring. */
    boolean isFrom(final long high, final long low) {
        return store.is(high, low) || (high | low) == 0;
    }

    /** Whether this member is known to have a different store. */
    public boolean hasOtherStore(final StoreId other) {
        return open && !isFrom(other.high(), other.low());
    }

    /** Why nothing may be sent, or null if unknown. */
    @Nullable
    String problem() {
        return problem;
    }

    /** Whether the peer has shown that it is not this member. Otherwise it may still be trusted soon, for example when its store has joined. */
    boolean isRefuted() {
        return refuted;
    }

    /** Resets the trust for a new connection, whose peer is still unknown. */
    void connected() {
        open = false;
        refuted = false;
        problem = null;
    }

    /** Why the peer had no vote when it last told its ring, or null. */
    @Nullable
    String noVote() {
        return noVote;
    }

    /** What the peer last told of the stores of all members. */
    public List<StoreRecord> told() {
        return told;
    }

    /** What the peer told of its own store when it was last trusted, or null. */
    public @Nullable StoreRecord own() {
        return own;
    }

    /**
     * Records that the peer's ring state agrees with the current ring. Returns why its store is still not trusted, or null.
     *
     * @param newOwn what the peer says of its store, null if it does not keep track
     * @param known the latest store of this member that the others know, or null
     */
    public @Nullable String agreed(
            final StoreId newStore,
            final @Nullable StoreRecord newOwn,
            final @Nullable StoreRecord known,
            final long epoch) {
        final StoreId before = store;
        final StoreRecord earlier = own;
        if (newOwn != null) {
            final boolean wentBack = earlier != null && earlier.isSameStore(newOwn) && earlier.isLaterThan(newOwn);
            if (wentBack || (known != null && known.isLaterThan(newOwn))) {
                final String text = wentBack ? WENT_BACK : REPLACED;
                distrust(text);
                return text;
            }
            own = newOwn;
        } else if (isPinned.getAsBoolean() && before.isKnown() && !before.equals(newStore) && pinnedEpoch == epoch) {
            final String text =
                    "its store was replaced: linearizable puts that it has acknowledged may be gone, so it has no"
                            + " vote; restart it with its data, or raise the epoch of all nodes once";
            refute(text);
            return text;
        }
        store = newStore;
        pinnedEpoch = epoch;
        problem = null;
        refuted = false;
        open = true;
        return null;
    }

    /** Records that the peer is an older server, which cannot report a ring. */
    void older() {
        problem = null;
        open = true;
    }

    /** Handles an answer from a store other than the one that reported the ring: nothing more is sent until the peer reports again. */
    public void suspend() {
        open = false;
    }

    /** Handles claims that do not fit the member: it is of no use to wait for this peer. */
    public void refute(final String why) {
        refuted = true;
        distrust(why);
    }

    public void distrust(final @Nullable String why) {
        problem = why;
        open = false;
    }

    /** Records whether the peer has last answered as a node of another cluster. */
    public void noteForeign(final boolean newIsForeign) {
        isForeign = newIsForeign;
    }

    boolean isForeign() {
        return isForeign;
    }
}
