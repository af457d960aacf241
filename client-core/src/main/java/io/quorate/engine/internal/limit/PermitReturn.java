package io.quorate.engine.internal.limit;

import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Entry;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Gives the rest of a block back to its window. It is not repeatable: in doubt the permits are lost, since a second return would admit too much.
 *
 * @param counter the window's atomic key
 * @param window the expiry of the window that has counted the permits. A later one has another, also after a reset
 * @param permits more than 0
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PermitReturn(byte[] counter, long window, long permits) implements Change {

    @Override
    public @Nullable Edit editOf(final @Nullable Entry present) {
        if (present == null || present.expiresAtMs() != window) {
            return null;
        }
        final long rest = PermitRequest.countOf(present) - permits;
        // A count below the block was set by hand, and does not include the block.
        return rest < 0 ? null : new Edit(Long.toString(rest).getBytes(StandardCharsets.US_ASCII), Edit.AS_BEFORE);
    }
}
