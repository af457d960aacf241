package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import java.nio.ByteBuffer;
import java.util.List;

/** Takes the read repairs that gets call for. */
interface Repairs {

    /** One value to write and the nodes that lack it, as bits of the preference list. Owns its arrays; never compared. */
    @SuppressWarnings("ArrayRecordComponent")
    record Repair(
            ByteBuffer identity,
            byte[] key,
            byte[] value,
            boolean tombstone,
            long timestamp,
            long writerId,
            Topology readBy,
            int replicas,
            List<Node> nodes) {}

    /** Queues a repair, or drops it. */
    void submit(Repair repair);

    /** Records the end of a key's repair, so that another one may be queued. */
    void ended(Repair repair);
}
