package io.quorate.node;

import org.jspecify.annotations.Nullable;

/** What a node passes on to the sync that is attached to it. The sync is built on the node, which knows only this. */
interface PeerProtocol {
    PeerAnswer answer(PeerCall call);

    RepairState repair(@Nullable RepairScope scope);

    void close();
}
