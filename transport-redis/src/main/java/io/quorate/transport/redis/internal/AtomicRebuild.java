package io.quorate.transport.redis.internal;

import io.quorate.ring.RingState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a rebuild does for atomic keys. A member gets its vote on them only if it was filled from stores that have one,
 * and from at least half of the replicas: then it has every promise and state that a majority has acknowledged.
 *
 * @param behind the voters that lack this vote, and so need the records of atomic keys
 * @param granted the members that get it
 * @param denied those for which too few others have it
 * @param vote what they get
 */
record AtomicRebuild(List<Server> behind, List<Server> granted, List<Server> denied, AtomicVote vote) {

    /**
     * Decides before any store is changed.
     *
     * @param ring the ring that the rebuild leads to
     * @param voters the members that have their data
     * @param lost the members to fill
     * @param retired the servers that are being replaced
     * @param handingOver those of them that give their successors all that they have acknowledged
     * @param acceptLoss whether the operator does without the guarantee
     */
    static AtomicRebuild plan(
            final RingState ring,
            final List<Server> voters,
            final List<Server> lost,
            final List<Server> retired,
            final List<Server> handingOver,
            final boolean acceptLoss) {
        final List<Server> all =
                Stream.of(voters, lost, retired).flatMap(List::stream).toList();
        if (!AtomicVote.isInUse(all)) {
            return new AtomicRebuild(List.of(), List.of(), List.of(), AtomicVote.OFF);
        }
        final List<Server> behind = voters.stream()
                .filter(voter -> !voter.atomicVote().isComplete())
                .toList();
        final int replicas = Placement.replicaCount(ring);
        final int missing = ring.members().size() - voters.size() + behind.size();
        final boolean areEnough = acceptLoss || replicas - missing >= AtomicVote.sourcesNeeded(replicas);
        final List<String> handedOver = handingOver.stream()
                .filter(old -> old.atomicVote().isComplete())
                .map(old -> old.node().name())
                .toList();
        final List<Server> granted = new ArrayList<>();
        final List<Server> denied = new ArrayList<>();
        Stream.concat(behind.stream(), lost.stream())
                .forEach(server ->
                        (areEnough || handedOver.contains(server.node().name()) ? granted : denied).add(server));
        // A change of members that has ended early must be finished first.
        final boolean isMoving =
                !acceptLoss && all.stream().anyMatch(server -> server.atomicVote() == AtomicVote.MOVING);
        return new AtomicRebuild(behind, granted, denied, isMoving ? AtomicVote.MOVING : AtomicVote.VOTING);
    }

    /** Comes after all records were copied. */
    void giveVotes(final Consumer<String> progress) throws IOException, InterruptedException {
        for (final Server server : granted) {
            server.setAtomicVote(vote);
            if (behind.contains(server)) {
                progress.accept(server.address() + ": has its vote on atomic keys again");
            }
        }
        if (!denied.isEmpty()) {
            progress.accept(denial());
        }
    }

    /** Why some members stay without this vote, and the fix. */
    String denial() {
        return String.join(", ", denied.stream().map(Server::address).toList())
                + ": no vote on atomic keys, since fewer than half of the replicas of some keys have one. Rebuild"
                + " again when the others are back, or add --accept-loss: it keeps every record that is left, but"
                + " changes may be lost and fencing tokens may go back";
    }
}
