package io.quorate.node;

import io.quorate.node.internal.store.Expiry;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaReply;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the expiry of an atomic key for a client that may only read. A get may call a key absent only once a majority has no value, or an
 * expired one could come back. The node does what its sweep would do within seconds, and takes nothing on the client's word.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ReaderExpiry {
    private final LocalStore store;
    private final Supplier<RingState> ring;
    private @Nullable RingSnapshot placed;

    ReaderExpiry(final LocalStore store, final Supplier<RingState> ring) {
        this.store = store;
        this.ring = ring;
    }

    /** Returns false if the state has not expired. Otherwise the task follows its write, also if that has failed. */
    boolean expires(final byte[] key, final ReplicaReply state, final Runnable then) {
        final byte[] start = new byte[Math.min(state.valueLength(), 1 + Long.BYTES)];
        state.bytes().get(state.valueOffset(), start);
        final long expiresAtMs = AtomicStates.expiresAtMs(start);
        // The own clock must agree, since all clocks may have been set back after the others were last read.
        if (expiresAtMs > store.wallMs()) {
            return false;
        }
        final byte[] name = AtomicNames.stateOf(key);
        final RingSnapshot members = snapshot();
        if (expiresAtMs
                > Expiry.majorityTimeMs(
                        name, members, member -> clockOf(members.node(member).name()))) {
            return false;
        }
        store.put(Expiry.tombstoneOf(name, state.timestamp(), state.writerId()), Reserve.PART, new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                then.run();
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                then.run();
            }
        });
        return true;
    }

    private synchronized RingSnapshot snapshot() {
        final RingState state = ring.get();
        if (placed == null || placed.epoch() != state.epoch()) {
            placed = RingSnapshot.of(state, store.config().placement());
        }
        return placed;
    }

    private long clockOf(final String member) {
        return member.equals(store.config().selfName())
                ? store.wallMs()
                : store.clocks().earliestMs(member);
    }
}
