package io.quorate.near;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.OpenBatches;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.feed.Refresh;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads copies that are in use in the background, one small batch at a time. It may forget any key, since later hits ask once more.
 *
 * <p><b>Threads.</b> Thread-safe. Batches begin on the timer thread, outside the lock.
 */
final class Refresher<R> {
    private static final int MAX_WAITING = 1 << 15;
    private static final int MAX_BATCH = 128;

    /** A batch takes at most this share of the client's capacity. */
    private static final int CAPACITY_SHARE = 16;

    /** Keys that come within this time share a batch. */
    private static final long GATHERING_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long PAUSE_PER_ROUTINE_KEY_NS = TimeUnit.MICROSECONDS.toNanos(400);
    private static final long AFTER_FAILURE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Calls calls;
    private final LocalCopies.Options options;
    private final EntryTable<R> table;
    private final Feeds feeds;
    private final OpenBatches timers;

    // Names only, so that no evicted value stays in the heap.
    private final Set<Object> urgent = new LinkedHashSet<>();
    private final Set<Object> routine = new LinkedHashSet<>();

    private boolean isActive;

    Refresher(final Calls calls, final LocalCopies.Options options, final EntryTable<R> table) {
        this.calls = calls;
        this.options = options;
        this.table = table;
        this.feeds = calls.engine().parts().feeds();
        this.timers = calls.engine().batches();
    }

    void check(final Object name, final NearEntry<R> entry) {
        final Refresh need = feeds.refreshOf(entry.copy, entry.key);
        if (need != Refresh.NOT_NEEDED) {
            add(need == Refresh.URGENT ? urgent : routine, name);
        }
    }

    private synchronized void add(final Set<Object> queue, final Object name) {
        if (queue.size() < MAX_WAITING) {
            queue.add(name);
        }
        if (!isActive) {
            continueAfter(GATHERING_NS);
        }
    }

    private synchronized void continueAfter(final long pauseNs) {
        isActive = timers.trySchedule(calls.env().nowNs() + pauseNs, this::runBatch);
    }

    private void runBatch() {
        try {
            final Turn turn = takeTurn();
            if (turn != null) {
                run(turn);
            }
        } catch (final RuntimeException | Error fault) {
            continueAfter(AFTER_FAILURE_NS);
            throw fault;
        }
    }

    private record Turn(List<Object> names, long pausePerKeyNs) {}

    /** Null if it rests until a hit asks. */
    private synchronized @Nullable Turn takeTurn() {
        if (table.isClosed() || calls.engine().parts().pressure().holdsCallsBack()) {
            urgent.clear();
            routine.clear();
        }
        final boolean isUrgent = !urgent.isEmpty();
        final Set<Object> queue = isUrgent ? urgent : routine;
        final int size = Math.max(1, Math.min(MAX_BATCH, calls.gate().maxOperations() / CAPACITY_SHARE));
        final List<Object> names = queue.stream().limit(size).toList();
        names.forEach(queue::remove);
        isActive = !names.isEmpty();
        return isActive ? new Turn(names, isUrgent ? 0 : PAUSE_PER_ROUTINE_KEY_NS) : null;
    }

    private void run(final Turn turn) {
        final List<KeyLoad<R>> loads = new ArrayList<>();
        for (final Object name : turn.names()) {
            final NearEntry<R> entry = table.peek(name);
            if (entry != null && stillNeedsRefresh(entry)) {
                loads.add(KeyLoad.replacing(entry, table, calls.env(), name));
            }
        }
        if (loads.isEmpty()) {
            continueAfter(GATHERING_NS);
            return;
        }
        final long pauseNs = Math.max(GATHERING_NS, loads.size() * turn.pausePerKeyNs());
        final CompletableFuture<Boolean> batch =
                LoadBatch.of(calls, options, loads).start();
        calls.engine().parts().atomic().background().cancelAtClose(batch);
        final var unused = batch.whenComplete(
                (hasSucceeded, fault) -> continueAfter(fault == null && hasSucceeded ? pauseNs : AFTER_FAILURE_NS));
    }

    /** A miss may have replaced the entry, or will. */
    private boolean stillNeedsRefresh(final NearEntry<R> entry) {
        return entry.state() != null
                && table.isFresh(entry, calls.env().nowNs())
                && feeds.refreshOf(entry.copy, entry.key) != Refresh.NOT_NEEDED;
    }
}
