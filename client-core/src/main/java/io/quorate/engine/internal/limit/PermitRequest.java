package io.quorate.engine.internal.limit;

import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.transport.AtomicStates;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * One change of a window's counter. It takes its call's permits and perhaps a block, or nothing if too little is left.
 *
 * @param limit the limiter's settings
 * @param permits what its call needs
 * @param window the one that its client knows. {@code credit} and {@code used} are of that
 * @param credit what the call has got from the rest of a block; less than its permits
 * @param used the client's recent use, which sizes a block in that window; 0 for no block
 * @param usedIfLater the same for any later window
 * @param expected see {@link SustainedUse#expected}
 * @param askedNs when it was made
 * @param askedMs the same by the wall clock
 */
public record PermitRequest(
        WindowLimit limit,
        long permits,
        long window,
        long credit,
        long used,
        long usedIfLater,
        long expected,
        long askedNs,
        long askedMs)
        implements Change {

    @Override
    public Kind kind() {
        return Kind.CREATING;
    }

    @Override
    public @Nullable Edit editOf(final @Nullable Entry present) {
        final long before = countOf(present);
        final long needed = permits - creditIn(present);
        final boolean hasTtl = present != null && present.expiresAtMs() != AtomicStates.NEVER;
        long after = before;
        if (needed <= limit.permits() - before) {
            after += needed + limit.blockSize(isKnown(present) ? used : usedIfLater, expected, before + needed);
        } else if (hasTtl) {
            return null;
        }
        return new Edit(
                Long.toString(after).getBytes(StandardCharsets.US_ASCII), hasTtl ? Edit.AS_BEFORE : limit.windowMs());
    }

    long creditIn(final @Nullable Entry counter) {
        return isKnown(counter) ? credit : 0;
    }

    private boolean isKnown(final @Nullable Entry counter) {
        return counter != null && counter.expiresAtMs() == window;
    }

    static long countOf(final @Nullable Entry counter) {
        return counter == null ? 0 : Math.max(0, Changes.numberOf(counter.value()));
    }
}
