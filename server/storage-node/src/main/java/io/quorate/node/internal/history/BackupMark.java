package io.quorate.node.internal.history;

import io.quorate.node.StoreFacts;

/** The fact that marks a store as a backup until a node begins to change it. It says whether the store was complete. */
public final class BackupMark {

    public static final String FACT = "backup";
    private static final String COMPLETE = "complete";
    private static final String INCOMPLETE = "incomplete";

    private BackupMark() {}

    /** The value of the fact for a new backup. */
    public static String of(final boolean isComplete) {
        return isComplete ? COMPLETE : INCOMPLETE;
    }

    /** Whether the store is a backup, even if a node has started on it and has not accepted a ring yet. */
    public static boolean isBackup(final StoreFacts facts) {
        return facts.recall(FACT) != null;
    }

    public static boolean isIncompleteBackup(final StoreFacts facts) {
        return INCOMPLETE.equals(facts.recall(FACT));
    }

    /** Call before the records change. Waits for the disk if the store was a backup. */
    public static void remove(final StoreFacts facts) {
        if (isBackup(facts)) {
            facts.remember(FACT, null);
        }
    }
}
