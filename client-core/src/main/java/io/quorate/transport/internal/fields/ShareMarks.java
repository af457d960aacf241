package io.quorate.transport.internal.fields;

import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Records in a state under which {@link SpaceShare} it was written, so that a replica which copies it later can respect that share too.
 *
 * <p>Clients refuse a state with an unknown flag or format. So the mark is one that every release reads as before: the lineage repeats its latest
 * attempt, once for a cache and twice for a rate limiter. A lineage is a set, so a repetition says nothing new, and no client makes one. The next
 * change of the key appends another attempt, which ends the mark.
 *
 * <p>Only values that expire are marked, since replicas may differ in them for a while, but not for ever.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions. <b>Allocation.</b> Only what is returned.
 */
public final class ShareMarks {
    private static final int OF_CACHE = 1;
    private static final int OF_LIMITER = 2;

    private ShareMarks() {}

    /** Copies the state of an accept, and marks it if the request has a share. */
    public static byte[] copyOfState(final ReplicaRequest accept) {
        final SpaceShare share = SpaceShare.of(accept.flags());
        final int mark = share == SpaceShare.CACHE ? OF_CACHE : OF_LIMITER;
        return AtomicStates.copyWithRepetitions(
                accept.bytes(), accept.valueOffset(), accept.valueLength(), share == null ? 0 : mark);
    }

    /** Null for a state without a mark, and for bytes that are no state. */
    public static @Nullable SpaceShare shareOf(final ByteBuffer bytes, final int offset, final int length) {
        return switch (AtomicStates.repetitionCount(bytes, offset, length)) {
            case OF_CACHE -> SpaceShare.CACHE;
            case OF_LIMITER -> SpaceShare.LIMITER;
            default -> null;
        };
    }
}
