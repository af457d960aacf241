package io.quorate.node.internal.history;

import io.quorate.node.StoreFacts;

/**
 * Marks a store that a restore has begun to fill from nothing. Its node refuses clients, who would find keys absent. The mark is durable, since a
 * restart does not complete the restore.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RestoreMark {

    public static final String REFUSAL = "this cluster is being restored, and lacks keys until that is complete:"
            + " wait, or run 'quorate cluster restore' again if it has stopped";

    private static final String FACT = "restoring";

    private final StoreFacts facts;
    private volatile boolean isSet;

    public RestoreMark(final StoreFacts facts) {
        this.facts = facts;
        this.isSet = isIn(facts);
    }

    public static boolean isIn(final StoreFacts facts) {
        return facts.recall(FACT) != null;
    }

    public boolean isSet() {
        return isSet;
    }

    /** Waits for the disk. */
    public synchronized void set(final boolean value) {
        if (value != isSet) {
            facts.remember(FACT, value ? "true" : null);
            isSet = value;
        }
    }
}
