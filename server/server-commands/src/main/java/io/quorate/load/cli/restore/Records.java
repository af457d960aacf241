package io.quorate.load.cli.restore;

import io.quorate.node.PeerEntry;
import io.quorate.node.StoreReader.DamageListener;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The values and tombstones of one store, in the {@link Order} of its cluster. */
interface Records {

    /** Goes to a position, or to somewhere before it. Empty is the first one. */
    void seek(byte[] position, DamageListener listener);

    /** Null at the end. */
    @Nullable
    PeerEntry next() throws IOException;
}
