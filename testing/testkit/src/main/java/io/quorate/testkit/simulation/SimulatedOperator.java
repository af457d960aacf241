package io.quorate.testkit.simulation;

import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.ring.RingState;
import io.quorate.testkit.internal.SeededRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An operator who makes one mistake at a time, and undoes it later. No mistake may cost an acknowledged write.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class SimulatedOperator {

    /** The mistakes. */
    enum Mistake {
        /** Some nodes, or all, start on empty folders. */
        EMPTY_FOLDERS,
        /** Nodes start on backups of any age. */
        OLD_BACKUPS,
        /** Nodes start on the folders of another cluster with the same members. */
        FOREIGN_FOLDERS,
        /** One node starts without its ring, on an empty folder or on its own. */
        NO_RING,
        /** The ring source is rolled back to a snapshot, and some nodes restart, perhaps on new disks. */
        STALE_SOURCE,
        /** The ring is created again with a higher epoch and other weights, and some nodes restart. */
        OTHER_PLACEMENT
    }

    /** The ring source at an earlier time. */
    private record Snapshot(RingState ring, HistoryRecord history) {}

    private static final double SHORTEST_DOWN_NS = 1e6;
    private static final double LONGEST_DOWN_NS = 300e6;
    private static final int ONE_OF_THREE = 3;

    /** As a real server's. It outlasts the pause between handshakes, so that two waiting members read each other. */
    private static final long SERVER_LOSS_WAIT_NS = 5_000_000_000L;

    private final SimulatedWorld world;
    private final List<SimulatedNode> nodes;
    private final SimulatedRing ring;
    private final SimulatedHistory history;
    private final List<String> keys;
    private final PlantedBug bug;
    private final List<ClientProcess> clients;
    private final Map<String, SimulatedStorage.Folder> backups = new TreeMap<>();
    private final List<String> restartedWhileAdded = new ArrayList<>();
    private final List<String> putBackWhileJoining = new ArrayList<>();
    private @Nullable Snapshot snapshot;

    SimulatedOperator(
            final SimulatedWorld world,
            final List<SimulatedNode> nodes,
            final SimulatedRing ring,
            final SimulatedHistory history,
            final List<String> keys,
            final PlantedBug bug,
            final List<ClientProcess> clients) {
        this.world = world;
        this.nodes = nodes;
        this.ring = ring;
        this.history = history;
        this.keys = keys;
        this.bug = bug;
        this.clients = clients;
    }

    /**
     * No mistakes while a client starts: a client that reaches only a stray node cannot know of the cluster. And none while
     * the only replicas of keys move: a wrong folder may then take their writes, so undoing that would lose them.
     */
    boolean mayBegin() {
        final boolean movesOnlyCopies = nodes.get(0).firstConfig().placement().replicationFactor() == 1
                && !ring.ring().former().isEmpty();
        return !movesOnlyCopies && clients.stream().allMatch(ClientProcess::hasStarted);
    }

    /** Backs up the voting members that have no backup yet, and occasionally all of them. */
    void backUp(final SeededRandom random) {
        final boolean renews = random.below(ONE_OF_THREE * ONE_OF_THREE) == 0;
        for (final SimulatedNode node : members()) {
            if (node.votes() && (renews || !backups.containsKey(node.name()))) {
                backups.put(node.name(), node.storage().backupOf(node.storage().folder()));
            }
        }
        if (snapshot == null || renews) {
            snapshot = new Snapshot(ring.ring(), history.record());
        }
    }

    private List<SimulatedNode> members() {
        return nodes.stream().filter(node -> ring.isMember(node.name())).toList();
    }

    /**
     * Makes a mistake. No member may lack data when this is called.
     *
     * @param mayLoseAStore whether a store that has voted can be lost without losing an acknowledged write
     * @return the action that undoes the mistake, or null if the chosen one is not possible now
     */
    @Nullable
    Runnable mistake(final SeededRandom random, final BooleanSupplier mayLoseAStore) {
        final Mistake mistake =
                bug.mistake() != null ? bug.mistake() : Mistake.values()[random.below(Mistake.values().length)];
        final List<SimulatedNode> some = some(random);
        final Restarts restarts = new Restarts(random, mayLoseAStore);
        final Runnable undoSource =
                switch (mistake) {
                    case EMPTY_FOLDERS -> {
                        some.forEach(node -> restarts.on(node, node.storage().emptyFolder(), anyOptions(random)));
                        yield () -> {};
                    }
                    case OLD_BACKUPS -> restoreBackups(some, restarts, random);
                    case FOREIGN_FOLDERS -> mountForeignFolders(some, restarts, random);
                    case NO_RING -> omitRing(some.get(0), restarts, random);
                    case STALE_SOURCE -> ring.isSettled() ? restoreSource(some, restarts, random) : null;
                    case OTHER_PLACEMENT -> ring.isSettled() ? createRingAgain(some, restarts, random) : null;
                };
        if (undoSource == null) {
            return null;
        }
        restarts.names().stream().filter(ring::isBeingAdded).forEach(restartedWhileAdded::add);
        world.note(() -> "the operator makes a mistake: " + mistake + ", " + restarts.names());
        return () -> {
            world.note(() -> "the operator undoes " + mistake);
            undoSource.run();
            restarts.undo();
        };
    }

    /**
     * Follows the advice of new members that wait, with W = 1. A wrong folder replaces the store of a member that is
     * being added. If the change ends just then, no store can prove that it has all of that member's writes. The history
     * is checked as always, so following the advice must lose nothing.
     *
     * @return whether there was such a member
     */
    boolean acceptLossOfNewMembers() {
        final List<SimulatedNode> waiting = members().stream()
                .filter(node -> !node.votes() && restartedWhileAdded.contains(node.name()))
                .toList();
        waiting.forEach(SimulatedNode::acceptLoss);
        return !waiting.isEmpty();
    }

    /**
     * Follows the advice of waiting members after a late fence. A wrong folder may have sent its fence just before the
     * mistake was undone. When that arrives, it replaces the member's own store. If other stores were lost meanwhile, more
     * lack data than the cluster can rebuild. Here too, following the advice must lose nothing.
     *
     * @param lost the members that still wait after the loss of their stores
     * @return whether that has happened
     */
    boolean acceptLossAfterLateFence(final List<SimulatedNode> lost) {
        final List<SimulatedNode> waiting =
                members().stream().filter(node -> !node.votes()).toList();
        final boolean hasHappened = !lost.isEmpty()
                && waiting.stream()
                        .anyMatch(node -> !lost.contains(node)
                                && putBackWhileJoining.contains(node.name())
                                && StoreOrigin.of(node.storage().folder().facts())
                                        .lacksData());
        if (hasHappened) {
            waiting.forEach(node -> node.acceptLossAfter(SERVER_LOSS_WAIT_NS));
        }
        return hasHappened;
    }

    /** Picks one member, all members, or each member with probability one half. */
    private List<SimulatedNode> some(final SeededRandom random) {
        final List<SimulatedNode> some = new ArrayList<>(members());
        final SimulatedNode certain = some.get(random.below(some.size()));
        final int kind = random.below(ONE_OF_THREE);
        some.removeIf(node -> node != certain && (kind == 0 || (kind == 1 && random.below(2) == 0)));
        return some;
    }

    private static SimulatedNode.Options anyOptions(final SeededRandom random) {
        return random.below(2) == 0 ? SimulatedNode.Options.RIGHT : SimulatedNode.Options.DEFAULTS;
    }

    private @Nullable Runnable restoreBackups(
            final List<SimulatedNode> some, final Restarts restarts, final SeededRandom random) {
        for (final SimulatedNode node : some) {
            final SimulatedStorage.Folder backup = backups.get(node.name());
            if (backup != null) {
                restarts.on(node, node.storage().backupOf(backup), anyOptions(random));
            }
        }
        return restarts.names().isEmpty() ? null : () -> {};
    }

    private Runnable mountForeignFolders(
            final List<SimulatedNode> some, final Restarts restarts, final SeededRandom random) {
        final Map<String, SimulatedStorage.Folder> folders = ForeignCluster.found(nodes, keys);
        final Map<SimulatedStorage.Folder, String> before = new LinkedHashMap<>();
        for (final SimulatedNode node : some) {
            final SimulatedStorage.Folder folder = Objects.requireNonNull(folders.get(node.name()));
            if (bug == PlantedBug.HISTORY_NOT_COMPARED) {
                folder.facts()
                        .remember("history", node.storage().folder().facts().recall("history"));
            } else {
                before.put(folder, contentOf(folder));
            }
            restarts.on(node, folder, anyOptions(random));
        }
        return () -> before.forEach((folder, content) -> {
            if (!content.equals(contentOf(folder))) {
                world.fail(new IllegalStateException("a node has changed the folder of another cluster"));
            }
        });
    }

    /** Summarises the parts of a folder that its own cluster needs unchanged. */
    private static String contentOf(final SimulatedStorage.Folder folder) {
        final StoreOrigin origin = StoreOrigin.of(folder.facts());
        return Arrays.hashCode(folder.disk().read()) + " " + origin.history() + " " + origin.ring() + " "
                + folder.facts().recall("stores");
    }

    /**
     * Skipped with a single member, which would be indistinguishable from the initial member of a new cluster. The same holds
     * for a client that knows only the first ring, with a single member, however the cluster has grown since.
     */
    private @Nullable Runnable omitRing(final SimulatedNode node, final Restarts restarts, final SeededRandom random) {
        if (ring.fewestMembers() == 1 || clients.stream().anyMatch(ClientProcess::knowsOnlyOneInitialMember)) {
            return null;
        }
        final boolean isEmpty = random.below(ONE_OF_THREE) != 0;
        restarts.on(
                node, isEmpty ? node.storage().emptyFolder() : node.storage().folder(), SimulatedNode.Options.NO_RING);
        return () -> {};
    }

    private @Nullable Runnable restoreSource(
            final List<SimulatedNode> some, final Restarts restarts, final SeededRandom random) {
        final Snapshot old = snapshot;
        if (old == null || old.ring().epoch() == ring.ring().epoch()) {
            return null;
        }
        final HistoryRecord present = history.record();
        ring.rollBackTo(old.ring());
        history.restore(old.history());
        restartOnOwnOrEmptyFolder(some, restarts, random);
        return () -> {
            history.restore(present.merge(history.record()));
            ring.endMistake(random);
        };
    }

    private Runnable createRingAgain(
            final List<SimulatedNode> some, final Restarts restarts, final SeededRandom random) {
        ring.createWithOtherWeights(random);
        restartOnOwnOrEmptyFolder(some.subList(0, random.below(some.size() + 1)), restarts, random);
        return () -> ring.endMistake(random);
    }

    private static void restartOnOwnOrEmptyFolder(
            final List<SimulatedNode> some, final Restarts restarts, final SeededRandom random) {
        for (final SimulatedNode node : some) {
            final SimulatedStorage storage = node.storage();
            restarts.on(
                    node, random.below(2) == 0 ? storage.emptyFolder() : storage.folder(), SimulatedNode.Options.RIGHT);
        }
    }

    /** The nodes that one mistake has restarted, with their original folders. */
    private final class Restarts {
        private final SeededRandom random;
        private final BooleanSupplier mayLoseAStore;
        private final Map<SimulatedNode, SimulatedStorage.Folder> own = new LinkedHashMap<>();

        Restarts(final SeededRandom random, final BooleanSupplier mayLoseAStore) {
            this.random = random;
            this.mayLoseAStore = mayLoseAStore;
        }

        void on(final SimulatedNode node, final SimulatedStorage.Folder folder, final SimulatedNode.Options options) {
            own.put(node, node.storage().folder());
            node.restart(folder, options, downNs());
        }

        List<String> names() {
            return own.keySet().stream().map(SimulatedNode::name).toList();
        }

        /**
         * Undoes the restarts. A folder that was rebuilt meanwhile has become the member's store, so putting the old
         * folder back counts as losing a store.
         */
        void undo() {
            own.forEach((node, folder) -> {
                final SimulatedStorage.Folder used = node.storage().folder();
                final StoreOrigin origin = StoreOrigin.of(used.facts());
                final boolean isRebuilt = !origin.lacksData()
                        && used.facts().recall("stores") != null
                        && Objects.equals(
                                origin.history(), StoreOrigin.of(folder.facts()).history());
                final boolean goesBack =
                        !isRebuilt || (own.size() == 1 && mayLoseAStore.getAsBoolean() && random.below(2) == 0);
                if (origin.lacksData()) {
                    putBackWhileJoining.add(node.name());
                }
                node.restart(goesBack ? folder : used, SimulatedNode.Options.RIGHT, downNs());
            });
        }

        private long downNs() {
            return (long) random.logUniform(SHORTEST_DOWN_NS, LONGEST_DOWN_NS);
        }
    }
}
