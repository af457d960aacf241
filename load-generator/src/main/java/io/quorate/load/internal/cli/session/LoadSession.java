package io.quorate.load.internal.cli.session;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.load.internal.check.EarlierWrites;
import io.quorate.load.internal.cli.option.load.LoadTestOptions;
import io.quorate.load.internal.cli.option.load.OutputOptions;
import io.quorate.load.internal.cli.option.load.TargetName;
import io.quorate.load.internal.counter.CounterReader;
import io.quorate.load.internal.counter.Counters;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.engine.Preload;
import io.quorate.load.internal.guard.InFlightCap;
import io.quorate.load.internal.guard.ServerWatch;
import io.quorate.load.internal.report.TargetText;
import io.quorate.load.internal.target.DocumentTarget;
import io.quorate.load.internal.target.QuorateTarget;
import io.quorate.load.internal.target.ReplicaView;
import io.quorate.load.internal.warmup.Compilers;
import io.quorate.load.internal.warmup.Warmed;
import io.quorate.load.internal.warmup.Warming;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetEvents;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** An open target for loads, until it is closed or interrupted by Ctrl-C. */
public final class LoadSession implements AutoCloseable {

    static final int PRELOAD_CONCURRENCY = 32;
    /** Message of a command that was interrupted before its load. */
    public static final String INTERRUPTED_EARLY = "interrupted before the load started";

    private static final long LONGEST_WRITE_MARGIN_NS = TimeUnit.SECONDS.toNanos(5);

    private final CommandSpec spec;
    private final ClientOptions client;
    private final OutputOptions output;
    private final Interruption interruption;
    private final String name;
    private final TargetName.Kind kind;
    private final boolean isWarmupAuto;
    private final boolean isLasting;
    private final boolean isGuarded;
    private final boolean mustFit;
    private final OpenClients clients;
    private final Target target;
    private final Compilers compilers;
    private InFlightCap cap = InFlightCap.NONE;
    private boolean hasPreloaded;
    private ServerWatch space = ServerWatch.none();

    /** Opens the target with one client. {@link #guard} connects the others. */
    public LoadSession(
            final CommandSpec spec,
            final LoadTestOptions options,
            final Workload workload,
            final int maxInFlight,
            final Path logs,
            final TargetEvents events)
            throws InterruptedException {
        this.spec = spec;
        this.name = options.target().text();
        this.kind = options.target().kind();
        this.isWarmupAuto = options.load().isWarmupAuto();
        this.isLasting = options.target().isLasting();
        this.isGuarded = isLasting && !options.workload().keySpace().mayOverwrite();
        this.mustFit = isLasting && !options.workload().keySpace().mayOverflow();
        this.client = options.client();
        this.output = options.output();
        this.interruption = Interruption.listen(output::say);
        final TargetOpener opener =
                new TargetOpener(spec, client, Math.max(maxInFlight, PRELOAD_CONCURRENCY), output::say);
        this.clients = interruption.whileOpening(
                () -> opener.openClients(options.target(), options.clients().most(), workload, events, logs),
                INTERRUPTED_EARLY);
        this.target = clients.all().get(0);
        this.compilers = Compilers.with(target instanceof QuorateTarget own ? own.processIds() : List.of());
        final String facts = TargetText.line(target);
        if (!facts.isEmpty()) {
            output.say(name + ": " + facts);
        }
    }

    /** {@return all clients of the target} */
    public List<Target> clients() {
        return clients.all();
    }

    /** Runs an action for each client, now or as soon as it is connected. */
    public void forEachClient(final Consumer<Target> action) {
        clients.forEach(action);
    }

    /** Sets the in-flight cap for the largest load, after any preload, and returns that load within it. Fails with {@link CommandFailure}. */
    public LoadPlan fit(final LoadPlan asked) {
        cap = space.limit(asked, hasPreloaded, SpaceGuard.connectionsOf(target));
        requireSpace();
        if (cap.operations() < asked.maxInFlight()) {
            output.say(cap.describe(asked));
        }
        return asked.cappedAt(cap.operations());
    }

    /** {@return the cap that {@link #fit} has set} */
    public InFlightCap cap() {
        return cap;
    }

    /** {@return the same check, as a load has to use it} */
    public OperationCheck watched(final OperationCheck check, final Workload workload) {
        return space.counting(check, workload, hasPreloaded);
    }

    /** {@return the target, by its first client} */
    public Target target() {
        return target;
    }

    /** {@return what the target tells of its replicas; null if it does not know any} */
    public @Nullable ReplicaView replicas() {
        return target instanceof ReplicaView view ? view : null;
    }

    /** {@return whether gets return what was written, so that keys can be written first and reads be checked} */
    public boolean keepsValues() {
        return target.promise() != Promise.NONE;
    }

    /** {@return what a report says of the target} It is saved at the start, so that even a killed run can be cleaned up. */
    public Map<String, Object> described(final Workload workload) {
        final Map<String, Object> members = new LinkedHashMap<>(TargetText.members(name, target));
        members.put("runNumber", workload.runNumber());
        final Replay replay = workload.replay();
        if (replay != null) {
            members.put("keyPrefix", replay.trace().keyPrefix());
            members.put("ttlsReplayed", replay.trace().expiringPuts() > 0 && target.hasTtls());
        }
        return members;
    }

    /** {@return the handler of Ctrl-C} */
    public Interruption interruption() {
        return interruption;
    }

    /** Runs an action when loads must end: at Ctrl-C, or before a server is full. */
    public void onStop(final Runnable action) {
        interruption.onRequest(action);
        space.onStop(action);
    }

    /** {@return whether loads must end} */
    public boolean isStopped() {
        return interruption.isRequested() || space.problem() != null;
    }

    /** {@return what watches the servers, from {@link #guard} on} */
    public ServerWatch watch() {
        return space;
    }

    private void requireSpace() {
        final String problem = space.problem();
        if (problem != null) {
            throw new CommandFailure(ExitCode.USAGE, problem);
        }
    }

    /** Reports nodes that this session started and that stopped by themselves. */
    public void warnOfCasualties() {
        final ReplicaView replicas = replicas();
        final String casualties = replicas == null ? null : replicas.casualties();
        if (casualties != null) {
            spec.commandLine().getErr().println("quorate: " + casualties);
        }
    }

    /**
     * Comes before the first write: see {@link WriteGuard} and {@link SpaceGuard}. It connects the other clients if they fit.
     * Fails with {@link CommandFailure}.
     *
     * @return what other runs had written; null if it has not looked
     */
    public @Nullable EarlierWrites guard(
            final Workload workload,
            final boolean isPreloaded,
            final long operations,
            final int shard,
            final int shards)
            throws InterruptedException {
        final long timeoutNs = client.timeout().toNanos() + LONGEST_WRITE_MARGIN_NS;
        if (!isLasting) {
            clients.connectAll(interruption::isRequested);
            return null;
        }
        space = ServerWatch.start(
                target,
                new ServerWatch.Traffic(
                        workload,
                        SpaceGuard.writes(workload, isPreloaded) ? ServerWatch.Use.WRITES : ServerWatch.Use.READS,
                        shards),
                mustFit,
                output::say);
        if (mustFit) {
            new SpaceGuard(target, space, timeoutNs, interruption::isRequested)
                    .check(workload, isPreloaded, operations, clients.count());
            requireSpace();
        }
        if (clients.count() > 1) {
            space.onConnecting();
            clients.connectAll(interruption::isRequested);
            space.onConnected();
        }
        final WriteGuard guard =
                new WriteGuard(space.bound(target), timeoutNs, interruption::isRequested, shard, shards);
        try {
            return isGuarded ? guard.check(workload, isPreloaded) : guard.look(workload);
        } catch (final CommandFailure e) {
            // Its reads may have found no room.
            requireSpace();
            throw e;
        }
    }

    /** Writes this generator's keys of a workload. Fails with {@link CommandFailure}. */
    public Preload preload(final Workload workload, final int shard, final int shards) throws InterruptedException {
        final long startNs = System.nanoTime();
        final Preload preload = new Preload(
                        workload,
                        aroundLoad(workload),
                        PRELOAD_CONCURRENCY,
                        client.timeout().toNanos() + LONGEST_WRITE_MARGIN_NS)
                .shard(shard, shards);
        final PreloadProgress shown = new PreloadProgress(System.err, output.style(), workload.preloadedKeys());
        final String problem = preload.run(shown::begun, this::isStopped);
        shown.end();
        if (problem != null) {
            space.lookAtSignals();
        }
        requireSpace();
        if (problem != null) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, "the keys could not be written: " + problem);
        }
        if (interruption.isRequested()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, INTERRUPTED_EARLY);
        }
        output.say(String.format(
                Locale.ROOT,
                "%,d keys written in %.1f s",
                preload.written(),
                (System.nanoTime() - startNs) / (double) TimeUnit.SECONDS.toNanos(1)));
        if (preload.hidden() > 0) {
            output.say(hidden(preload));
        }
        hasPreloaded = true;
        return preload;
    }

    /**
     * Reads this generator's counters before a load, so that its first compare-and-sets expect the right numbers. Without
     * a preload it reads a sample. A target refuses a key that holds other data. Fails with {@link CommandFailure}.
     */
    public void learnCounters(
            final Workload workload,
            final Counters counters,
            final boolean isPreloaded,
            final int shard,
            final int shards)
            throws InterruptedException {
        final IntPredicate isOwn = key -> Workload.owner(key, shards) == shard;
        final BitSet sample = new BitSet();
        WriteGuard.sample(0, workload.keyCount()).filter(isOwn).forEach(sample::set);
        final String problem = readCounters(workload, counters, isPreloaded ? isOwn : sample::get);
        if (interruption.isRequested()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, INTERRUPTED_EARLY);
        }
        if (problem != null) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, "the counters could not be read: " + problem);
        }
    }

    /** Reads the chosen counters. Returns why not all were read, or null. */
    public @Nullable String readCounters(final Workload workload, final Counters counters, final IntPredicate isChosen)
            throws InterruptedException {
        final long timeoutNs = client.timeout().toNanos() + LONGEST_WRITE_MARGIN_NS;
        return new CounterReader(target, workload, counters, PRELOAD_CONCURRENCY, timeoutNs)
                .read(isChosen, interruption::isRequested);
    }

    /** {@return a reader of the workload's keys on this target} */
    public KeyReader keyReader(final Workload workload, final KeyReader.Judge judge) {
        return new KeyReader(
                aroundLoad(workload), workload, judge, client.timeout().toNanos() + LONGEST_WRITE_MARGIN_NS);
    }

    private Target aroundLoad(final Workload workload) {
        return space.bound(workload.mix().hasDocuments() ? new DocumentTarget(target) : target);
    }

    /** {@return how long the JIT compilers of this program and of the nodes that it started have worked} */
    public long compilingNs() {
        return compilers.busyNs();
    }

    /** {@return whether this session has made the target, so that a load on it disturbs nobody} */
    public boolean ownsTarget() {
        return switch (kind) {
            case LOCAL, IN_PROCESS, NO_OP -> true;
            // A simulated server that is sent more than it can serve would start the load with a queue.
            case SERVERS, PLUGIN, SIMULATED -> false;
        };
    }

    /**
     * Does the first part of {@code --warmup auto}. Fails with {@link CommandFailure} if it is interrupted.
     *
     * @param load what follows
     * @param limit the time that there is
     * @return what it did; null if nothing was to be done
     */
    public @Nullable Warmed warm(final LoadPlan load, final OperationCheck check, final Duration limit) {
        final Warming warming = isWarmupAuto
                ? Warming.before(load, ownsTarget() ? Warming.Owner.RUN : Warming.Owner.USER, limit)
                : null;
        if (warming == null) {
            return null;
        }
        output.say("warming until speed and JIT compilation are steady, for at most "
                + TimeUnit.NANOSECONDS.toSeconds(warming.plan().totalNs()) + " s");
        final Warmed warmed = warming.run(clients(), check, compilers::busyNs, this::onStop);
        requireSpace();
        if (interruption.isRequested()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, INTERRUPTED_EARLY);
        }
        output.say(String.format(
                Locale.ROOT,
                "%s after %.1f s and %,d operations",
                warmed.isSteady() ? "steady" : "not yet steady",
                warmed.elapsedNs() / (double) TimeUnit.SECONDS.toNanos(1),
                warmed.operations()));
        return warmed;
    }

    /** {@return an explanation for keys that already had newer versions} */
    public static String hidden(final Preload preload) {
        return String.format(
                Locale.ROOT,
                "%,d of them already had a newer version, by another writer whose clock is or was ahead, so gets"
                        + " do not return the new values. Wait until that time, or remove versions that are far ahead with"
                        + " 'quorate purge'",
                preload.hidden());
    }

    @Override
    public void close() {
        space.close();
        clients.close();
    }
}
