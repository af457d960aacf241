package io.quorate;

/**
 * The result of a change of an atomic key. It is always accurate: a change that is reported as applied took effect
 * exactly once, and any other one never does.
 *
 * <p><b>Threads.</b> As {@link AtomicValue}.
 *
 * @param applied false if the condition has failed, or if there was nothing to change
 * @param value what the key holds after the operation: the new value, or the one that made the condition fail
 * @param previous what it held before
 */
public record AtomicResult(boolean applied, AtomicValue value, AtomicValue previous) {}
