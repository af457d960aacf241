package io.quorate.quorum.internal.atomic;

/**
 * Takes a thread out of a step of a {@link KeyMachine}, because user code cannot run there, or has taken too long. The
 * driver repeats the step later. It comes only from {@link Change#editOf} and {@link KeyEffects#begin}, so a machine must
 * be consistent when it calls these, and must not catch it.
 */
public class StepAborted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StepAborted() {
        super(null, null, false, false);
    }
}
