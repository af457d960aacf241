package io.quorate.node.internal.upkeep;

import io.quorate.node.PeerAnswer;
import io.quorate.node.PeerEntry;
import io.quorate.node.PeerNetwork;
import io.quorate.node.RingPlace;
import io.quorate.node.SyncOptions;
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
 * Walks over the keys of a store, asks other members what they hold of them, and forgets those that may go.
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

    /** Says which keys may go. */
    public interface Rules {
        /** The members that have to agree before a key of a slot goes, or null to keep all its keys. */
        @Nullable
        List<String> membersToAsk(int slot);

        /** The epoch that members must serve to be asked, or 0 for any. */
        long epochOfMembers();

        /** Whether a key may go at all. */
        boolean isCandidate(PeerEntry own);

        /** These keys are about to be shown to the members. */
        default void onCandidates(final List<PeerEntry> keys) {
            // Only for rules that have to write something down first.
        }

        /** Whether a member does not mind that a key goes. {@code held} is what it holds, or null for nothing. */
        boolean confirms(PeerEntry own, @Nullable PeerEntry held, String member, int slot);

        /** Whether the word of a member counts at all. If not, the sweep ends. */
        default boolean trusts(final PeerAnswer answer) {
            return true;
        }

        /** No member minds that these keys go. Returns whether to forget them. */
        default boolean onConfirmed(final List<PeerEntry> keys, final int slot) {
            return true;
        }

        /**
         * A member could not tell.
         *
         * @param answer its refusal, or null if it has not answered
         * @return in how many nanoseconds to ask again, or {@link SyncOptions#NEVER} to end
         */
        long retryAfterNs(String member, @Nullable PeerAnswer answer);

        /** It ends. {@code hadCandidates} tells whether there was any key that might go. */
        void onEnd(boolean hadCandidates, long forgottenCount);
    }

    private final LocalStore store;
    private final Peers peers;
    private final RingSnapshot ring;
    private final Rules rules;
    /** The slot that it is at. Behind the last one follows the rest of the first, which also holds what lies behind the last token. */
    private int position;

    private byte @Nullable [] from;
    private boolean hadCandidates;
    private long forgottenCount;
    private boolean isStopped;
    private boolean isForgetting;
    private Runnable onEnded = () -> {};

    public KeySweep(final LocalStore store, final Peers peers, final RingSnapshot ring, final Rules rules) {
        this.store = store;
        this.peers = peers;
        this.ring = ring;
        this.rules = rules;
    }

    /** Gives up, and then runs the callback: at once, or when what is being forgotten is gone. */
    public void stop(final Runnable callback) {
        isStopped = true;
        if (isForgetting) {
            final Runnable earlier = onEnded;
            onEnded = () -> {
                earlier.run();
                callback.run();
            };
        } else {
            callback.run();
        }
    }

    /** Begins, or goes on. */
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
            } catch (final IllegalStateException | UncheckedIOException e) {
                LOG.warn(
                        "{} cannot look for keys that it may forget now, and tries again",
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
        rules.onEnd(hadCandidates, forgottenCount);
    }

    private int slot() {
        return position == ring.tokenCount() ? 0 : position;
    }

    /** Reads the next keys of the slot. False if there are none. */
    private boolean beginPage(final byte[] start, final List<String> members) {
        final long endToken = position == ring.tokenCount() ? 0 : ring.token(position) + 1;
        final PageReader.Page page = new PageReader(store)
                .read(new Range(start, endToken == 0 ? NO_END : RingPlace.of(endToken)), PAGE_KEYS, false);
        final List<PeerEntry> keys = new ArrayList<>(page.entries());
        final byte[] next = page.next();
        if (keys.isEmpty() && next == null) {
            return false;
        }
        keys.removeIf(own -> !rules.isCandidate(own));
        hadCandidates |= !keys.isEmpty();
        rules.onCandidates(keys);
        ask(keys, next, members.iterator());
        return true;
    }

    /** Asks one member after the other, and keeps those keys in the list that none of them minds. */
    private void ask(final List<PeerEntry> keys, final byte @Nullable [] next, final Iterator<String> members) {
        if (!members.hasNext() || keys.isEmpty()) {
            forget(keys, next);
            return;
        }
        final String member = members.next();
        peers.call(
                member,
                new PeerRequest.LookUp(rules.epochOfMembers(), keys),
                answer -> {
                    if (isStopped) {
                        return;
                    }
                    if (!answer.isServed() || PeerAnswer.checksumOf(answer.entries()) != answer.checksum()) {
                        retry(member, answer);
                    } else if (rules.trusts(answer)) {
                        final Map<ByteBuffer, PeerEntry> held = new TreeMap<>();
                        answer.entries().forEach(entry -> held.put(ByteBuffer.wrap(entry.key()), entry));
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

    private void forget(final List<PeerEntry> keys, final byte @Nullable [] next) {
        if (!keys.isEmpty() && !rules.onConfirmed(keys, slot())) {
            keys.clear();
        }
        isForgetting = true;
        store.forgetAll(
                keys,
                count -> peers.after(
                        PAUSE_PER_PAGE_NS + keys.size() * PAUSE_PER_KEY_NS, () -> onForgotten(count, next)));
    }

    private void onForgotten(final int count, final byte @Nullable [] next) {
        isForgetting = false;
        forgottenCount += count;
        moveTo(next);
        if (isStopped) {
            onEnded.run();
        } else {
            run();
        }
    }

    /** Goes on with a place in the same slot, or with the next slot. */
    private void moveTo(final byte @Nullable [] next) {
        from = next;
        position += next == null ? 1 : 0;
    }
}
