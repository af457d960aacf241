package io.quorate.quorum.internal.atomic;

import org.jspecify.annotations.Nullable;

/**
 * What became of an operation. It counts only once the state that it was computed for is chosen.
 *
 * @param isApplied whether the operation has changed the key
 * @param before the value that it found
 * @param after the value that it left
 * @param found the state that its round or read began with
 * @param fault what its {@link Change} has thrown; it has changed nothing then
 */
public record Verdict(
        boolean isApplied,
        @Nullable Entry before,
        @Nullable Entry after,
        Found found,
        @Nullable Throwable fault) {
    public Lineage lineage() {
        return found.state().lineage();
    }
}
