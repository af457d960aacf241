package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.slot.Shard;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.quorum.internal.Agreement;
import io.quorate.quorum.internal.Decision;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplyFields;
import org.jspecify.annotations.Nullable;

/**
 * Turns a key of a chunk into an ordinary operation. That begins as if it had sent the chunk's requests itself, and gets
 * a replay of the ends that have arrived. So nothing is sent twice, a write keeps its version, and retries, errors and
 * read repair are those of a single call.
 *
 * <p><b>Threads.</b> Thread-safe; each call on the shard of its chunk. <b>Allocation.</b> None in steady state.
 */
public final class HandOver {

    private final Protocol protocol;
    private final SlotPool<OperationSlot> slots;
    private final OperationSetup setup;
    private final ReadPlanner reads;

    public HandOver(
            final Protocol protocol,
            final SlotPool<OperationSlot> slots,
            final OperationSetup setup,
            final ReadPlanner reads) {
        this.protocol = protocol;
        this.slots = slots;
        this.setup = setup;
        this.reads = reads;
    }

    /**
     * Fills a slot for a key. Throws if there is no slot or no memory.
     *
     * @param place of the sends that it continues, if there are any: the key's own, or those of its {@link ChunkVersions}
     * @param successor null if the key is decided, and only its late replies matter
     */
    OperationSlot prepare(
            final ChunkKeys keys, final ChunkSends sends, final int place, final Chunk.@Nullable Successor successor) {
        final int key = ChunkVersions.keyAt(place);
        final OperationSlot slot = slots.acquire();
        if (slot == null) {
            throw Admission.noSlot(slots.capacity());
        }
        try {
            if (successor == null) {
                slot.answerTo(null, this);
            } else {
                slot.answerTo(successor.handler(), successor.attachment());
            }
            fill(slot, keys, sends, place);
            slot.describeUntraced(keys.operation(), successor == null ? 0 : keys.bytesOf(key));
            slot.open(
                    keys.areGets() ? protocol.get() : keys.lacksVersion(key) ? protocol.readingPut() : protocol.put(),
                    keys.calledNs(),
                    !keys.areGets() && isSent(sends, key));
            return slot;
        } catch (final Throwable fault) {
            slot.giveUp();
            throw fault;
        }
    }

    /** A key is handed over before its last send has ended, so one without open sends has had none. */
    static boolean isSent(final ChunkSends sends, final int key) {
        return sends.open(key) != 0;
    }

    private void fill(final OperationSlot slot, final ChunkKeys keys, final ChunkSends sends, final int place) {
        final int key = ChunkVersions.keyAt(place);
        final Topology topology = keys.topology();
        final int ringSlot = keys.ringSlot(key);
        final int replicaCount = keys.ring().replicaCount(ringSlot);
        final boolean areHealthy = topology.areHealthy(ringSlot);
        keys.prepare(setup, slot.state(), slot.request(), replicaCount, !keys.lacksVersion(key));
        keys.copyTo(key, slot.request(), slot.state());
        setup.identify(slot.request(), keys.ring().epoch());
        if (isSent(sends, place)) {
            slot.request().requestId(sends.requestId(place));
            slot.replicas(topology, ringSlot, areHealthy, sends.rosters());
            if (keys.isPlanned(key)) {
                reads.planAsSent(slot.state(), replicaCount, keys.valueReplica(key), sends.sentNs());
            }
        } else {
            slot.replicas(topology, ringSlot, areHealthy, null);
            if (keys.areGets()) {
                slot.reads().plan(topology, ringSlot, areHealthy, keys.hash(key), keys.calledNs(), null);
            }
        }
    }

    /** Replays a sent key to its slot. Replies come before failures, so that a decided key is decided the same way. */
    static void replay(
            final OperationSlot slot,
            final Shard shard,
            final ChunkKeys keys,
            final ChunkSends sends,
            final Agreement agreement,
            final Permit ofChunk,
            final int key) {
        slot.replayStart(shard, keys.hash(key), sends.sentNs(), ofChunk);
        replayEnds(slot, keys, sends, key, agreement.voters(key), agreement.replyOf(key));
    }

    /** The same for a write that is still reading its key's version. */
    static void replayReads(
            final OperationSlot slot,
            final Shard shard,
            final ChunkKeys keys,
            final ChunkSends sends,
            final ChunkVersions versions,
            final Permit ofChunk,
            final int key) {
        slot.replayStart(shard, keys.hash(key), versions.sentNs(), ofChunk);
        replayEnds(slot, keys, sends, ChunkVersions.FIRST_PLACE + key, versions.voters(key), versions.replyOf(key));
    }

    private static void replayEnds(
            final OperationSlot slot,
            final ChunkKeys keys,
            final ChunkSends sends,
            final int place,
            final int voters,
            final ReplyFields reply) {
        final int key = ChunkVersions.keyAt(place);
        for (int rest = sends.notApplied(place); rest != 0; rest &= rest - 1) {
            slot.state().surelyNotApplied(Integer.numberOfTrailingZeros(rest), 0);
        }
        for (int rest = voters; rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            final ChunkSends.Peer peer = sends.peer(keys.nodeIndex(key, replica));
            reply.setNode(peer.storeHigh, peer.storeLow, keys.ring().epoch());
            slot.replayReply(replica, reply);
        }
        final int all = (1 << slot.replicaCount()) - 1;
        for (int rest = all & ~voters & ~sends.open(place); rest != 0; rest &= rest - 1) {
            final int replica = Integer.numberOfTrailingZeros(rest);
            final ChunkSends.Peer peer = sends.peer(keys.nodeIndex(key, replica));
            if (slot.state().decision() == Decision.NONE) {
                slot.replayFailure(replica, peer.fate, peer.code, peer.detail);
            } else {
                // The chunk does not record how the sends of a decided key end.
                slot.replayFailure(replica, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_UNKNOWN, null);
            }
        }
        slot.afterEvent();
    }
}
