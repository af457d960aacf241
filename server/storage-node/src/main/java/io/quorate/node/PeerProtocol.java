package io.quorate.node;

import io.quorate.node.internal.history.StoreHistory;
import org.jspecify.annotations.Nullable;

/** What a node passes on to the sync that is attached to it. The sync is built on the node, which knows only this. */
interface PeerProtocol {
    PeerAnswer answer(PeerCall call);

    RepairState repair(@Nullable RepairScope scope);

    StoreHistory history();

    void close();
}
