package io.quorate.cli.internal.operation;

import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import io.quorate.cli.support.internal.option.ClockCheck;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.FailureTolerance;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.option.TransportKind;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.Explanation;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.RingHealth;
import io.quorate.error.ConnectionFailedException;
import io.quorate.internal.files.BuildCommit;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.node.internal.RecordImport;
import io.quorate.ring.RepairAge;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.StoreCondition;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows the ring. */
@Command(
        name = "ring",
        description =
                "Shows the epoch and members of the ring and their state; with KEY, also where the key is placed.",
        footer = {
            "",
            "Examples:",
            "  quorate ring --target quorate://127.0.0.1:7001",
            "  quorate ring --target quorate://127.0.0.1:7003,127.0.0.1:7001 user/42",
            "  quorate ring --target quorate://127.0.0.1:7001 --wait-healthy 5m && restart the next node",
            "",
            "Every machine sees the same epoch, hash, token and replicas, whichever servers are listed. A"
                    + " member is shown as down if it has not answered within the dial timeout, or 2 s if that is"
                    + " shorter.",
            "",
            "The lines 'space' show how full each node is, and 'purge' what keeps it from purging dead atomic keys."
                    + " A full node counts as healthy: see docs/capacity.md. The lines 'clock' show how far each is ahead of this machine (+), or behind it (-).",
            "",
            "Further lines show each node's release, and the commit that it was built from. Both are unknown for a node"
                    + " that is down. A node inside an application has no commit. A line 'upgrade' names a node before 0.10.0, which nodes of this release refuse.",
            "",
            "The lines 'repair' show when each node last compared its keys with the other replicas: it has all writes from before then."
                    + " A line 'behind' names a node whose next comparison is overdue.",
            "",
            "The lines 'stalled' and 'damaged' name a node whose disk hangs or has a fault, and what to do. The line 'stop' tells"
                    + " whether every key keeps a majority of sound replicas if you stop one node now, and if not, why.",
            "",
            "If members have zones, the last lines show them, and whether every key keeps a majority of its replicas when one zone fails."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RingCommand implements Callable<Integer> {

    private static final int LOOK_AGAIN = -1;
    private static final long PAUSE_MS = 200;

    @Spec
    private CommandSpec spec;

    @Mixin
    private TargetOptions target;

    @Mixin
    private ConnectionOptions reach;

    @Mixin
    private KeyOptions keyOptions;

    @Option(
            names = "--wait-healthy",
            paramLabel = "DURATION",
            converter = Durations.class,
            description =
                    "Wait up to this long for all members to be up, have a vote, have compared their keys after a restart, run 0.10.0 or later, not be stalled, and refuse no writes because of a clock; exit with 1 if that does not happen.")
    private @Nullable Duration waitHealthy;

    @Option(names = "--json", description = "Print the same as one line of JSON.")
    private boolean isJson;

    @Parameters(paramLabel = "KEY", arity = "0..1", description = "Key to locate.")
    private @Nullable String key;

    @Override
    public Integer call() throws InterruptedException {
        final byte @Nullable [] bytes = keyOptions.keyIfAny(reach, key, () -> target.connect(reach));
        final long startNs = System.nanoTime();
        while (true) {
            final Duration wait = waitHealthy;
            final boolean isLast = wait == null || System.nanoTime() - startNs >= wait.toNanos();
            final int exitCode = look(bytes, wait != null, isLast);
            if (exitCode != LOOK_AGAIN) {
                return exitCode;
            }
            Thread.sleep(PAUSE_MS);
        }
    }

    /** Checks the ring once, with a new client, because a new client asks all members. */
    private int look(final byte @Nullable [] bytes, final boolean mustBeHealthy, final boolean isLast)
            throws InterruptedException {
        try (QuorateClient client = target.connect(reach)) {
            NodeStatuses.await(client, reach.dialTimeout());
            final boolean healthy = NodeStatuses.areHealthy(client);
            if (mustBeHealthy && !healthy && !isLast) {
                return LOOK_AGAIN;
            }
            final MemberView members = MemberView.of(client, reach);
            if (mustBeHealthy && members.hasFailingVoter() && !isLast) {
                return LOOK_AGAIN;
            }
            final PrintWriter out = spec.commandLine().getOut();
            if (isJson) {
                out.println(RingJson.of(client, members, bytes));
            } else {
                print(out, client, members, bytes);
            }
            out.flush();
            if (mustBeHealthy && (!healthy || members.hasFailingVoter())) {
                spec.commandLine()
                        .getErr()
                        .println("quorate: --wait-healthy timed out: " + whyUnhealthy(healthy, members));
                return ExitCode.FAILED;
            }
            return ExitCode.OK;
        } catch (final ConnectionFailedException e) {
            if (isLast) {
                throw e;
            }
            return LOOK_AGAIN;
        }
    }

    private static String whyUnhealthy(final boolean haveAllVotes, final MemberView members) {
        if (!members.upgradeAdvice().isEmpty()) {
            return members.upgradeAdvice().entrySet().stream()
                    .map(advice -> advice.getKey() + " " + advice.getValue())
                    .collect(Collectors.joining("; "));
        }
        if (!haveAllVotes) {
            return "not all members are up and have a vote, or the ring has a problem";
        }
        if (!members.untold().isEmpty()) {
            return String.join(", ", members.untold()) + " has not told its condition, for which it is asked over gRPC";
        }
        if (!members.stalled().isEmpty()) {
            return "a member is stalled: " + String.join(", ", members.stalled());
        }
        return members.comparing().isEmpty()
                ? "a clock makes a member refuse writes"
                : "a member still compares its keys after a restart: " + String.join(", ", members.comparing());
    }

    private void print(
            final PrintWriter out,
            final QuorateClient client,
            final MemberView members,
            final byte @Nullable [] bytes) {
        final RingHealth health = client.ringHealth();
        out.println("epoch    " + (health.epoch() == 0 ? "none (servers as named)" : health.epoch()));
        if (!health.healthy()) {
            out.println("problem  " + OptionNames.in(String.valueOf(health.problem())));
        }
        out.println("members  " + health.members());
        final List<NodeStatus> nodes = members.nodes();
        for (final NodeStatus node : nodes) {
            out.println("  " + node.name() + "  " + NodeStatuses.text(node));
        }
        if (bytes != null) {
            placement(out, client.explain(bytes));
        }
        // Last, so that the other lines stay where scripts expect them.
        SpaceLines.print(out, members);
        final ClockCheck clocks = members.clocks();
        nodes.forEach(node -> out.println("clock    " + node.name() + "  " + clocks.textOf(node)));
        if (reach.transportKind() != TransportKind.REDIS) {
            printBuilds(out, members);
            members.nodes()
                    .forEach(node -> out.println("repair   " + node.name() + "  " + repairTextOf(members, node)));
        }
        printConditions(out, members);
        out.println("stop     " + StopCheck.verdictOf(client, members).text());
        // The manual tells operators to look for the zones in the last line.
        printZones(out, members, TargetCluster.of(client).ring());
        members.leftOutOf(client)
                .forEach(node -> out.println("address  " + node.name() + "  leads to no node"
                        + (node.lastProblem() == null ? "" : ": " + OptionNames.in(node.lastProblem()))));
        ClientAccess.callsOf(client)
                .engine()
                .parts()
                .rings()
                .limiterWarnings()
                .forEach((name, warning) -> out.println("limits   " + name + "  " + warning));
    }

    private static void printConditions(final PrintWriter out, final MemberView members) {
        for (final NodeStatus node : members.nodes()) {
            final StoreCondition faults = members.knownFaultsOf(node);
            if (faults.isStalled()) {
                out.println("stalled  " + node.name() + "  " + faults.stall());
            }
            if (faults.isDamaged()) {
                out.println("damaged  " + node.name() + "  " + faults.damage());
            }
            if (members.isRestoring(node)) {
                out.println("restore  " + node.name() + "  refuses clients: " + RecordImport.RESTORE_REFUSAL);
            }
            final RepairAge repair = members.repairAgeOf(node);
            if (repair != null && repair.isBehind()) {
                out.println("behind   " + node.name() + "  " + repair.behind());
            }
        }
    }

    private static String repairTextOf(final MemberView members, final NodeStatus node) {
        final List<String> uncompared = members.uncomparedOf(node);
        if (!uncompared.isEmpty()) {
            return "not compared yet with " + String.join(", ", uncompared);
        }
        final RepairAge repair = members.repairAgeOf(node);
        if (repair == null) {
            return "unknown";
        }
        if (repair.ageMs() == RepairAge.UNKNOWN) {
            return "not compared yet";
        }
        return "compared " + TimeUnit.MILLISECONDS.toSeconds(repair.ageMs()) + " s ago"
                + (repair.skipped().isEmpty() ? "" : ", but not with " + String.join(", ", repair.skipped()));
    }

    private static void printZones(final PrintWriter out, final MemberView members, final RingSnapshot ring) {
        final FailureTolerance tolerance = members.toleranceOf(ring);
        if (tolerance.hasZones()) {
            ring.nodes()
                    .forEach(node -> out.println(
                            "zone     " + node.name() + "  " + (node.zone().isEmpty() ? "none" : node.zone())));
            out.println("zones    " + tolerance.zoneText());
        }
    }

    private static void printBuilds(final PrintWriter out, final MemberView members) {
        for (final NodeStatus node : members.nodes()) {
            final int release = members.buildOf(node).release();
            out.println("release  " + node.name() + "  "
                    + (release == ReleaseNumber.UNKNOWN ? "unknown" : Integer.toString(release)));
        }
        for (final NodeStatus node : members.nodes()) {
            out.println("commit   " + node.name() + "  "
                    + BuildCommit.abbreviated(members.buildOf(node).commit()));
        }
        members.upgradeAdvice().forEach((name, advice) -> out.println("upgrade  " + name + "  " + advice));
    }

    private static void placement(final PrintWriter out, final Explanation explanation) {
        final HexFormat hex = HexFormat.of();
        out.println("key      " + explanation.key());
        out.println("hash     " + hex.toHexDigits(explanation.hash()));
        out.println("token    " + hex.toHexDigits(explanation.token()));
        out.println("replicas "
                + String.join(
                        ",",
                        explanation.replicas().stream().map(NodeStatus::name).toList()));
    }
}
