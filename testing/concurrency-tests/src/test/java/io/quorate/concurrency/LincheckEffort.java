package io.quorate.concurrency;

/** How much Lincheck tries: little enough for every CI run, or minutes with {@code -Dquorate.lincheck.long=true}. */
public final class LincheckEffort {

    private static final boolean IS_LONG = Boolean.getBoolean("quorate.lincheck.long");

    public static final int MODEL_SCENARIOS = IS_LONG ? 40 : 5;
    public static final int INTERLEAVINGS = IS_LONG ? 1_000 : 100;
    public static final int STRESS_SCENARIOS = IS_LONG ? 20 : 3;
    public static final int STRESS_RUNS = IS_LONG ? 300 : 100;

    private LincheckEffort() {}
}
