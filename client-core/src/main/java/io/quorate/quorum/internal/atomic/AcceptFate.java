package io.quorate.quorum.internal.atomic;

/**
 * Whether any replica has stored an accept that has lost. Replies after the phase's decision may settle that.
 *
 * <p><b>Why it is safe.</b> Gets and repair copy only what a replica has stored, so the first copy must come from the accept itself. There is
 * none if every replica has received the accept exactly once, and has kept a higher state instead. A majority is not enough: a copy from the last
 * replica may have been chosen, and then overwritten, before the accept reached the others. The answer to a duplicate proves nothing either.
 *
 * <p><b>Threads.</b> The phase's shard writes it, and its proposer reads it.
 */
public final class AcceptFate {

    /** What the replies say. */
    public enum Standing {
        OPEN,
        NEVER_STORED,
        MAYBE_STORED
    }

    private volatile Standing standing = Standing.OPEN;

    Standing standing() {
        return standing;
    }

    public void update(final Standing now) {
        standing = now;
    }
}
