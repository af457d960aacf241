package io.quorate.server.grpc.internal.direct;

import io.quorate.serving.internal.limits.ConnectionCounts;
import io.quorate.transport.internal.packet.Packets;

/**
 * Learns whether a direct connection is optional, and tells its client whether there is room for more of those.
 *
 * <p><b>Threads.</b> The connection's event loop.
 */
final class ConnectionRole {

    private final ConnectionCounts counts;
    private final ConnectionCounts.Place place;
    private final ConnectionCounts.Eviction eviction;
    private boolean asksForRoom;
    private boolean isRoomTold;

    ConnectionRole(
            final ConnectionCounts counts,
            final ConnectionCounts.Place place,
            final ConnectionCounts.Eviction eviction) {
        this.counts = counts;
        this.place = place;
        this.eviction = eviction;
    }

    /** Takes the client's word. Returns false if the connection is optional and there is no room for it. */
    boolean onTold(final boolean isOptional) {
        asksForRoom = true;
        if (!isOptional) {
            counts.markNeeded(place);
            return true;
        }
        counts.markOptional(place, eviction);
        return counts.hasRoom(place, 0);
    }

    /** Adds a packet if the room has changed; returns whether it has. */
    boolean tellRoom(final PacketOutput out) {
        if (!asksForRoom || counts.hasRoom(place, 1) == isRoomTold) {
            return false;
        }
        isRoomTold = !isRoomTold;
        out.begin(Packets.ROOM, Packets.FLAG_BYTES).writeIntLE(isRoomTold ? 1 : 0);
        return true;
    }
}
