package io.quorate.load.cli.restore;

import io.quorate.node.PeerEntry;
import io.quorate.node.StoreReader.DamageListener;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The values and tombstones of one store, in the {@link Order} of its cluster. */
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
}
