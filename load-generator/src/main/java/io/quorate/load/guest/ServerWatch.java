package io.quorate.load.guest;

import io.quorate.load.engine.LoadPlan;
import io.quorate.load.engine.OperationCheck;
import io.quorate.load.target.ForwardingTarget;
import io.quorate.load.verdict.Remark;
import io.quorate.load.workload.Footprint;
import io.quorate.load.workload.OperationSizes;
import io.quorate.load.workload.Workload;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Watches the servers while a command uses them. It reports what they signal. For those that hold other keys, it also sets the in-flight
 * cap before a load, and stops the load before they are full, or as soon as they lose anything. No measured operation waits for it.
 *
 * <p><b>Threads.</b> Thread-safe. It has a thread of its own.
 */
public final class ServerWatch implements AutoCloseable {

    /** The member of a result file with each signal before and after the load. */
    public static final String MEMBER = "serverSignals";

    private static final long GAP_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** How a command uses the servers. */
    public enum Use {
        /** It may add data. */
        WRITES,
        /** It only reads. */
        READS,
        /** Reads or removes the keys of an earlier load. It is never stopped, since that is the way out of a full server. */
        CLEANS_UP
    }

    /** What a command sends. Each of its {@code generators} gets an equal part of the room. */
    public record Traffic(Use use, double meanValueBytes, int longestValueBytes, int generators) {
        /** Describes the traffic of a workload. */
        public Traffic(final Workload workload, final Use use, final int generators) {
            this(use, Footprint.meanValueBytes(workload), workload.valueSizes().max(), generators);
        }
    }

    private final Supplier<List<ServerState>> reader;
    private final Traffic traffic;
    private final Consumer<String> warn;
    private final List<ServerState> atStart;
    private final ServerLog log = new ServerLog();
    private final Room room;
    private final Set<String> silent = new TreeSet<>();
    private final Set<String> unguarded = new HashSet<>();
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private final LookSchedule schedule = new LookSchedule();
    private final Throttle throttle;
    private final NewData newData;
    private volatile long bufferBytes;
    private volatile Room.@Nullable Reading firstToFill;
    private volatile Room.@Nullable Reading fullestAtStart;
    private volatile Room.@Nullable Reading fullestNow;

    /** Lasts through the warm-up and all loads. Null if no few values can fill a server. */
    private volatile @Nullable OverwriteGrowth overwrites;

    private volatile boolean allowsLargeReads;
    private volatile @Nullable Remark problem;
    private volatile long roomBytes = Long.MAX_VALUE;
    private volatile boolean isGuarding;
    private volatile boolean isClosed;
    private double newBytes;
    private boolean inserts;
    private boolean isConnecting;
    private long heldBackCount;
    private boolean isUnwatched;

    /** What is found after the last look would change a result that has been told. */
    private volatile boolean isFinished;

    private ServerWatch(
            final Supplier<List<ServerState>> reader,
            final Traffic traffic,
            final boolean guards,
            final Consumer<String> warn) {
        this.reader = reader;
        this.traffic = traffic;
        this.warn = warn;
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
        this.throttle = new Throttle(this, traffic, counts(ServerState.Accounting.DATA_AND_BUFFERS));
    }

    /** {@return one for a target that nobody else uses} */
    public static ServerWatch none() {
        return new ServerWatch(List::of, new Traffic(Use.READS, 0, 0, 1), false, line -> {});
    }

    /** Takes the first look. Unless it {@code guards}, it only reports. */
    public static ServerWatch start(
            final Target target, final Traffic traffic, final boolean guards, final Consumer<String> warn) {
        final ServerWatch watch = new ServerWatch(target::states, traffic, guards, warn);
        watch.judge(watch.atStart, 0);
        if (watch.atStart.isEmpty()) {
            watch.noteUnwatched();
        } else {
            final Thread thread = new Thread(watch::keepLooking, "quorate-space");
            thread.setDaemon(true);
            thread.start();
        }
        return watch;
    }

    private boolean counts(final ServerState.Accounting accounting) {
        return atStart.stream().anyMatch(state -> state.accounting() == accounting);
    }

    /** {@return how many generators share the room} */
    public int generators() {
        return traffic.generators();
    }

    /** {@return the servers at the first look} */
    public List<ServerState> atStart() {
        return atStart;
    }

    /** {@return the same client for the work around a load} Its gets and puts block until there is room. */
    public Target bound(final Target client) {
        return !isGuarding
                ? client
                : new ForwardingTarget(client) {
                    @Override
                    public Call newCall(final Completion completion) {
                        return throttle.newCall(client, completion);
                    }
                };
    }

    /** Whether a read that does not fit is sent alone, and stops nothing. That is the only way to learn whose keys a full server holds. */
    public void allowLargeReads(final boolean isAllowed) {
        allowsLargeReads = isAllowed;
    }

    /** Sets the estimate of the load's new data. Inserts may go beyond it. */
    public synchronized void expect(final double bytes, final boolean hasInserts) {
        newBytes = Math.max(0, bytes);
        inserts = hasInserts;
    }

    /** Further clients connect, within their budget. Until {@link #onConnected}, only harm stops the load. */
    public synchronized void onConnecting() {
        isConnecting = true;
    }

    /** The load's growth counts from here, so that connections are not taken for data. */
    public synchronized void onConnected() {
        if (isGuarding) {
            look();
            room.restart();
        }
        isConnecting = false;
    }

    /** {@return whether a server had evicted keys before the first look} */
    public synchronized boolean hasEvicted(final ServerSpace server) {
        return log.hasEvictedBefore(server.server());
    }

    /** {@return whether a server is a cache that evicts as much without the load} A full one may have evicted a few of the load's keys. */
    private synchronized boolean evictsAnyway(final ServerSpace server) {
        return hasEvicted(server) && !inserts && newBytes <= (wasFull(server) ? Costs.NOISE_BYTES : 0);
    }

    /** {@return whether such a cache has no space to budget} One that has space may have evicted long ago. */
    public boolean isFullCache(final ServerSpace server) {
        return wasFull(server) && evictsAnyway(server);
    }

    private boolean wasFull(final ServerSpace server) {
        return ServerState.spaceOf(atStart).stream()
                .anyMatch(first -> first.server().equals(server.server()) && first.freeBytes() <= Costs.NOISE_BYTES);
    }

    /** Sets the cap, once the clients are connected and the keys written. There is a {@link #problem} if not even one operation fits. */
    public synchronized InFlightCap capOf(
            final LoadPlan plan, final boolean isPreloaded, final int connectionsPerClient) {
        if (!isGuarding) {
            return InFlightCap.NONE;
        }
        look();
        final long operations = plan.closed() ? plan.operations() : plan.maxInsertingOperations();
        final OperationSizes sizes = OperationSizes.of(
                plan.workload(), operations, isPreloaded ? new IntSummaryStatistics() : throttle.found());
        if (!counts(ServerState.Accounting.DATA_AND_BUFFERS)) {
            return sizes.writes() ? InFlightCap.of(sizes, false, roomBytes) : InFlightCap.NONE;
        }
        final InFlightCap cap = InFlightCap.of(sizes, true, room.after(newBytes));
        bufferBytes = Math.min(
                cap.roomBytes() / 2, (long) plan.maxInFlight() * sizes.keysAtOnce() * Costs.buffered(sizes.usual()));
        fullestAtStart = fullest();
        overwrites = overwritesOf(
                plan.workload(),
                isPreloaded || throttle.found().getCount() > 0,
                (long) Math.min(plan.clients(), cap.operations()) * connectionsPerClient);
        admits(Math.max(Costs.buffered(sizes.largestRead()), Costs.written(sizes.largestWrite())));
        return cap;
    }

    private @Nullable OverwriteGrowth overwritesOf(
            final Workload workload, final boolean keysExist, final long connections) {
        final Room.Reading first = fullestAtStart;
        if (first == null
                || !OverwriteGrowth.isPossibleIn(workload)
                || connections * Costs.written(workload.valueSizes().max()) <= roomBytes / LookSchedule.STEP_SHARE) {
            return null;
        }
        final OverwriteGrowth growth = new OverwriteGrowth(workload, keysExist, connections, traffic.generators());
        growth.onLook(0, first.space().freeBytes());
        return growth;
    }

    /** {@return the same check, which also counts the writes of a load that may grow} */
    public OperationCheck counting(final OperationCheck check, final Workload workload, final boolean isPreloaded) {
        // Such a server, etcd, keeps the values that are overwritten.
        final boolean keepsHistory =
                ServerState.spaceOf(atStart).stream().anyMatch(server -> server.keyCount() == ServerSpace.UNKNOWN_KEYS);
        final long longestWrite = Costs.written(workload.valueSizes().max());
        final boolean mayGrow = keepsHistory
                || !isPreloaded
                || longestWrite > roomBytes
                || overwrites != null
                || workload.replay() != null
                || workload.mix().hasInserts();
        return isGuarding && mayGrow && workload.mix().writes()
                ? new WriteCounter(this, keepsHistory ? Integer.MIN_VALUE : workload.keyCount(), overwrites, check)
                : check;
    }

    /** A load sends a write. Takes no lock, since a look holds that while a server is silent. */
    void onWrite(final long bytes, final boolean takesNewSpace) {
        schedule.onWrite(bytes);
        if (takesNewSpace) {
            final long sent = newData.onSent(bytes);
            final Room.Reading fullest = firstToFill;
            // This write is not held back, so the next one must fit too.
            if (fullest != null && !fullest.fits(sent + bytes, bufferBytes)) {
                stopForSpace(() -> GuardRemarks.noSpaceForRequests(fullest));
            }
        }
    }

    void onStored(final long bytes) {
        schedule.onStored(bytes);
    }

    void onAdded(final long bytes, final boolean hasSucceeded) {
        newData.onEnded(bytes, hasSucceeded);
    }

    /** Keeps a preload from outrunning the looks. It goes on after a look, whether or not a server has answered. */
    void awaitRoomToAdd(final long bytes) {
        final long deadlineNs = System.nanoTime() + Throttle.LONGEST_WAIT_NS;
        heldBackCount += isAhead(bytes) ? 1 : 0;
        while (isAhead(bytes) && problem == null && deadlineNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(GAP_NS);
            look();
        }
        schedule.onWrite(bytes);
        newData.onSent(bytes);
    }

    private boolean isAhead(final long bytes) {
        final long unseen = newData.unseenBytes();
        return unseen > 0 && unseen + bytes > Costs.allowedIn(roomBytes);
    }

    long roomBytes() {
        return roomBytes;
    }

    /** Whether an operation fits if it is alone. If not, the load must stop. */
    boolean admits(final long bytes) {
        if (bytes <= Math.max(Costs.FREE_BYTES, roomBytes) || allowsLargeReads || traffic.use() == Use.CLEANS_UP) {
            return true;
        }
        synchronized (this) {
            look();
            return fitsOrStops(bytes, fullest());
        }
    }

    /** The same for a measured write, without a look. The last one may have counted the load's own buffers. */
    boolean admitsAtOnce(final int length) {
        final long bytes = Costs.written(length);
        final Room.Reading first = fullestAtStart;
        if (bytes <= Costs.FREE_BYTES || first == null) {
            return true;
        }
        return fitsOrStops(bytes, first)
                && growthFitsOrStops(length, first.space())
                && fitsOrStops(bytes - bufferBytes, fullestNow);
    }

    private boolean growthFitsOrStops(final int length, final ServerSpace first) {
        final OverwriteGrowth growth = overwrites;
        if (growth == null || growth.fitsSinceLastLook(length)) {
            return true;
        }
        final long needed = growth.neededSinceStart(length, first.share());
        if (needed > first.freeBytes()) {
            stopForSpace(() -> GuardRemarks.noSpaceForLongValues(first, needed));
        }
        return needed <= first.freeBytes();
    }

    private Room.@Nullable Reading fullest() {
        return room.latest().stream()
                .filter(reading -> !isFullCache(reading.space()))
                .min(Comparator.comparingLong(reading -> reading.space().freeBytes()))
                .orElse(null);
    }

    private boolean fitsOrStops(final long bytes, final Room.@Nullable Reading server) {
        if (server == null || bytes <= server.space().freeBytes() / traffic.generators()) {
            return true;
        }
        stopForSpace(() -> GuardRemarks.noSpaceForOperation(server, bytes));
        return false;
    }

    /** The servers have turned out to hold only the load's own keys. */
    public void stopGuarding() {
        isGuarding = false;
    }

    /** {@return why the load must stop, with the fix; null while it may go on} */
    public @Nullable String problem() {
        final Remark found = problem;
        return found == null ? null : found.text();
    }

    /** Runs an action when the load must stop; at once if it must already. */
    @SuppressWarnings("FutureReturnValueIgnored") // it only stops a load
    public void onStop(final Runnable action) {
        stopped.thenRun(action);
    }

    /** {@return a remark if a preload has had to wait for room} Ask on its thread. */
    public Optional<Remark> heldBack() {
        return heldBackCount == 0 ? Optional.empty() : Optional.of(GuardRemarks.heldBack(heldBackCount, roomBytes));
    }

    /** Makes {@link #problem} reflect all harm so far. */
    public synchronized void lookAtSignals() {
        if (!atStart.isEmpty()) {
            read().forEach(this::noteSignals);
        }
    }

    /** Takes a last look, and returns all that there is to say of the servers. */
    public synchronized List<Remark> finish() {
        lookAtSignals();
        isFinished = true;
        return Stream.of(
                        Stream.ofNullable(problem),
                        log.remarks().stream(),
                        silent.stream().map(GuardRemarks::silent),
                        Stream.ofNullable(isUnwatched ? GuardRemarks.unwatched() : null))
                .flatMap(part -> part)
                .toList();
    }

    /** {@return the content of {@link #MEMBER}} */
    public synchronized List<Map<String, Object>> members() {
        return log.members();
    }

    /** {@return how to go on after a server has had too little room} */
    public static String adviceOn(final ServerSpace server) {
        return GuardRemarks.adviceOn(server);
    }

    private synchronized void noteUnwatched() {
        if (!isUnwatched && traffic.use() != Use.CLEANS_UP) {
            isUnwatched = true;
            warn.accept(GuardRemarks.unwatched().text());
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

    synchronized void look() {
        if (isClosed) {
            return;
        }
        // Before the question: its answer reflects only what had ended by then.
        final long nowNs = System.nanoTime();
        final long seen = newData.beginLook(nowNs);
        final OverwriteGrowth growth = overwrites;
        final long acknowledged = growth == null ? 0 : growth.acknowledgedBytes();
        judge(read(), seen);
        final Room.Reading fullest = fullestNow;
        if (growth != null && fullest != null && fullest.atNs() - nowNs >= 0) {
            growth.onLook(acknowledged, fullest.space().freeBytes());
        }
    }

    private synchronized void judge(final List<ServerState> states, final long seen) {
        states.forEach(this::noteSignals);
        final long nowNs = System.nanoTime();
        states.stream()
                .filter(this::isGuarded)
                .forEach(state -> judgeSpace(state, room.add(Objects.requireNonNull(state.space()), seen, nowNs)));
        if (isGuarding) {
            silent.addAll(room.silent(nowNs));
        }
        firstToFill = room.firstToFill(nowNs);
        fullestNow = fullest();
        roomBytes = isGuarding ? room.after(0) : Long.MAX_VALUE;
        // After the room, or a preload could spend the old room again.
        newData.endLook(seen);
        schedule.onLook(roomBytes);
    }

    private boolean isGuarded(final ServerState state) {
        return isGuarding && state.space() != null && !unguarded.contains(state.server());
    }

    private void noteSignals(final ServerState state) {
        log.add(state).forEach(remark -> warn.accept(remark.text()));
        if (isGuarded(state) && isHarmed(state.server(), evictsAnyway(Objects.requireNonNull(state.space())))) {
            stop(GuardRemarks.harmed(state.server(), Objects.requireNonNull(state.space())));
        }
    }

    private boolean isHarmed(final String server, final boolean evictsAnyway) {
        // Reads within the cap add nothing to what a server loses anyway.
        return !(traffic.use() == Use.READS && log.hasLostBefore(server)) && log.isHarmed(server, evictsAnyway);
    }

    private void judgeSpace(final ServerState state, final Room.Reading reading) {
        final ServerSpace server = reading.space();
        // The next step may be as large as the last one, unless that may have been buffers.
        final long step =
                state.accounting() == ServerState.Accounting.DATA_AND_BUFFERS ? Costs.NOISE_BYTES : reading.stepBytes();
        final boolean hasGrown = reading.firstFreeBytes() - server.freeBytes() > Costs.NOISE_BYTES
                || server.keyCount() == ServerSpace.UNKNOWN_KEYS;
        if (traffic.use() == Use.WRITES
                && hasGrown
                && !isConnecting
                && !evictsAnyway(server)
                && server.freeBytes() <= Room.marginOf(reading.firstFreeBytes()) + step) {
            stopForSpace(() -> GuardRemarks.nearlyFull(reading));
        }
    }

    /** Unlike harm, it replaces no other reason. */
    private void stopForSpace(final Supplier<Remark> why) {
        if (problem == null) {
            stop(why.get());
        }
    }

    private void stop(final Remark why) {
        if (traffic.use() != Use.CLEANS_UP && !isFinished) {
            problem = why;
            stopped.complete(true);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        schedule.wake();
    }
}
