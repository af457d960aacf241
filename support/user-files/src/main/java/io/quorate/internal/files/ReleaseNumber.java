package io.quorate.internal.files;

/** The numbers by which nodes and commands report releases. From 6 on, release N is the version 0.N.0. */
public final class ReleaseNumber {

    /** Of this code: one more than the last release in {@code config/releases}. */
    public static final int CURRENT = 11;

    /** What a node or client reports that does not tell its release. */
    public static final int UNKNOWN = 0;

    /** The oldest release whose nodes and clients may be in one cluster with those of this code. Each of them tells its release. */
    private static final int OLDEST_PEER = 10;

    private ReleaseNumber() {}

    /**
     * {@return whether nodes of this code refuse a member or client}
     *
     * @param release what it reports
     */
    public static boolean isTooOld(final int release) {
        return release < OLDEST_PEER;
    }

    /**
     * {@return what to say of a node or client that is too old, after its name}
     *
     * @param release what it reports
     */
    public static String upgradeAdvice(final int release) {
        return "runs " + (release == UNKNOWN ? "a release before 0." + OLDEST_PEER + ".0" : "release " + release)
                + ": upgrade it to 0." + OLDEST_PEER + ".0 first";
    }
}
