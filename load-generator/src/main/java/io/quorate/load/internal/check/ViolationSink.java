package io.quorate.load.internal.check;

/**
 * Receives violations as they are found.
 *
 * <p><b>Threads.</b> Called by one thread at a time, which may be any thread that completes operations.
 */
@FunctionalInterface
public interface ViolationSink {

    /** Ignores all violations. */
    ViolationSink NONE = violation -> {};

    /**
     * Receives a violation.
     *
     * @param violation with its evidence
     */
    void accept(Violation violation);
}
