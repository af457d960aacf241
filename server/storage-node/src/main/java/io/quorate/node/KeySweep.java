package io.quorate.node;

import io.quorate.node.PullPlan.Range;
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
final class KeySweep {
    private static final Logger LOG = LoggerFactory.getLogger(KeySweep.class);
    private static final int PAGE_KEYS = 1_000;
    private static final long PAUSE_PER_KEY_NS = 50_000;
    private static final long PAUSE_PER_PAGE_NS = 1_000_000;

    static final long TRY_AGAIN_NS = 10_000_000_000L;
    private static final byte[] NO_END = new byte[0];

    /** Says which keys may go. */
    interface Rules {
        /** The members that have to agree before a key of a slot goes, or null to keep all its keys. */
        @Nullable
        List<String> membersToAsk(int slot);

        /** The epoch that members must serve to be asked, or 0 for any. */
        long epochOfMembers();

        /** Whether a key may go at all. */
        boolean concerns(PeerEntry own);

        /** These keys are about to be shown to the members. */
        default void onCandidates(final List<PeerEntry> keys) {
            // Only for rules that have to write something down first.
        }

        /** Whether a member does not mind that a key goes. {@code held} is what it holds, or null for nothing. */
        boolean agrees(PeerEntry own, @Nullable PeerEntry held, String member, int slot);

        /** Whether the word of a member counts at all. If not, the sweep ends. */
        default boolean trusts(final PeerAnswer answer) {
            return true;
        }

        /** No member minds that these keys go. Returns whether to forget them. */
        default boolean onAgreed(final List<PeerEntry> keys, final int slot) {
            return true;
        }

        /**
         * A member could not tell.
         *
         * @param answer its refusal, or null if it has not answered
         * @return in how many nanoseconds to ask again, or {@link SyncOptions#NEVER} to end
         */
        long retryAfterNs(String member, @Nullable PeerAnswer answer);

        /** It ends. {@code hasFound} tells whether there was any key that might go. */
        void onEnd(boolean hasFound, long goneCount);
    }

    private final StorageNode node;
    private final Peers peers;
    private final RingSnapshot places;
    private final Rules rules;
    /** The slot that it is at. Behind the last one follows the rest of the first, which also holds what lies behind the last token. */
    private int at;

    private byte @Nullable [] from;
    private boolean hasFound;
    private long goneCount;
    private boolean isStopped;
    private boolean isForgetting;
    private Runnable afterwards = () -> {};

    KeySweep(final StorageNode node, final Peers peers, final RingSnapshot places, final Rules rules) {
        this.node = node;
        this.peers = peers;
        this.places = places;
        this.rules = rules;
    }

    /** Gives up, and then runs the callback: at once, or when what is being forgotten is gone. */
    void stop(final Runnable then) {
        isStopped = true;
        if (isForgetting) {
            final Runnable earlier = afterwards;
            afterwards = () -> {
                earlier.run();
                then.run();
            };
        } else {
            then.run();
        }
    }

    /** Begins, or goes on. */
    void run() {
        if (isStopped) {
            return;
        }
        while (at <= places.tokenCount()) {
            final long first = at == 0 ? 0 : places.token(at - 1) + 1;
            final boolean isEmpty = at > 0 && first == 0;
            final List<String> members = isEmpty ? null : rules.membersToAsk(slot());
            try {
                if (members != null && beginPage(from == null ? RingPlace.of(first) : from, members)) {
                    return;
                }
            } catch (final IllegalStateException | UncheckedIOException e) {
                LOG.warn(
                        "{} cannot look for keys that it may forget now, and tries again",
                        node.config().selfName(),
                        e);
                peers.after(TRY_AGAIN_NS, this::run);
                return;
            }
            goOn(null);
        }
        end();
    }

    private void end() {
        isStopped = true;
        rules.onEnd(hasFound, goneCount);
    }

    private int slot() {
        return at == places.tokenCount() ? 0 : at;
    }

    /** Reads the next keys of the slot. False if there are none. */
    private boolean beginPage(final byte[] start, final List<String> members) {
        final long behind = at == places.tokenCount() ? 0 : places.token(at) + 1;
        final PageReader.Page page = new PageReader(node)
                .read(new Range(start, behind == 0 ? NO_END : RingPlace.of(behind)), PAGE_KEYS, false);
        final List<PeerEntry> keys = new ArrayList<>(page.entries());
        final byte[] next = page.next();
        if (keys.isEmpty() && next == null) {
            return false;
        }
        keys.removeIf(own -> !rules.concerns(own));
        hasFound |= !keys.isEmpty();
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
                        keys.removeIf(own -> !rules.agrees(own, held.get(ByteBuffer.wrap(own.key())), member, slot()));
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
        if (!keys.isEmpty() && !rules.onAgreed(keys, slot())) {
            keys.clear();
        }
        isForgetting = true;
        node.forget(
                keys,
                gone -> peers.after(PAUSE_PER_PAGE_NS + keys.size() * PAUSE_PER_KEY_NS, () -> forgotten(gone, next)));
    }

    private void forgotten(final int count, final byte @Nullable [] next) {
        isForgetting = false;
        goneCount += count;
        goOn(next);
        if (isStopped) {
            afterwards.run();
        } else {
            run();
        }
    }

    /** Goes on with a place in the same slot, or with the next slot. */
    private void goOn(final byte @Nullable [] next) {
        from = next;
        at += next == null ? 1 : 0;
    }
}
