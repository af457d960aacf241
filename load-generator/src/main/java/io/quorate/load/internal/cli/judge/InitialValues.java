package io.quorate.load.internal.cli.judge;

/** The origin of the values that keys have before a run. */
public enum InitialValues {
    /** The run writes them before the load. */
    WRITTEN,
    /** {@code quorate load} wrote them, and nobody has changed them since. */
    LOADED,
    /** Unknown. */
    UNKNOWN
}
