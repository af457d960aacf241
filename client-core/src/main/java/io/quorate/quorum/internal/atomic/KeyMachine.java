package io.quorate.quorum.internal.atomic;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A state machine that runs operations on one atomic key, one {@link Phase} at a time. It has no threads, clocks or
 * network.
 *
 * <p>The driver delivers events one by one. After one or several of them it calls {@link #proceed}, so operations that
 * arrive together share a round.
 */
public interface KeyMachine {

    /** Takes an operation. A {@link Reader} takes one, when it is new or cleared. */
    void add(Proposal proposal);

    /** Handles the end of the latest phase. */
    void onResult(PhaseResult result, KeyEffects out);

    /** Does what is due: begins the next phase, and fails operations whose time is up. */
    void proceed(KeyEffects out);

    /** Drops an operation, which the driver ends itself. */
    void drop(Proposal proposal);

    /** The operations that have not ended. */
    List<Proposal> waiting();

    /** The operation that has waited longest, which leads to the others; null if it is idle. */
    @Nullable
    Proposal oldest();

    /** Whether no operation waits. A phase that is under way no longer matters then. */
    boolean isIdle();

    /** Makes an idle machine as new, for another key. */
    void clear();
}
