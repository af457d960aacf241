package io.quorate.node.internal.history;

import io.quorate.node.StoreFacts;
import java.util.Objects;
import java.util.regex.Pattern;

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

    /** What the fact holds in the place of an empty label. */
    private static final String NO_LABEL = "true";

    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9-]{1,100}");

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

    /** Empty if there is none. */
    public String label() {
        final String stored = facts.recall(FACT);
        return stored == null || stored.equals(NO_LABEL) ? "" : stored;
    }

    /** Waits for the disk. A label of another form counts as none. */
    public synchronized void set(final boolean value, final String label) {
        final String fact = !value ? null : LABEL.matcher(label).matches() ? label : NO_LABEL;
        if (!Objects.equals(fact, facts.recall(FACT))) {
            facts.remember(FACT, fact);
            isSet = value;
        }
    }
}
