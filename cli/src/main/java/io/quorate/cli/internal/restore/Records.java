package io.quorate.cli.internal.restore;

import io.quorate.node.internal.StoreReader.DamageListener;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The values and tombstones of one store, by token and then by key. */
interface Records {

    /** Seeks to a position, or to an earlier one. The empty position is the start. */
    void seek(byte[] position, DamageListener listener);

    /** Returns the next record, or null at the end. */
    @Nullable
    PeerEntry next() throws IOException;

    /**
     * Whether the last record, which has this token and the name of an atomic key's record, is a plain key. Releases
     * without atomic keys allowed such names, and placed them by all their bytes.
     */
    default boolean isPlain(final long token) {
        return false;
    }

    /** What a running node says of itself; null for a backup. */
    default RestoreCalls.@Nullable Description describe() throws IOException {
        return null;
    }
}
