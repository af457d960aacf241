package io.quorate.node.internal.cleanup;

import io.quorate.node.internal.message.PeerEntry;
import java.util.List;
import java.util.function.Consumer;

/** One stage of the {@link Cleanup}, which a {@link PassSchedule} runs. */
interface Stage {
    DueCursor cursor();

    /** Whether it is worth asking the members, by this node's clock. */
    boolean isDue();

    /** Whether one member's pass does the work of others too. */
    boolean isShared();

    /** Begins a pass of the cursor, or returns false. */
    boolean beginPass(Members members);

    /**
     * Cleans a batch of the cursor.
     *
     * @param then is told on any thread whether the pass may go on
     */
    void clean(List<PeerEntry> batch, Members members, Consumer<Boolean> then);

    /** Writes to the log what it has done since the last call, and returns whether there was anything. */
    boolean report();
}
