package io.quorate.node.internal.upkeep;

import io.quorate.node.MemoryEngine;
import io.quorate.node.internal.cleanup.ExpiryWalk;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.CurrentRing;
import io.quorate.node.internal.store.FileRewriter;
import io.quorate.node.internal.store.LocalStore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part of {@code quorate cluster compact}. It ends the values that have expired, drops the keys that belong to other members, and then
 * has the engine rewrite its files. The operator has repaired all members before, so that this store has every earlier write and delete.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}, except {@link #state}.
 */
final class Compaction {
    static final String CHANGING = "the members are changing: repeat the command when that has ended";
    static final String NO_VOTE = "it has no vote: wait for 'quorate ring --wait-healthy'";

    private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

    private final LocalStore store;
    private final CurrentRing ring;
    private final Peers peers;
    private final KeyReclaim reclaim;
    private final BooleanSupplier hasRepairKeptOldValues;

    private volatile CompactionState state = CompactionState.NONE;

    Compaction(
            final LocalStore store,
            final CurrentRing ring,
            final Peers peers,
            final KeyReclaim reclaim,
            final BooleanSupplier hasRepairKeptOldValues) {
        this.store = store;
        this.ring = ring;
        this.peers = peers;
        this.reclaim = reclaim;
        this.hasRepairKeptOldValues = hasRepairKeptOldValues;
    }

    CompactionState state() {
        return state;
    }

    /** Takes the place of one that runs, whose command may be gone. Does nothing if the latest had this ID. */
    void begin(final long id, final long epoch, final boolean votes) {
        if (state.id() == id) {
            return;
        }
        reclaim.endSweepNow();
        state = new CompactionState(id, true, "");
        if (!votes) {
            end(NO_VOTE);
        } else if (ring.epoch() != epoch || ring.isBehind() || ring.isChanging()) {
            end(CHANGING);
        } else if (hasRepairKeptOldValues.getAsBoolean()) {
            end("it lacks the space to replace old entries of caches: give it more, or wait until they have expired");
        } else {
            ExpiryWalk.run(store, peers, ring.snapshot(), step(id, () -> dropForeignKeys(id)));
        }
    }

    private void dropForeignKeys(final long id) {
        if (ring.isBehind()) {
            end(CHANGING);
        } else {
            reclaim.sweepNow(step(id, () -> rewriteFiles(id)));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the step gets both ends
    private void rewriteFiles(final long id) {
        if (store.engine() instanceof final FileRewriter files) {
            final Consumer<@Nullable String> onEnd = step(id, () -> end(""));
            files.rewriteFiles()
                    .whenComplete((isDone, failure) -> peers.after(
                            0, () -> onEnd.accept(failure == null ? null : String.valueOf(failure.getMessage()))));
        } else {
            end(store.engine() instanceof MemoryEngine ? "" : "its storage engine cannot rewrite its files");
        }
    }

    /** Takes the problem of a step, or null. It ignores a compaction that was stopped. */
    private Consumer<@Nullable String> step(final long id, final Runnable next) {
        return problem -> {
            if (state.id() != id || !state.isRunning()) {
                return;
            }
            if (problem == null) {
                next.run();
            } else {
                end(problem);
            }
        };
    }

    void stop(final String problem) {
        if (state.isRunning()) {
            end(problem);
        }
    }

    private void end(final String problem) {
        reclaim.endSweepNow();
        state = new CompactionState(state.id(), false, problem);
        if (problem.isEmpty()) {
            LOG.info("{} is compacted", store.config().selfName());
        } else {
            LOG.warn("{} is not compacted: {}", store.config().selfName(), problem);
        }
    }
}
