package io.quorate;

/**
 * What became of a change of an atomic key that was in doubt.
 *
 * <p><b>Threads.</b> Immutable.
 */
public enum AtomicFate {
    /** It took effect once. A set may have done so several times, and may yet do so once more. */
    APPLIED,
    /** It did not take effect, and never will. It is safe to repeat. */
    NOT_APPLIED,
    /**
     * The key no longer records whether the change took effect. It keeps that record for a minute, unless 128 other
     * writers change it or its value expires. A client counts as a new writer after each operation that ends in doubt.
     * If the change has not taken effect by now, it never will. A set is the exception: it still may.
     */
    UNKNOWN
}
