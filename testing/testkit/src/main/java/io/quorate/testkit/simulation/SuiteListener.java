package io.quorate.testkit.simulation;

/**
 * Receives the progress of a {@link SimulationSuite}. Threads: any thread of the suite, one at a time; slow calls delay
 * the suite.
 */
public interface SuiteListener {

    /** Ignores all events. */
    SuiteListener NONE = new SuiteListener() {};

    /**
     * A seed was run.
     *
     * @param seeds how many seeds have run so far
     * @param failures how many of them failed
     */
    default void onSeed(final long seeds, final long failures) {}

    /**
     * A seed failed.
     *
     * @param failure the failure
     */
    default void onFailure(final SimulationFailure failure) {}
}
