package io.quorate.node.internal.peer;

/** Fails a salvage's call, which is then repeated. A refusal would not do: a salvage takes that for an empty page. */
public final class SalvageDeferredException extends IllegalStateException {
    private static final long serialVersionUID = 1L;
    private static final String TEXT = "it first looks for keys that have been deleted";

    SalvageDeferredException() {
        super(TEXT);
    }

    /** Whether a call has failed by this. A network carries only the text. */
    public static boolean isCauseOf(final String problem) {
        return problem.contains(TEXT);
    }
}
