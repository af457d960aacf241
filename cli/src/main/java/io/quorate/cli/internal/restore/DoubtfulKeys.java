package io.quorate.cli.internal.restore;

/** What to do with keys that may have been deleted since their backup. */
enum DoubtfulKeys {
    REFUSE,
    KEEP,
    DROP;

    static final String OPTION = "--doubtful-keys";

    boolean restores(final Merge.Fate fate) {
        return switch (fate) {
            case CERTAIN -> true;
            case CHANGING -> this != DROP;
            case DOUBTFUL, FORGOTTEN -> this == KEEP;
            case DELETED -> false;
        };
    }
}
