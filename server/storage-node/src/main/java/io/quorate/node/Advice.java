package io.quorate.node;

import io.quorate.ring.RingState;

/** What a node tells its operator when it cannot get a vote without help. Following any of it destroys no record. */
final class Advice {

    private static final String EMPTY_FOLDER =
            "if it is the wrong folder, start this node on its own one, or on an empty one";

    private Advice() {}

    static String otherHistoryInSource(final ClusterHistory own, final ClusterHistory recorded, final String location) {
        return "its data folder " + belongsTo(own) + ", but " + location + " records history " + recorded.id()
                + ". The folder is left as it is: " + EMPTY_FOLDER + ". If this folder is the real one, stop all nodes,"
                + " delete " + location + ", and start all nodes on their real folders";
    }

    static String otherHistoryAtPeer(final ClusterHistory own, final PeerAnswer stranger) {
        return "its data folder " + belongsTo(own) + ", but " + stranger.member() + " votes in another one. The folder"
                + " is left as it is: " + EMPTY_FOLDER + ". If the others were started on empty folders by mistake,"
                + " stop all nodes, and start all on their real folders. To bring a backup into this cluster, use"
                + " 'quorate cluster restore'";
    }

    private static String belongsTo(final ClusterHistory own) {
        return own.isSettled() ? "belongs to history " + own.id() : "belongs to an older cluster";
    }

    static String laterRing(final long epoch, final PeerAnswer other) {
        return other.member() + " serves epoch " + other.ringEpoch() + ", this node only " + epoch + ". If the ring's"
                + " source has gone back in time, delete its ring, and create it again with 'quorate cluster init',"
                + " today's members and an --epoch above " + other.ringEpoch() + ". With --peers, give this node the"
                + " same --epoch as the others";
    }

    static String otherPlacement(final RingState served, final RingState next) {
        return "epoch " + next.epoch() + " places keys otherwise than epoch " + served.epoch() + ", and no change of"
                + " members has moved them. Delete the ring, and create it again with 'quorate cluster init', an --epoch"
                + " above " + next.epoch() + ", the same settings as before, and these members: "
                + RingSuccession.describe(served);
    }

    static String tooFewSources(final boolean mayLackSingleCopies) {
        return (mayLackSingleCopies
                        ? "its store may have held the only copy of a write"
                        : "too few members have their data")
                + ". If a data folder is only missing, for example because a volume is not mounted, start that node on"
                + " it. If it is gone for good, restart the waiting nodes with --accept-loss, which keeps every record that is"
                + " left, also in backups that serve as data folders. Or write backups into a new cluster with"
                + " 'quorate cluster restore'";
    }

    static String damagedSource(final String damage) {
        return damage
                + ", and too few others have them. Restart this node with --accept-loss, on its old data folder if that"
                + " still exists: it then keeps every record that can be read";
    }

    static String lostOrDeleted(final long count) {
        return "its data folder has " + count + " old records that no other member has. They were deleted since, or"
                + " the cluster has lost them. To keep them, restart this node with --accept-loss. To"
                + " drop them, start it on an empty folder";
    }
}
