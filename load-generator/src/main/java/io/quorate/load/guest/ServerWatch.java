package io.quorate.load.guest;

import io.quorate.load.target.ForwardingTarget;
import io.quorate.load.verdict.Remark;
import io.quorate.load.verdict.RemarkKind;
import io.quorate.load.workload.Footprint;
import io.quorate.load.workload.Workload;
import io.quorate.target.ServerSignal;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Watches the servers while a command uses them. It reports what they signal. For those that hold other keys, it also bounds the bytes in
 * flight, and stops the load before they are full, or as soon as they lose anything.
 *
 * <p><b>Threads.</b> Thread-safe. It has a thread of its own.
 */
public final class ServerWatch implements AutoCloseable {

    /** The member of a result file with each signal before and after the load. */
    public static final String MEMBER = "serverSignals";

    private static final long MAX_MARGIN_BYTES = 32 << 20;
    private static final int MARGIN_SHARE = 16;

    /** A server's buffers come and go by so much. */
    private static final long NOISE_BYTES = 128 << 10;

    private static final long FASTEST_BYTES_PER_MS = 2_000_000;
    private static final long SHORTEST_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 500;
    private static final long GAP_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final double MEGABYTE = 1e6;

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
    public record Traffic(Use use, double meanValueBytes, int longestValueBytes, long keysInFlight, int generators) {
        /** Describes the traffic of a workload. */
        public Traffic(final Workload workload, final Use use, final int maxInFlight, final int generators) {
            this(
                    use,
                    Footprint.meanValueBytes(workload),
                    workload.valueSizes().max(),
                    (long) maxInFlight * Math.max(1, workload.mix().maxKeysAtOnce()),
                    generators);
        }
    }

    private record Mark(long atNs, long writtenBytes) {}

    private final Supplier<List<ServerState>> reader;
    private final Traffic traffic;
    private final Consumer<String> warn;
    private final List<ServerState> atStart;
    private final ServerLog log = new ServerLog();
    private final Room room = new Room();
    private final Set<String> silent = new TreeSet<>();
    private final Map<String, Long> firstFree = new HashMap<>();
    private final Map<String, Long> lastFree = new HashMap<>();
    private final Set<String> unguarded = new HashSet<>();
    private final Set<String> evictingCaches = new HashSet<>();
    private final Queue<Mark> marks = new ArrayDeque<>();
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private final Semaphore wanted = new Semaphore(0);
    private final @Nullable ByteBudget budget;
    private volatile @Nullable Remark problem;
    private volatile long roomBytes = Long.MAX_VALUE;
    private volatile boolean isGuarding;
    private volatile boolean isClosed;
    private long seenBytes;
    private boolean isUnwatched;

    /** What is found after the last look would change a result that has been told. */
    private boolean isFinished;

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
            } else if (space != null
                    && state.signals().stream()
                            .anyMatch(signal -> signal.kind() == ServerSignal.Kind.LOSS && signal.count() > 0)) {
                evictingCaches.add(state.server());
            }
        }
        this.isGuarding = guards && ServerState.spaceOf(atStart).size() > unguarded.size();

        this.budget = isGuarding
                ? new ByteBudget(
                        new ReplySizes(traffic.meanValueBytes(), traffic.longestValueBytes()),
                        counts(ServerState.Accounting.DATA_AND_BUFFERS),
                        traffic.keysInFlight(),
                        wanted::release)
                : null;
    }

    /** {@return one for a target that nobody else uses} */
    public static ServerWatch none() {
        return new ServerWatch(List::of, new Traffic(Use.READS, 0, 0, 1, 1), false, line -> {});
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

    /** {@return the servers at the first look} */
    public List<ServerState> atStart() {
        return atStart;
    }

    /** {@return the same client, within the budget of this watch} Everything that a command sends has to go through it. */
    public Target bound(final Target client) {
        final ByteBudget shared = budget;
        return shared == null || !isGuarding
                ? client
                : new ForwardingTarget(client) {
                    @Override
                    public Call newCall(final Completion completion) {
                        return new BudgetedCall(shared, client, completion);
                    }
                };
    }

    /** Whether a read that does not fit is sent alone, and stops nothing. That is the only way to learn whose keys a full server holds. */
    public void allowLargeReads(final boolean isAllowed) {
        if (budget != null) {
            budget.admitAnyAlone(isAllowed);
        }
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

    /** {@return how many operations have had to wait for room so far} */
    public long heldBackCount() {
        return budget == null ? 0 : budget.heldBackCount();
    }

    /** {@return a remark if operations have had to wait since that count was read} */
    public Optional<Remark> heldBackSince(final long earlierCount) {
        final long count = heldBackCount() - earlierCount;
        return count == 0
                ? Optional.empty()
                : Optional.of(RemarkKind.HELD_BACK.format(
                        "the load was slowed: %,d requests waited for room on a server with %,.1f MB free, which counts in their times; use fewer in flight, or a server with more room",
                        count, roomBytes / MEGABYTE));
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
                        silent.stream()
                                .map(server -> RemarkKind.UNWATCHED.format(
                                        "server %s did not tell how full it is for over %d s, and was not guarded meanwhile",
                                        server, Room.LONGEST_SILENCE.toSeconds())),
                        Stream.ofNullable(isUnwatched ? unwatched() : null))
                .flatMap(part -> part)
                .toList();
    }

    /** {@return the content of {@link #MEMBER}} */
    public synchronized List<Map<String, Object>> members() {
        return log.members();
    }

    /** {@return how to go on after a server has had too little room} */
    public static String adviceOn(final ServerSpace server) {
        return server.keyCount() == ServerSpace.UNKNOWN_KEYS
                ? "free space by 'quorate clean' and then a compaction and a defragmentation, or add --allow-overflow if the server may become read-only"
                : "remove the keys of loads with 'quorate clean', or add --allow-overflow if other keys may be lost";
    }

    private static Remark unwatched() {
        return RemarkKind.UNWATCHED.of(
                "the target does not tell how full it is, so nothing stops a load that fills it: watch its memory and disks");
    }

    private synchronized void noteUnwatched() {
        if (!isUnwatched && traffic.use() != Use.CLEANS_UP) {
            isUnwatched = true;
            warn.accept(unwatched().text());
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

    /** Each look disturbs the measurement a little, so there are few unless the budget asks. */
    private void keepLooking() {
        try {
            while (!isClosed) {
                if (wanted.tryAcquire(
                        Math.max(SHORTEST_PAUSE_MS, Math.min(LONGEST_PAUSE_MS, roomBytes / FASTEST_BYTES_PER_MS)),
                        TimeUnit.MILLISECONDS)) {
                    wanted.drainPermits();
                }
                look();
                LockSupport.parkNanos(GAP_NS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void look() {
        if (isClosed) {
            return;
        }
        // Both before the question: its answer reflects only what had ended by then.
        final long stuckBytes = budget == null ? 0 : budget.stuckBytes();
        final long nowNs = System.nanoTime();
        marks.add(new Mark(nowNs, budget == null ? 0 : budget.writtenBytes()));
        final long delayNs = counts(ServerState.Accounting.DELAYED_DATA) ? DELAY_NS : 0;
        while (!marks.isEmpty() && nowNs - marks.element().atNs() >= delayNs) {
            seenBytes = marks.remove().writtenBytes();
        }
        judge(read(), stuckBytes);
    }

    private synchronized void judge(final List<ServerState> states, final long stuckBytes) {
        states.forEach(this::noteSignals);
        final List<ServerState> guarded =
                states.stream().filter(this::isGuarded).toList();
        guarded.forEach(state -> judgeSpace(state, Objects.requireNonNull(state.space()), stuckBytes));
        final long nowNs = System.nanoTime();
        ServerState.spaceOf(guarded).forEach(server -> room.add(server, seenBytes, nowNs));
        if (isGuarding) {
            silent.addAll(room.dropSilent(nowNs));
        }
        roomBytes = isGuarding ? room.after(seenBytes) : Long.MAX_VALUE;
        if (budget != null) {
            budget.update(roomBytes / traffic.generators(), seenBytes);
            budget.drain();
        }
    }

    private boolean isGuarded(final ServerState state) {
        return isGuarding && state.space() != null && !unguarded.contains(state.server());
    }

    private void noteSignals(final ServerState state) {
        final List<Remark> news = log.add(state);
        news.forEach(remark -> warn.accept(remark.text()));
        // Reads within the budget add nothing to what a cache evicts anyway.
        if (!news.isEmpty()
                && isGuarded(state)
                && log.isHarmed(state.server())
                && (traffic.use() == Use.WRITES || !evictingCaches.contains(state.server()))) {
            stop(RemarkKind.HARM.of("the load was stopped, because " + state.server()
                    + " has lost data or refused writes meanwhile: make it smaller, "
                    + adviceOn(Objects.requireNonNull(state.space()))));
        }
    }

    private void judgeSpace(final ServerState state, final ServerSpace server, final long stuckBytes) {
        final long free = server.freeBytes();
        // A new primary has the keys of the old one.
        final long first = firstFree.computeIfAbsent(server.server(), name -> free);
        final long last = Objects.requireNonNullElse(lastFree.put(server.server(), free), free);
        // The next step may be as large as the last one, unless the budget has exact readings to bound it.
        final long step =
                state.accounting() == ServerState.Accounting.DATA_AND_BUFFERS ? NOISE_BYTES : Math.max(0, last - free);
        final boolean hasGrown = first - free > NOISE_BYTES || server.keyCount() == ServerSpace.UNKNOWN_KEYS;
        final boolean isStuck = stuckBytes > free / traffic.generators();
        if (problem == null
                && (isStuck
                        || (traffic.use() == Use.WRITES
                                && hasGrown
                                && free <= Math.min(first / MARGIN_SHARE, MAX_MARGIN_BYTES) + step))) {
            stop(RemarkKind.NO_SPACE.format(
                    "the load was stopped, because %s had only %,.1f of %,.1f MB left%s: make it smaller, %s",
                    server.server(),
                    free / MEGABYTE,
                    first / MEGABYTE,
                    isStuck
                            ? String.format(Locale.ROOT, ", and one operation may need %,.1f MB", stuckBytes / MEGABYTE)
                            : "",
                    adviceOn(server)));
        }
    }

    private void stop(final Remark why) {
        if (traffic.use() == Use.CLEANS_UP || isFinished) {
            Objects.requireNonNull(budget).admitAnyAlone(true);
            return;
        }
        problem = why;
        stopped.complete(true);
        if (budget != null) {
            budget.stop();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        wanted.release();
        if (budget != null) {
            budget.stop();
        }
    }
}
