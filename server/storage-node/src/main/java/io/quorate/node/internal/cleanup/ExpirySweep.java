package io.quorate.node.internal.cleanup;

import io.quorate.node.ReplySink;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.Expiry;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the values of atomic keys that have expired, and that nobody reads again. It replaces each by the tombstone of its {@link Expiry}, which
 * {@link AtomicPurge} drops later.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class ExpirySweep implements Stage {
    private static final Logger LOG = LoggerFactory.getLogger(ExpirySweep.class);

    private final LocalStore store;
    private final DueCursor cursor;
    private final AtomicLong expiredCount = new AtomicLong();

    /** Each member's wall clock, by its index in the ring; 0 if it has not answered. */
    private long[] clocksMs = {};

    ExpirySweep(final LocalStore store) {
        this.store = store;
        this.cursor = new DueCursor(store, store.due().expiries(), true, record -> true);
    }

    @Override
    public DueCursor cursor() {
        return cursor;
    }

    @Override
    public boolean isShared() {
        return false;
    }

    @Override
    public boolean isDue() {
        return cursor.hasDue(store.wallMs());
    }

    @Override
    public boolean beginPass(final Members members) {
        noteClocks(members);
        // No key's replicas can agree on a later time, so a clock that is ahead causes no needless visits.
        final long[] sorted = Arrays.stream(clocksMs).sorted().toArray();
        cursor.beginPass(sorted[sorted.length - 1 - members.ring().replicaCount() / 2]);
        return true;
    }

    void noteClocks(final Members members) {
        clocksMs = members.ring().nodes().stream()
                .mapToLong(node -> clockOf(node.name(), members))
                .toArray();
    }

    private long clockOf(final String member, final Members members) {
        if (member.equals(members.self())) {
            return store.wallMs();
        }
        final PeerAnswer answer = members.answers().get(member);
        return answer == null ? 0 : answer.wallMs();
    }

    @Override
    public void clean(final List<PeerEntry> batch, final Members members, final Consumer<Boolean> then) {
        expire(batch, members, tally -> then.accept(true));
    }

    /** Takes any records. {@link #noteClocks} must come first. */
    void expire(final List<PeerEntry> batch, final Members members, final Consumer<StoreTally> then) {
        final List<PeerEntry> expired = new ArrayList<>();
        for (final PeerEntry state : batch) {
            if (state.tombstone() || !AtomicNames.isState(state.key())) {
                continue;
            }
            if (AtomicStates.expiresAtMs(state.value())
                    <= Expiry.majorityTimeMs(state.key(), members.ring(), member -> clocksMs[member])) {
                expired.add(state);
            } else {
                store.due().note(state);
            }
        }
        StoreTally.run(expired, this::replace, tally -> {
            expiredCount.addAndGet(tally.changedCount());
            if (tally.refusedCount() > 0) {
                expired.forEach(store.due()::note);
            }
            then.accept(tally);
        });
    }

    private void replace(final PeerEntry state, final ReplySink sink) {
        store.put(Expiry.tombstoneOf(state.key(), state.timestamp(), state.writerId()), sink);
    }

    @Override
    public boolean report() {
        final long count = expiredCount.getAndSet(0);
        if (count > 0) {
            LOG.info(
                    "{} has freed the values of {} expired keys", store.config().selfName(), count);
        }
        return count > 0;
    }
}
