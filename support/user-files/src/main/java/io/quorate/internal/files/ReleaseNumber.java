package io.quorate.internal.files;

/** The numbers by which nodes and commands report releases. From 6 on, release N is the version 0.N.0. */
public final class ReleaseNumber {

    /** Of this code: one more than the last release in {@code config/releases}. */
    public static final int CURRENT = 10;

    /** What a node reports that does not tell its release. */
    public static final int UNKNOWN = 0;

    /** The only release whose nodes tell their commit, but not their number. */
    private static final int FOURTH = 4;

    private static final String COMMIT_OF_FOURTH = "d53313d4c5fd7bffab580110115e1d34d7937319";

    private ReleaseNumber() {}

    /**
     * {@return the release that a node runs, or {@link #UNKNOWN}}
     *
     * @param number what it reports as its release
     * @param commit what it reports as its commit
     */
    public static int ofNode(final int number, final String commit) {
        return number == UNKNOWN && commit.equals(COMMIT_OF_FOURTH) ? FOURTH : Math.max(UNKNOWN, number);
    }
}
