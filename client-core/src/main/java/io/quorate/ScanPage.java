package io.quorate;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some entries of a scan. A page may be empty although more follow, so go on until {@link #isLast()}.
 *
 * @param <E> the entries
 * @param entries in no order that means anything
 * @param cursor text for {@link ScanOptions#after}; null on the last page. It shows no key outside the prefix
 * @since 0.10.0
 */
public record ScanPage<E>(List<E> entries, @Nullable String cursor) {
    /** {@return whether the scan, or its part, is complete} */
    public boolean isLast() {
        return cursor == null;
    }
}
