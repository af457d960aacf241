package io.quorate.engine.internal.scan;

import io.quorate.transport.ReplicaListener;
import org.jspecify.annotations.Nullable;

/** How a replica has answered the request for a page. */
public sealed interface PageAnswer {
    /**
     * A page.
     *
     * @param reach the last token that it covers
     * @param wallMs the replica's clock, or 0
     * @param storedKeys about how many keys with a value the replica has on the whole ring; 0 if it does not tell
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Page(byte[] records, long reach, long wallMs, long storedKeys) implements PageAnswer {}

    /** No page, with the fate and the code of {@link ReplicaListener}. */
    record Failed(int fate, int code, @Nullable String detail) implements PageAnswer {
        public static Failed unavailable(final @Nullable String detail) {
            return new Failed(ReplicaListener.NOT_SENT, ReplicaListener.CODE_DISCONNECTED, detail);
        }
    }
}
