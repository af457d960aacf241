package io.quorate.node;

import io.quorate.ring.RingSnapshot;
import io.quorate.ring.Standing;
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
        /** The members to ask about the keys of a slot, or null to leave them all. */
        @Nullable
        List<String> judgesOf(int slot);

        /** Whether a key may go at all. */
        boolean concerns(PeerEntry own);

        /** Whether a member does not mind that a key goes. {@code held} is what it holds, or null for nothing. */
        boolean agrees(PeerEntry own, @Nullable PeerEntry held, String member, int slot);

        /** Whether the word of a member counts at all. If not, the sweep ends. */
        default boolean trusts(final PeerAnswer answer) {
            return true;
        }

        /** These keys go now: nobody minds. */
        void going(List<PeerEntry> keys, int slot);

        /** Whether to ask a member that could not tell again, {@link #TRY_AGAIN_NS} later, instead of ending. */
        boolean isPatient();

        /** It ends. {@code hasFound} tells whether there was any key that might go. */
        void ended(boolean hasFound, long goneCount);
    }

    private final StorageNode node;
    private final StoreRoster roster;
    private final PeerNetwork network;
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

    KeySweep(
            final StorageNode node,
            final StoreRoster roster,
            final PeerNetwork network,
            final RingSnapshot places,
            final Rules rules) {
        this.node = node;
        this.roster = roster;
        this.network = network;
        this.places = places;
        this.rules = rules;
    }

    /** Gives up, and then does something: at once, or when what is being forgotten is gone. */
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
        if (node.standing() != Standing.VOTES) {
            network.after(TRY_AGAIN_NS, this::run);
            return;
        }
        while (at <= places.tokenCount()) {
            final long first = at == 0 ? 0 : places.token(at - 1) + 1;
            final boolean isEmpty = at > 0 && first == 0;
            final List<String> judges = isEmpty ? null : rules.judgesOf(slot());
            try {
                if (judges != null && beginPage(from == null ? RingPlace.of(first) : from, judges)) {
                    return;
                }
            } catch (final IllegalStateException e) {
                LOG.warn("{} cannot read keys that it may forget", roster.self().member(), e);
            }
            goOn(null);
        }
        end();
    }

    private void end() {
        isStopped = true;
        rules.ended(hasFound, goneCount);
    }

    private int slot() {
        return at == places.tokenCount() ? 0 : at;
    }

    /** Reads the next keys of the slot. False if there are none. */
    private boolean beginPage(final byte[] start, final List<String> judges) {
        final long behind = at == places.tokenCount() ? 0 : places.token(at) + 1;
        final List<PeerEntry> keys = new ArrayList<>();
        final byte[] next = node.page(start, behind == 0 ? NO_END : RingPlace.of(behind), PAGE_KEYS, false, keys);
        if (keys.isEmpty()) {
            return false;
        }
        keys.removeIf(own -> !rules.concerns(own));
        hasFound |= !keys.isEmpty();
        ask(keys, next, judges.iterator());
        return true;
    }

    /** Asks one member after the other, and keeps those keys in the list that none of them minds. */
    private void ask(final List<PeerEntry> keys, final byte @Nullable [] next, final Iterator<String> judges) {
        if (!judges.hasNext() || keys.isEmpty()) {
            forget(keys, next);
            return;
        }
        final String member = judges.next();
        network.call(member, PeerCall.lookUp(roster.self(), places.epoch(), keys), new PeerNetwork.Callback() {
            @Override
            public void onAnswer(final PeerAnswer answer) {
                if (isStopped) {
                    return;
                }
                if (!answer.self().member().equals(member)
                        || !answer.isHelp()
                        || PeerAnswer.checksumOf(answer.entries()) != answer.checksum()) {
                    onFailure("cannot tell now");
                    return;
                }
                if (!rules.trusts(answer)) {
                    end();
                    return;
                }
                final Map<ByteBuffer, PeerEntry> held = new TreeMap<>();
                answer.entries().forEach(entry -> held.put(ByteBuffer.wrap(entry.key()), entry));
                keys.removeIf(own -> !rules.agrees(own, held.get(ByteBuffer.wrap(own.key())), member, slot()));
                ask(keys, next, judges);
            }

            @Override
            public void onFailure(final String problem) {
                if (rules.isPatient()) {
                    network.after(TRY_AGAIN_NS, KeySweep.this::run);
                } else if (!isStopped) {
                    end();
                }
            }
        });
    }

    private void forget(final List<PeerEntry> keys, final byte @Nullable [] next) {
        if (!keys.isEmpty()) {
            rules.going(keys, slot());
        }
        isForgetting = true;
        node.forget(
                keys,
                gone -> network.after(PAUSE_PER_PAGE_NS + keys.size() * PAUSE_PER_KEY_NS, () -> forgotten(gone, next)));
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
