package io.quorate.testkit.simulation;

import io.quorate.node.MemoryEngine;
import io.quorate.node.StorageEngine;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.version.Version;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The storage of a simulated node. If nodes can crash, or a planted bug needs it, the engine is a
 * {@link SimulatedStore} with a persistent disk and identity. Otherwise half of the runs use a {@link MemoryEngine},
 * because users run that.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class SimulatedStorage {

    /** A data folder, in use or put aside. */
    record Folder(SimulatedDisk disk, SimulatedFacts facts, long incarnationHigh, long incarnationLow) {}

    private final SimulatedWorld world;
    private final FaultPlan faults;
    private final SimulatedProcess process;
    private final SimulatedEnv env;
    private final PlantedBug bug;
    private final Runnable onSyncFailure;
    private boolean durable;
    private final boolean endsTombstones;
    private @Nullable SimulatedDisk disk;
    private SimulatedFacts facts = new SimulatedFacts();
    /** The facts from before the store's latest start. */
    private SimulatedFacts earlierFacts = new SimulatedFacts();

    private int earlierLength;
    private boolean isImageOfThisStart;
    private long purgedAtomicKeys;
    private long incarnationHigh;
    private long incarnationLow;

    SimulatedStorage(
            final SimulatedWorld world,
            final FaultPlan faults,
            final SimulatedProcess process,
            final SimulatedEnv env,
            final PlantedBug bug,
            final boolean endsTombstones,
            final Runnable onSyncFailure) {
        this.world = world;
        this.faults = faults;
        this.process = process;
        this.env = env;
        this.bug = bug;
        this.onSyncFailure = onSyncFailure;
        this.endsTombstones = endsTombstones;
        this.durable = faults.isOn(FaultClass.RESTART)
                || faults.isOn(FaultClass.POWER_LOSS)
                || faults.isOn(FaultClass.SYNC_FAILURE)
                || faults.isOn(FaultClass.ROLLBACK)
                || faults.isOn(FaultClass.OPERATOR)
                || bug.storeRule() != StoreRule.NEWEST_WINS
                || bug == PlantedBug.DROPPED_BEFORE_STABLE
                || endsTombstones
                || world.random("storage").below(2) == 0;
        lose();
    }

    /** Opens the store: empty the first time, later with the data that survived. */
    StorageEngine open() {
        final SimulatedDisk opened = disk;
        if (opened == null) {
            return new MemoryEngine(env);
        }
        takeImage();
        isImageOfThisStart = false;
        if (bug != PlantedBug.STARTS_NOT_COUNTED || facts.bootCount() == 0) {
            facts.countStart();
        }
        return new SimulatedStore(
                opened, facts, incarnationHigh, incarnationLow, faults, process.name(), bug, this::onDroppedTombstone);
    }

    private void onDroppedTombstone(final String key, final Version version) {
        // Without purging, only nodes that are not replicas drop tombstones; the replicas keep theirs.
        if (endsTombstones) {
            world.tombstonePurged(key, version);
        }
        if (key.endsWith("atomics")
                && version.timestamp() <= StoreOrigin.of(facts).atomicPurgedUpTo()) {
            purgedAtomicKeys++;
        }
    }

    long purgedAtomicKeys() {
        return purgedAtomicKeys;
    }

    /** Makes the present state the one that {@link #rollBack} returns to. */
    void takeImage() {
        isImageOfThisStart = true;
        earlierFacts = facts.copy();
        earlierLength = Objects.requireNonNull(disk).read().length;
    }

    /** Whether no count of starts would reveal a rollback. */
    boolean isImageOfThisStart() {
        return isImageOfThisStart;
    }

    long floorOfImage() {
        return StoreOrigin.of(earlierFacts).atomicPurgedUpTo();
    }

    /** Bytes that a crash may lose. */
    int unsyncedBytes() {
        return disk == null ? 0 : disk.unsyncedBytes();
    }

    void crash(final boolean powerLost) {
        if (disk == null) {
            throw new IllegalStateException("a node without disk must not crash: it would lose acknowledged writes");
        }
        disk.crash(powerLost);
    }

    /** Replaces the store with an empty one, as on a new disk. */
    void lose() {
        if (disk != null) {
            disk.crash(false);
        }
        disk = durable ? newDisk() : null;
        facts = new SimulatedFacts();
        incarnationHigh = env.random() | 1;
        incarnationLow = env.random();
    }

    SimulatedFacts facts() {
        return facts;
    }

    /** Its next store has a disk. */
    void makeDurable() {
        durable = true;
    }

    /** The folder in use. */
    Folder folder() {
        return new Folder(Objects.requireNonNull(disk), facts, incarnationHigh, incarnationLow);
    }

    Folder emptyFolder() {
        return newFolder(new SimulatedFacts());
    }

    /** Backs up a folder. With the planted bug it is a plain copy, which keeps the store's identity. */
    Folder backupOf(final Folder folder) {
        final Folder backup = bug == PlantedBug.BACKUP_PASSES_FOR_STORE
                ? new Folder(newDisk(), folder.facts().copy(), folder.incarnationHigh(), folder.incarnationLow())
                : newFolder(folder.facts().backup());
        backup.disk().copySynced(folder.disk());
        return backup;
    }

    /** A volume snapshot of the folder in use, which keeps the store's identity. */
    Folder snapshot() {
        final Folder copy = new Folder(newDisk(), facts.copy(), incarnationHigh, incarnationLow);
        copy.disk().copySynced(Objects.requireNonNull(disk));
        return copy;
    }

    private Folder newFolder(final SimulatedFacts first) {
        return new Folder(newDisk(), first, env.random() | 1, env.random());
    }

    private SimulatedDisk newDisk() {
        return new SimulatedDisk(world, faults, process, onSyncFailure);
    }

    /** Ends the process, and selects the folder for its next start. */
    void use(final Folder folder) {
        crash(false);
        disk = folder.disk();
        facts = folder.facts();
        incarnationHigh = folder.incarnationHigh();
        incarnationLow = folder.incarnationLow();
        earlierFacts = new SimulatedFacts();
    }

    /** Opens a folder beside the one in use. */
    StorageEngine openOther(final Folder folder) {
        folder.facts().countStart();
        return new SimulatedStore(
                folder.disk(),
                folder.facts(),
                folder.incarnationHigh(),
                folder.incarnationLow(),
                faults,
                process.name(),
                PlantedBug.NONE,
                (key, version) -> {});
    }

    boolean canRollBack() {
        return disk != null && earlierFacts.bootCount() > 0;
    }

    /** Rolls the store back to its state before its latest start, as restoring an old disk image does. */
    void rollBack() {
        if (disk != null) {
            disk.crash(false);
            disk.truncate(earlierLength);
            facts = earlierFacts.copy();
        }
    }
}
