package io.quorate.node.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Builds the two rings of a change of members. The first is a joint ring with the old and the new members, in which
 * every operation needs its quorums among both. Once the data has moved, the second has the new members alone.
 *
 * <p>The driver of a change publishes the first ring, polls {@link #waitsFor}, and publishes the second when nothing is
 * left to wait for. Nothing else has to be remembered, so a driver can stop at any time, and another one can take over.
 *
 * <p><b>Threads.</b> Thread-safe; pure functions.
 */
public final class MemberChange {

    private MemberChange() {}

    /**
     * Begins a change.
     *
     * @param ring the ring in force, without a change under way
     * @param members the members after the change
     * @param nowMs wall clock, in milliseconds since 1970
     * @return the ring to publish
     * @throws IllegalArgumentException if too few members would be left, or if more change at once than {@link #step}
     *     allows
     */
    public static RingState begin(final RingState ring, final List<NodeDescriptor> members, final long nowMs) {
        checkChanging(ring, false);
        final int replicas = replicasOf(ring);
        final int majority = replicas / 2 + 1;
        if (members.size() < Math.min(majority, ring.nodes().size())) {
            throw new IllegalArgumentException("too few members would be left, " + members.size() + ": with " + replicas
                    + " replicas of each key it takes " + majority + " to read and write");
        }
        if (!step(ring, members).equals(members)) {
            throw new IllegalArgumentException("more members are new than " + maxNewMembers(replicas)
                    + ": their keys could not be read until the data has moved; add them one after the other");
        }
        final int changed = Math.max(countNew(ring.nodes(), members), countNew(members, ring.nodes()));
        if (replicas + Math.min(replicas, changed) > RingConfig.MAX_REPLICATION_FACTOR) {
            throw new IllegalArgumentException(changed + " members change at once: with " + replicas
                    + " replicas of each key it can be " + (RingConfig.MAX_REPLICATION_FACTOR - replicas)
                    + " at a time");
        }
        return successor(ring, members, ring.nodes(), nowMs);
    }

    /**
     * The first step towards other members. New members cannot answer gets until they have their data, so only a
     * minority of a key's replicas may be new at a time.
     *
     * @param ring the ring before it, without a change under way
     * @param members the members that are wanted in the end
     * @return the members after this step: all of {@code members}, but without new ones that have to wait
     */
    public static List<NodeDescriptor> step(final RingState ring, final List<NodeDescriptor> members) {
        int left = maxNewMembers(replicasOf(ring));
        final List<NodeDescriptor> step = new ArrayList<>();
        for (final NodeDescriptor node : members) {
            final boolean isNew =
                    ring.nodes().stream().noneMatch(old -> old.name().equals(node.name()));
            if (!isNew || left-- > 0) {
                step.add(node);
            }
        }
        return step;
    }

    private static int maxNewMembers(final int replicas) {
        return Math.max(1, Math.min((replicas - 1) / 2, RingConfig.MAX_REPLICATION_FACTOR - replicas));
    }

    private static int replicasOf(final RingState ring) {
        return RingFingerprint.parse(String.valueOf(ring.fingerprintText())).replicationFactor();
    }

    /**
     * Ends a change, once the new members hold everything.
     *
     * @param ring the ring in force, with a change under way
     * @param nowMs wall clock, in milliseconds since 1970
     * @return the ring to publish
     */
    public static RingState finish(final RingState ring, final long nowMs) {
        checkChanging(ring, true);
        return successor(ring, ring.nodes(), List.of(), nowMs);
    }

    /**
     * Undoes a change. The old members hold everything that was written meanwhile, so nothing has to move.
     *
     * @param ring the ring in force, with a change under way
     * @param nowMs wall clock, in milliseconds since 1970
     * @return the ring to publish
     */
    public static RingState undo(final RingState ring, final long nowMs) {
        checkChanging(ring, true);
        return successor(ring, ring.former(), List.of(), nowMs);
    }

    /**
     * Finds out what a change waits for.
     *
     * @param ring the ring in force, with a change under way
     * @param served the ring that each member serves, by member name; without those that do not answer
     * @param leavingAreStopped whether members that leave need not answer, because their operator knows that they are
     *     stopped. They answer no request in the old ring, and learn the new one before they serve again
     * @return a line for each member that is waited for; empty once the change can be finished
     */
    public static List<String> waitsFor(
            final RingState ring, final Map<String, RingState> served, final boolean leavingAreStopped) {
        final TreeSet<String> staying = new TreeSet<>();
        ring.nodes().forEach(node -> staying.add(node.name()));
        final TreeSet<String> all = new TreeSet<>(staying);
        ring.former().forEach(node -> all.add(node.name()));
        final List<String> waiting = new ArrayList<>();
        for (final String name : all) {
            final boolean stays = staying.contains(name);
            final RingState answer = served.get(name);
            if (answer == null) {
                if (stays || !leavingAreStopped) {
                    waiting.add(name + " does not answer");
                }
            } else if (answer.epoch() < ring.epoch()) {
                waiting.add(name + " has not taken over epoch " + ring.epoch() + " yet");
            } else if (stays && answer.roster() != null) {
                final String obstacle =
                        obstacle(ring.epoch(), name, answer.roster(), staying, served, leavingAreStopped);
                if (obstacle != null) {
                    waiting.add(name + ' ' + obstacle);
                }
            }
        }
        return waiting;
    }

    private static @Nullable String obstacle(
            final long epoch,
            final String name,
            final Roster roster,
            final Set<String> staying,
            final Map<String, RingState> served,
            final boolean leavingAreStopped) {
        // A complete store still reads the remaining replicas, for writes with a small W.
        final boolean readsTheRest = !leavingAreStopped && !roster.progress().isEmpty();
        if (roster.standing() != Standing.VOTES || roster.completeEpoch() < epoch || readsTheRest) {
            return roster.progress().isEmpty() ? "has not begun to get its keys" : roster.progress();
        }
        final StoreRecord own = storeOf(name, roster);
        for (final String other : staying) {
            final RingState answer = served.get(other);
            final Roster theirs = answer == null || other.equals(name) ? null : answer.roster();
            final StoreRecord known = theirs == null ? own : storeOf(name, theirs);
            // Members that leave take their knowledge of this store with them. Those that stay need it to recognise an
            // old copy of the store.
            if (own != null && (known == null || !known.isSameStore(own))) {
                return "is not known to " + other + " yet";
            }
        }
        return null;
    }

    private static @Nullable StoreRecord storeOf(final String member, final Roster roster) {
        for (final StoreRecord store : roster.stores()) {
            if (store.member().equals(member)) {
                return store;
            }
        }
        return null;
    }

    /**
     * Describes a change for operators.
     *
     * @param before the members before it
     * @param after the members after it
     * @return for example {@code adds d:1, removes a:1}
     */
    public static String describe(final List<NodeDescriptor> before, final List<NodeDescriptor> after) {
        final Map<String, NodeDescriptor> left = new LinkedHashMap<>();
        before.forEach(node -> left.put(node.name(), node));
        final List<String> parts = new ArrayList<>();
        for (final NodeDescriptor node : after) {
            final NodeDescriptor old = left.remove(node.name());
            if (old == null) {
                parts.add("adds " + node.name());
            } else if (old.weight() != node.weight()) {
                parts.add("changes the weight of " + node.name() + " from " + old.weight() + " to " + node.weight());
            } else if (!old.zone().equals(node.zone())) {
                parts.add(
                        "moves " + node.name() + " to " + (node.zone().isEmpty() ? "no zone" : "zone " + node.zone()));
            } else if (!old.equals(node)) {
                parts.add("changes the address of " + node.name());
            }
        }
        left.keySet().forEach(name -> parts.add("removes " + name));
        return parts.isEmpty() ? "changes nothing" : String.join(", ", parts);
    }

    /** The most replicas that one key can gain by the change. */
    private static int countNew(final List<NodeDescriptor> before, final List<NodeDescriptor> after) {
        int count = 0;
        for (final NodeDescriptor node : after) {
            final Optional<NodeDescriptor> old = before.stream()
                    .filter(other -> other.name().equals(node.name()))
                    .findFirst();
            if (old.isEmpty() || !old.get().ownsLike(node)) {
                // A member that changes its zone can change two replicas of a key: one in each zone.
                count += old.isPresent() && !old.get().zone().equals(node.zone()) ? 2 : 1;
            }
        }
        return count;
    }

    private static void checkChanging(final RingState ring, final boolean wanted) {
        if (ring.former().isEmpty() == wanted) {
            throw new IllegalArgumentException("the ring of epoch " + ring.epoch()
                    + (wanted ? " has no change" : " has a change already") + " under way");
        }
    }

    private static RingState successor(
            final RingState ring,
            final List<NodeDescriptor> members,
            final List<NodeDescriptor> former,
            final long nowMs) {
        final RingFingerprint settings = RingFingerprint.parse(String.valueOf(ring.fingerprintText()));
        return new RingState(
                false,
                ring.epoch() + 1,
                null,
                members.stream().map(node -> new RingMember(node, true)).toList(),
                former,
                settings.withMembers(members, former).text(),
                nowMs,
                null);
    }
}
