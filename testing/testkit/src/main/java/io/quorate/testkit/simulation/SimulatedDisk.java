package io.quorate.testkit.simulation;

import io.quorate.testkit.internal.SeededRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An append-only file on a disk with slow syncs. It outlives the process that writes it.
 *
 * <p>While the machine is up, written data can be read back at once. A sync covers all writes made before it began. On
 * a power loss, the seed decides for each unsynced write whether it is kept, dropped (zeros remain) or torn (a prefix
 * remains).
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class SimulatedDisk {

    private static final int INITIAL_CAPACITY = 1 << 12;
    private static final long MIN_MEAN_SYNC_NS = 50_000;
    private static final long MAX_MEAN_SYNC_NS = 3_000_000;
    private static final long HEALED_SYNC_NS = 50_000;
    private static final long SLOW_SYNC_FROM_NS = 10_000_000;
    private static final long SLOW_SYNC_TO_NS = 200_000_000;
    private static final int WRITE_OUTCOMES = 3;

    /** An action that waits until the file is synced up to a position. */
    private record Waiter(int position, Runnable then) {}

    private final FaultPlan faults;
    private final SimulatedProcess process;
    private final Runnable onSyncFailure;
    private final SeededRandom random;
    private final double meanSyncNs;
    private final List<Integer> unsyncedEnds = new ArrayList<>();
    private List<Waiter> waiters = new ArrayList<>();
    private byte[] bytes = new byte[INITIAL_CAPACITY];
    private int length;
    private int synced;
    private boolean syncing;
    private int crashCount;

    SimulatedDisk(
            final SimulatedWorld world,
            final FaultPlan faults,
            final SimulatedProcess process,
            final Runnable onSyncFailure) {
        this.faults = faults;
        this.process = process;
        this.onSyncFailure = onSyncFailure;
        this.random = world.random(process.name() + "/disk");
        this.meanSyncNs = random.between(MIN_MEAN_SYNC_NS, MAX_MEAN_SYNC_NS);
    }

    /** Appends bytes, and begins a sync unless one is running. Returns the position after the written bytes. */
    int append(final byte[] written) {
        if (bytes.length - length < written.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + written.length));
        }
        System.arraycopy(written, 0, bytes, length, written.length);
        length += written.length;
        unsyncedEnds.add(length);
        beginSync();
        return length;
    }

    /** Runs an action once the file is synced up to a position, possibly at once. */
    void whenSynced(final int position, final Runnable then) {
        if (position <= synced) {
            then.run();
        } else {
            waiters.add(new Waiter(position, then));
        }
    }

    boolean isSynced(final int position) {
        return position <= synced;
    }

    /** Returns the file's contents, synced or not. */
    byte[] read() {
        return Arrays.copyOf(bytes, length);
    }

    /** Replaces the contents with the synced part of another disk. */
    void copySynced(final SimulatedDisk other) {
        bytes = Arrays.copyOf(other.bytes, Math.max(INITIAL_CAPACITY, other.synced));
        truncate(other.synced);
    }

    /** Simulates a clean shutdown of the writer. */
    void syncAtOnce() {
        truncate(length);
        crash(false);
    }

    /** Cuts off a torn tail and syncs the rest, as the last step of a recovery. */
    void truncate(final int newLength) {
        length = newLength;
        synced = newLength;
        unsyncedEnds.clear();
    }

    /** The writer has crashed. A power loss can damage any unsynced write; otherwise only the last one is at risk. */
    void crash(final boolean powerLost) {
        crashCount++;
        syncing = false;
        waiters = new ArrayList<>();
        int start = synced;
        int kept = synced;
        for (int i = 0; i < unsyncedEnds.size(); i++) {
            final int end = unsyncedEnds.get(i);
            final boolean last = i == unsyncedEnds.size() - 1;
            final int left = powerLost || (last && random.below(2) == 0) ? survivingBytes(end - start) : end - start;
            Arrays.fill(bytes, start + left, end, (byte) 0);
            kept = left == 0 ? kept : end;
            start = end;
        }
        // Whether the file's length survives is random too.
        length = random.below(2) == 0 ? kept : length;
        unsyncedEnds.clear();
    }

    /** Bytes that were written and are not synced. */
    int unsyncedBytes() {
        return length - synced;
    }

    private int survivingBytes(final int written) {
        return switch (random.below(WRITE_OUTCOMES)) {
            case 0 -> 0;
            case 1 -> random.below(written);
            default -> written;
        };
    }

    private void beginSync() {
        if (syncing) {
            return;
        }
        syncing = true;
        final int covered = length;
        final int crashesBefore = crashCount;
        final long usualNs = faults.isHealed() ? HEALED_SYNC_NS : random.exponential(meanSyncNs);
        final boolean slow = faults.strikes(FaultClass.SLOW_SYNC, process.name());
        final long takesNs = slow ? usualNs + random.between(SLOW_SYNC_FROM_NS, SLOW_SYNC_TO_NS) : usualNs;
        process.after(takesNs, () -> {
            if (crashesBefore != crashCount) {
                return;
            }
            if (faults.strikes(FaultClass.SYNC_FAILURE, process.name())) {
                onSyncFailure.run();
            } else {
                endSync(covered);
            }
        });
    }

    private void endSync(final int covered) {
        syncing = false;
        synced = covered;
        unsyncedEnds.removeIf(end -> end <= covered);
        if (length > synced) {
            beginSync();
        }
        final List<Waiter> before = waiters;
        waiters = new ArrayList<>();
        for (final Waiter waiter : before) {
            whenSynced(waiter.position(), waiter.then());
        }
    }
}
