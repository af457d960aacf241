package io.quorate.node.internal;

import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.message.CompactionState;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import org.jspecify.annotations.Nullable;

/** What a node passes on to the sync that is attached to it. The sync is built on the node, which knows only this. */
public interface PeerProtocol {
    PeerAnswer answer(PeerCall call);

    RepairState repair(@Nullable RepairScope scope);

    CompactionState compact(long beginId, long ringEpoch);

    boolean awaitsInit();

    void initCluster();

    StoreHistory history();

    void close();
}
