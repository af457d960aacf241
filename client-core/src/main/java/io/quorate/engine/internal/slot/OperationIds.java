package io.quorate.engine.internal.slot;

/** The ids by which callers cancel their operations. */
public final class OperationIds {

    /** Returned for an operation that was decided before it had an id. */
    public static final long NONE = 0;

    private OperationIds() {}
}
