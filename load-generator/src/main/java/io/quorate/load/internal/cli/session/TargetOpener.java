package io.quorate.load.internal.cli.session;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.option.TransportKind;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.error.QuorateException;
import io.quorate.load.internal.check.RegisterCheck;
import io.quorate.load.internal.cli.option.load.TargetName;
import io.quorate.load.internal.cli.option.load.TargetRules;
import io.quorate.load.internal.counter.Counters;
import io.quorate.load.internal.counter.ExpiringCheck;
import io.quorate.load.internal.target.NoOpTarget;
import io.quorate.load.internal.target.QuorateTarget;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Opens what a command names by {@code --target}: the one place where it matters what that is. */
public final class TargetOpener {

    private final CommandSpec spec;
    private final int maxInFlight;
    private final ClientFactory clients;
    private final Consumer<String> say;

    /** Prepares to open a target for so many operations at a time; the consumer is told what takes time. */
    public TargetOpener(
            final CommandSpec spec, final ClientOptions options, final int maxInFlight, final Consumer<String> say) {
        this.spec = spec;
        this.maxInFlight = maxInFlight;
        this.clients = new ClientFactory(spec, options, maxInFlight);
        this.say = say;
    }

    /** Opens a target that is there already, in the same way. */
    public Target open(final TargetName name, final Workload workload) throws InterruptedException {
        return open(name, workload, TargetEvents.NONE, Path.of(""));
    }

    /**
     * Starts what is not there yet, and connects to it. Fails with {@link CommandFailure}, with what a Quorate client
     * throws, or with a usage error. It also fails if the target cannot do what a workload wants.
     *
     * @param logs where nodes that it starts write what they have to say
     */
    public Target open(final TargetName name, final Workload workload, final TargetEvents events, final Path logs)
            throws InterruptedException {
        final AtomicBoolean isOpening = new AtomicBoolean(name.kind() == TargetName.Kind.PLUGIN);
        final Target target = create(
                name, clients.forGetsOf(workload.mix().maxKeysAtOnce()), showingWarnings(events, isOpening), logs);
        if (target instanceof QuorateTarget quorate && workload.hasAtomicValues()) {
            quorate.useAtomicValues();
        }
        boolean isConnected = false;
        try {
            target.connect();
            requireFit(name, target, workload.replay());
            requireAble(name, target.capabilities(), workload);
            requireCounters(name, target, workload);
            requireDocuments(name, target, workload);
            requireMultiGets(name, target, workload);
            requireTtls(name, target, workload);
            requireExpiring(name, workload, OperationType.LOCK, target.hasLocks());
            requireExpiring(name, workload, OperationType.LIMIT, target.hasRateLimits());
            requireHeap(name, workload);
            isConnected = true;
            return target;
        } catch (final TargetException e) {
            if (e.getCause() instanceof QuorateException quorate) {
                // The command line has specific errors for these, for example for options that do not fit the cluster.
                throw quorate;
            }
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, String.valueOf(e.getMessage()), e);
        } finally {
            isOpening.set(false);
            if (!isConnected) {
                target.close();
            }
        }
    }

    /** Opens a target in the same way, and connects the first of so many clients. */
    OpenClients openClients(
            final TargetName name, final int count, final Workload workload, final TargetEvents events, final Path logs)
            throws InterruptedException {
        final Target first = open(name, workload, events, logs);
        return new OpenClients(first, count, () -> switch (name.kind()) {
            case SERVERS, LOCAL, IN_PROCESS -> ((QuorateTarget) first).sibling();
            case PLUGIN -> name.plugin(spec, clients.options(), maxInFlight, events);
            // These have no connections, and a second one would be another server.
            case NO_OP, SIMULATED -> first;
        });
    }

    /** While a plugin connects, no run records events yet, and its warnings say what will not be checked. */
    private TargetEvents showingWarnings(final TargetEvents events, final AtomicBoolean isOpening) {
        return (kind, node, detail) -> {
            if (isOpening.get() && kind.equals("client-warning")) {
                spec.commandLine().getErr().println("quorate: warning: " + (node == null ? "" : node + ": ") + detail);
            }
            events.event(kind, node, detail);
        };
    }

    private void requireHeap(final TargetName name, final Workload workload) {
        final long neededBytes = ValueHeap.neededBytes(name, workload, maxInFlight);
        final long heapBytes = Runtime.getRuntime().maxMemory();
        if (neededBytes > heapBytes) {
            final Replay replay = workload.replay();
            throw new UsageError(
                    spec,
                    String.format(
                            Locale.ROOT,
                            "%s with %,d operations in flight needs %,d MiB, and the Java heap has %,d:"
                                    + " lower the size or --max-in-flight, or raise -Xmx in QUORATE_JAVA_OPTS",
                            replay == null
                                    ? "--value-size=" + workload.valueSizes()
                                    : "--trace=" + replay.trace().file(),
                            maxInFlight,
                            (neededBytes >> 20) + 1,
                            heapBytes >> 20));
        }
    }

    private void requireAble(final TargetName name, final Capabilities can, final Workload workload) {
        if (workload.mix().includes(OperationType.DELETE) && !can.deletes()) {
            throw cannotDo(name, workload, "deletes");
        }
        requireAtMost("--key-size", workload.keySize(), can.maxKeyBytes(), name);
        requireAtMost("--value-size", workload.valueSizes().max(), can.maxValueBytes(), name);
    }

    private void requireCounters(final TargetName name, final Target target, final Workload workload) {
        if (!workload.mix().hasCounters()) {
            return;
        }
        if (!target.hasCounters()) {
            throw cannotDo(name, workload, "cas or increment");
        }
        requireHeapForKeys(workload, Counters.BYTES_PER_KEY, "cas or increment", "counters");
    }

    private void requireDocuments(final TargetName name, final Target target, final Workload workload) {
        if (!workload.mix().hasDocuments()) {
            return;
        }
        if (!target.hasDocuments()) {
            throw cannotDo(name, workload, "update or create");
        }
        requireHeapForKeys(workload, Counters.BYTES_PER_KEY, "update or create", "documents");
    }

    private void requireExpiring(
            final TargetName name, final Workload workload, final OperationType type, final boolean isAble) {
        if (workload.mix().includes(type)) {
            if (!isAble) {
                throw cannotDo(name, workload, type.label() + "s");
            }
            requireHeapForKeys(workload, ExpiringCheck.BYTES_PER_KEY, type.label(), type.label() + "s");
        }
    }

    private void requireFit(final TargetName name, final Target target, final @Nullable Replay replay) {
        if (replay == null) {
            return;
        }
        final String lack = TraceFit.problem(replay, target, name.text(), target instanceof QuorateTarget);
        final String problem = lack != null
                ? lack
                : TraceFit.heapProblem(
                        replay,
                        target.promise() != Promise.NONE,
                        maxInFlight,
                        Runtime.getRuntime().maxMemory());
        if (problem != null) {
            throw new UsageError(spec, "--trace=" + replay.trace().file() + ": " + problem);
        }
    }

    private void requireMultiGets(final TargetName name, final Target target, final Workload workload) {
        if (workload.mix().includes(OperationType.MGET) && !target.hasMultiGets()) {
            throw cannotDo(name, workload, "multi-gets");
        }
    }

    private void requireTtls(final TargetName name, final Target target, final Workload workload) {
        if (workload.ttlMs() == 0
                || (!workload.mix().hasPlainKeys() && !workload.mix().hasCounters())) {
            return;
        }
        if (!target.hasTtls()) {
            throw new UsageError(spec, "--ttl needs TTLs, which " + name.text() + " does not have: leave it out");
        }
        requireHeapForKeys(workload, RegisterCheck.EXPIRY_BYTES_PER_KEY, "--ttl", "keys");
    }

    private ParameterException cannotDo(final TargetName name, final Workload workload, final String operations) {
        return new UsageError(
                spec,
                "--mix=" + workload.mix() + " has " + operations + ", which " + name.text()
                        + " cannot do: leave them out");
    }

    private void requireHeapForKeys(
            final Workload workload, final long bytesPerKey, final String feature, final String what) {
        final long maxKeys = Runtime.getRuntime().maxMemory() / 2 / bytesPerKey;
        if (workload.keyCount() > maxKeys) {
            throw new UsageError(
                    spec,
                    String.format(
                            Locale.ROOT,
                            "--keys=%d with %s: the Java heap has space for %,d %s; lower it, or raise"
                                    + " -Xmx in QUORATE_JAVA_OPTS",
                            workload.keyCount(),
                            feature,
                            maxKeys,
                            what));
        }
    }

    private void requireAtMost(final String option, final int bytes, final int most, final TargetName name) {
        if (bytes > most) {
            throw new UsageError(
                    spec, option + " must be at most " + most + " for " + name.text() + ", and is " + bytes);
        }
    }

    private Target create(
            final TargetName name, final ClientFactory clients, final TargetEvents events, final Path logs) {
        return switch (name.kind()) {
            case NO_OP -> new NoOpTarget();
            case SIMULATED -> name.simulatedServer();
            case LOCAL -> quorate(name, new LocalCluster(clients, logs, name.data(), say), events);
            case IN_PROCESS -> quorate(name, new InProcessCluster(clients, name.data(), say), events);
            case PLUGIN -> {
                say.accept("connecting to " + name.text());
                yield name.plugin(spec, clients.options(), maxInFlight, events);
            }
            case SERVERS -> quorate(name, servers(name), events);
        };
    }

    private QuorateTarget.Cluster servers(final TargetName name) {
        final ConnectionOptions reach = clients.options().reach();
        say.accept("connecting to " + name.text());
        final QuorateTarget.Cluster connection =
                listener -> clients.connect(name.text(), reach.dialTimeout(), listener);
        return reach.transportKind() == TransportKind.REDIS
                ? new RedisReplicas(connection, reach.redisServers())
                : new NodeReplicas(connection, () -> clients.connectForSpace(name.text()));
    }

    private Target quorate(final TargetName name, final QuorateTarget.Cluster cluster, final TargetEvents events) {
        return new QuorateTarget(
                cluster, TargetRules.promise(clients.options()), TargetRules.limits(clients.options(), name), events);
    }
}
