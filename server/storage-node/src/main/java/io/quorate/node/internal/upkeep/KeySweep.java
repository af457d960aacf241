package io.quorate.node.internal.upkeep;

import io.quorate.node.RingPlace;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PageReader;
import io.quorate.ring.RingSnapshot;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Walks over the keys of a store, asks peers which versions they hold, and drops the keys that all of them confirm.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class KeySweep {
    private static final Logger LOG = LoggerFactory.getLogger(KeySweep.class);
    private static final int PAGE_KEYS = 1_000;
    private static final long PAUSE_PER_KEY_NS = 50_000;
    private static final long PAUSE_PER_PAGE_NS = 1_000_000;

    public static final long RETRY_NS = 10_000_000_000L;
    private static final byte[] NO_END = new byte[0];

    /** Decides which keys may be dropped. */
    public interface Rules {
        /** The peers that must confirm a key of this slot, or null to keep all its keys. */
        @Nullable
        List<String> membersToAsk(int slot);

        /** The epoch that members must serve to be asked, or 0 for any. */
        long epochOfMembers();

        default PeerRequest questionFor(final List<PeerEntry> keys) {
            return new PeerRequest.LookUp(epochOfMembers(), keys);
        }

        /** Whether pages are read with their values, and so are bounded in bytes too. */
        default boolean isPacedByBytes() {
            return false;
        }

        /** How long to pause after a page, beside the pause for the keys that it drops. */
        default long pauseAfterNs(final List<PeerEntry> page) {
            return 0;
        }

        /** Whether a record may be dropped if the peers confirm it. */
        boolean isCandidate(PeerEntry own);

        /** Called before the peers are asked about these candidates.  */
        default void onCandidates(final List<PeerEntry> keys) {
            // Only for rules that have to record something first.
        }

        /**
         * Whether a peer's version allows this record to be dropped. {@code held} is null if the peer lacks the key.
         */
        boolean confirms(PeerEntry own, @Nullable PeerEntry held, String member, int slot);

        /** Whether a peer's answer counts at all. If not, the sweep ends. */
        default boolean trusts(final PeerAnswer answer) {
            return true;
        }

        /** All peers have confirmed these keys. Returns whether to drop those that it leaves in the list. */
        default boolean onConfirmed(final List<PeerEntry> keys, final int slot) {
            return true;
        }

        /**
         * A peer has not served the look-up.
         *
         * @param answer its refusal, or null if it has not answered
         * @return in how many nanoseconds to ask again, or {@link SyncOptions#NEVER} to end
         */
        long retryAfterNs(String member, @Nullable PeerAnswer answer);

        /** The sweep has ended, unless it was stopped. {@code hadCandidates} tells whether it found any candidate. */
        void onEnd(boolean hadCandidates, long droppedCount);
    }

    private final LocalStore store;
    private final Peers peers;
    private final RingSnapshot ring;
    private final Rules rules;
    /**
     * The current slot. The ring wraps around, so one more position after the last slot covers the rest of the first.
     */
    private int position;

    private byte @Nullable [] from;
    private long readingPauseNs;
    private boolean hadCandidates;
    private long droppedCount;
    private boolean isStopped;
    private boolean isDropping;
    private Runnable onEnded = () -> {};

    public KeySweep(final LocalStore store, final Peers peers, final RingSnapshot ring, final Rules rules) {
        this.store = store;
        this.peers = peers;
        this.ring = ring;
        this.rules = rules;
    }

    /** Stops, and runs the callback as soon as no key is being dropped. */
    public void stop(final Runnable callback) {
        isStopped = true;
        if (isDropping) {
            final Runnable earlier = onEnded;
            onEnded = () -> {
                earlier.run();
                callback.run();
            };
        } else {
            callback.run();
        }
    }

    /** Starts or resumes the sweep. */
    public void run() {
        if (isStopped) {
            return;
        }
        while (position <= ring.tokenCount()) {
            final long first = position == 0 ? 0 : ring.token(position - 1) + 1;
            final boolean isEmpty = position > 0 && first == 0;
            final List<String> members = isEmpty ? null : rules.membersToAsk(slot());
            try {
                if (members != null && beginPage(from == null ? RingPlace.of(first) : from, members)) {
                    return;
                }
            } catch (final IllegalStateException | UncheckedIOException | OutOfMemoryError e) {
                LOG.warn(
                        "{} cannot look for keys that it may drop now, and tries again",
                        store.config().selfName(),
                        e);
                peers.after(RETRY_NS, this::run);
                return;
            }
            moveTo(null);
        }
        end();
    }

    private void end() {
        isStopped = true;
        rules.onEnd(hadCandidates, droppedCount);
    }

    private int slot() {
        return position == ring.tokenCount() ? 0 : position;
    }

    /** Reads the next keys of the slot. False if there are none. */
    private boolean beginPage(final byte[] start, final List<String> members) {
        final long endToken = position == ring.tokenCount() ? 0 : ring.token(position) + 1;
        final PageReader.Page page = new PageReader(store)
                .read(
                        new Range(start, endToken == 0 ? NO_END : RingPlace.of(endToken)),
                        PAGE_KEYS,
                        rules.isPacedByBytes());
        final List<PeerEntry> keys = new ArrayList<>(page.entries());
        final byte[] next = page.next();
        if (keys.isEmpty() && next == null) {
            return false;
        }
        readingPauseNs = rules.pauseAfterNs(page.entries());
        keys.removeIf(own -> !rules.isCandidate(own));
        hadCandidates |= !keys.isEmpty();
        rules.onCandidates(keys);
        ask(keys, next, members.iterator());
        return true;
    }

    /** Asks one peer after the other, and removes from the list the keys that a peer does not confirm. */
    private void ask(final List<PeerEntry> keys, final byte @Nullable [] next, final Iterator<String> members) {
        if (!members.hasNext() || keys.isEmpty()) {
            drop(keys, next);
            return;
        }
        final String member = members.next();
        peers.call(
                member,
                rules.questionFor(List.copyOf(keys)),
                answer -> {
                    if (isStopped) {
                        return;
                    }
                    if (!(answer.result() instanceof PeerResult.Records told) || !told.isIntact()) {
                        retry(member, answer);
                    } else if (rules.trusts(answer)) {
                        final Map<ByteBuffer, PeerEntry> held = new TreeMap<>();
                        told.entries().forEach(entry -> held.put(ByteBuffer.wrap(entry.key()), entry));
                        keys.removeIf(
                                own -> !rules.confirms(own, held.get(ByteBuffer.wrap(own.key())), member, slot()));
                        ask(keys, next, members);
                    } else {
                        end();
                    }
                },
                problem -> retry(member, null));
    }

    private void retry(final String member, final @Nullable PeerAnswer answer) {
        if (isStopped) {
            return;
        }
        final long afterNs = rules.retryAfterNs(member, answer);
        if (afterNs == SyncOptions.NEVER) {
            end();
        } else {
            peers.after(afterNs, this::run);
        }
    }

    private void drop(final List<PeerEntry> keys, final byte @Nullable [] next) {
        if (!keys.isEmpty() && !rules.onConfirmed(keys, slot())) {
            keys.clear();
        }
        isDropping = true;
        store.dropAll(
                keys,
                tally -> peers.after(
                        PAUSE_PER_PAGE_NS + readingPauseNs + keys.size() * PAUSE_PER_KEY_NS,
                        () -> onDropped(tally.changedCount(), next)));
    }

    private void onDropped(final int count, final byte @Nullable [] next) {
        isDropping = false;
        droppedCount += count;
        moveTo(next);
        if (isStopped) {
            onEnded.run();
        } else {
            run();
        }
    }

    /** Moves to a place in the same slot, or to the next slot for null. */
    private void moveTo(final byte @Nullable [] next) {
        from = next;
        position += next == null ? 1 : 0;
    }
}
