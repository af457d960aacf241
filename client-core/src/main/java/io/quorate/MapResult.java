package io.quorate;

import java.util.Optional;

/**
 * An {@link AtomicResult} of a typed map.
 *
 * @param <V> the values
 * @param applied false if the condition has failed, or if there was nothing to change
 * @param entry what the key holds after the operation: the new value, or the one that made the condition fail
 * @param previous what it held before
 * @since 0.10.0
 */
public record MapResult<V>(boolean applied, Optional<MapEntry<V>> entry, Optional<MapEntry<V>> previous) {}
