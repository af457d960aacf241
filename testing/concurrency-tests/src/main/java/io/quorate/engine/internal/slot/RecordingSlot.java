package io.quorate.engine.internal.slot;

import io.quorate.quorum.internal.Decision;
import io.quorate.thread.internal.Ownership;
import java.util.ArrayList;
import java.util.List;

/** Notes its events, and whether they came on the owner. */
final class RecordingSlot extends IdleSlot {
    final List<String> events = new ArrayList<>();
    private final Ownership ownership;

    RecordingSlot(final int index, final Ownership ownership) {
        super(index);
        this.ownership = ownership;
    }

    @Override
    protected void onStart(final Shard shard, final int verdict) {
        events.add(ownership.isMine() ? "start" : "unowned");
        if (verdict != Decision.NONE) {
            onAbandon(verdict);
            // It has sent nothing, so it ends at once, as a real operation does.
            free();
        }
    }

    @Override
    protected void onAbandon(final int decision) {
        events.add(ownership.isMine() ? "cancel" : "unowned");
    }
}
