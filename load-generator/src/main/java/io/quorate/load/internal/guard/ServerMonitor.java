package io.quorate.load.internal.guard;

import io.quorate.load.internal.guard.ServerWatch.Traffic;
import io.quorate.load.internal.guard.ServerWatch.Use;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Looks at the servers, and publishes how much room they have. It stops the load if one that holds other keys is nearly full, or has lost anything.
 *
 * <p><b>Threads.</b> Thread-safe. A look holds the lock while a server is silent, so measured operations may only use methods that take none.
 */
final class ServerMonitor {

    static final long GAP_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * The result of a look.
     *
     * @param roomBytes what this generator may use of the fullest server
     * @param roomAfterLoadBytes the same, once the load has added the data that is expected
     * @param fullest without caches that evict anyway
     */
    record Look(
            long roomBytes,
            long roomAfterLoadBytes,
            Room.@Nullable Reading firstToFill,
            Room.@Nullable Reading fullest) {}

    private final Supplier<List<ServerState>> reader;
    private final Traffic traffic;
    private final ServerReport report;
    private final LoadStop stop;
    private final List<ServerState> atStart;
    private final Room room;
    private final Set<String> unguarded = new HashSet<>();
    private final LookSchedule schedule = new LookSchedule();
    private final NewData newData;
    private volatile Look last = new Look(Long.MAX_VALUE, Long.MAX_VALUE, null, null);
    private volatile boolean isGuarding;
    private volatile boolean isClosed;
    private @Nullable OverwriteGrowth overwrites;
    private double newBytes;
    private boolean inserts;
    private boolean isConnecting;

    ServerMonitor(
            final Supplier<List<ServerState>> reader,
            final Traffic traffic,
            final boolean guards,
            final ServerReport report,
            final LoadStop stop) {
        this.reader = reader;
        this.traffic = traffic;
        this.report = report;
        this.stop = stop;
        this.atStart = read();
        for (final ServerState state : atStart) {
            final ServerSpace space = state.space();
            if (space != null && space.keyCount() == 0) {
                unguarded.add(state.server());
            }
        }
        this.isGuarding = guards && ServerState.spaceOf(atStart).size() > unguarded.size();
        this.room = new Room(traffic.generators());
        this.newData = new NewData(counts(ServerState.Accounting.DELAYED_DATA) ? DELAY_NS : 0);
    }

    /** Judges the first look, and starts the thread that takes the others. */
    void start() {
        judge(atStart, 0);
        if (atStart.isEmpty()) {
            noteUnwatched();
        } else {
            final Thread thread = new Thread(this::keepLooking, "quorate-space");
            thread.setDaemon(true);
            thread.start();
        }
    }

    void close() {
        isClosed = true;
        schedule.wake();
    }

    List<ServerState> atStart() {
        return atStart;
    }

    Look last() {
        return last;
    }

    LookSchedule schedule() {
        return schedule;
    }

    NewData newData() {
        return newData;
    }

    boolean isGuarding() {
        return isGuarding;
    }

    void stopGuarding() {
        isGuarding = false;
    }

    /** Whether the buffers of requests and replies take a server's room too. */
    boolean countsBuffers() {
        return counts(ServerState.Accounting.DATA_AND_BUFFERS);
    }

    private boolean counts(final ServerState.Accounting accounting) {
        return atStart.stream().anyMatch(state -> state.accounting() == accounting);
    }

    synchronized void expect(final double bytes, final boolean hasInserts) {
        newBytes = Math.max(0, bytes);
        inserts = hasInserts;
    }

    /** Passes later looks on to this estimate, if there is one. */
    synchronized void follow(final @Nullable OverwriteGrowth growth) {
        overwrites = growth;
    }

    synchronized void onConnecting() {
        isConnecting = true;
    }

    synchronized void onConnected() {
        if (isGuarding) {
            look();
            room.restart();
        }
        isConnecting = false;
    }

    /** Whether a server is a cache that evicts as much without the load. A full one may have evicted a few of the load's keys. */
    private synchronized boolean evictsAnyway(final ServerSpace server) {
        return report.hasEvictedBefore(server.server())
                && !inserts
                && newBytes <= (wasFull(server) ? Costs.NOISE_BYTES : 0);
    }

    boolean isFullCache(final ServerSpace server) {
        return wasFull(server) && evictsAnyway(server);
    }

    private boolean wasFull(final ServerSpace server) {
        return ServerState.spaceOf(atStart).stream()
                .anyMatch(first -> first.server().equals(server.server()) && first.freeBytes() <= Costs.NOISE_BYTES);
    }

    synchronized void lookAtSignals() {
        if (!atStart.isEmpty()) {
            read().forEach(this::noteSignals);
        }
    }

    /** Takes the last look that can stop the load. */
    synchronized void finish() {
        lookAtSignals();
        stop.disable();
    }

    private void noteUnwatched() {
        if (traffic.use() != Use.CLEANS_UP) {
            report.noteUnwatched();
        }
    }

    private List<ServerState> read() {
        try {
            return reader.get();
        } catch (final RuntimeException e) {
            LoggerFactory.getLogger(ServerWatch.class).info("the servers cannot be read: {}", e.toString());
            if (!isClosed) {
                noteUnwatched();
            }
            return List.of();
        }
    }

    private void keepLooking() {
        try {
            while (!isClosed) {
                schedule.awaitNext();
                look();
                LockSupport.parkNanos(GAP_NS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized Look look() {
        if (isClosed) {
            return last;
        }
        // Before the question: its answer reflects only what had ended by then.
        final long nowNs = System.nanoTime();
        final long seen = newData.beginLook(nowNs);
        final OverwriteGrowth growth = overwrites;
        final long acknowledged = growth == null ? 0 : growth.acknowledgedBytes();
        judge(read(), seen);
        final Room.Reading fullest = last.fullest();
        if (growth != null && fullest != null && fullest.atNs() - nowNs >= 0) {
            growth.onLook(acknowledged, fullest.space().freeBytes());
        }
        return last;
    }

    private synchronized void judge(final List<ServerState> states, final long seen) {
        states.forEach(this::noteSignals);
        final long nowNs = System.nanoTime();
        states.stream()
                .filter(this::isGuarded)
                .forEach(state -> judgeSpace(state, room.add(Objects.requireNonNull(state.space()), seen, nowNs)));
        if (isGuarding) {
            report.noteSilent(room.silent(nowNs));
        }
        last = new Look(
                isGuarding ? room.after(0) : Long.MAX_VALUE, room.after(newBytes), room.firstToFill(nowNs), fullest());
        // After the room, or a preload could spend the old room again.
        newData.endLook(seen);
        schedule.onLook(last.roomBytes());
    }

    private Room.@Nullable Reading fullest() {
        return room.latest().stream()
                .filter(reading -> !isFullCache(reading.space()))
                .min(Comparator.comparingLong(reading -> reading.space().freeBytes()))
                .orElse(null);
    }

    private boolean isGuarded(final ServerState state) {
        return isGuarding && state.space() != null && !unguarded.contains(state.server());
    }

    private void noteSignals(final ServerState state) {
        report.add(state);
        if (isGuarded(state) && isHarmed(state.server(), evictsAnyway(Objects.requireNonNull(state.space())))) {
            stop.forHarm(GuardRemarks.harmed(state.server(), Objects.requireNonNull(state.space())));
        }
    }

    private boolean isHarmed(final String server, final boolean evictsAnyway) {
        // Reads within the cap add nothing to what a server loses anyway.
        return !(traffic.use() == Use.READS && report.hasLostBefore(server)) && report.isHarmed(server, evictsAnyway);
    }

    private void judgeSpace(final ServerState state, final Room.Reading reading) {
        final ServerSpace server = reading.space();
        // The next step may be as large as the last one, unless that may have been buffers.
        final long step =
                state.accounting() == ServerState.Accounting.DATA_AND_BUFFERS ? Costs.NOISE_BYTES : reading.stepBytes();
        final boolean hasGrown =
                reading.firstFreeBytes() - server.freeBytes() > Costs.NOISE_BYTES || Room.keepsHistory(server);
        if (traffic.use() == Use.WRITES
                && hasGrown
                && !isConnecting
                && !evictsAnyway(server)
                && server.freeBytes() <= Room.marginOf(reading.firstFreeBytes()) + step) {
            stop.forSpace(() -> GuardRemarks.nearlyFull(reading));
        }
    }
}
