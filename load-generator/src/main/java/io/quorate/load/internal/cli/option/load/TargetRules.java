package io.quorate.load.internal.cli.option.load;

import io.quorate.QuorateClientBuilder;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.option.TlsOptions;
import io.quorate.cli.support.internal.option.TransportKind;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.config.ResolvedConfig;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.validation.KeyValuePolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What the client's options mean for a load, and which of them fit which kind of target. */
public final class TargetRules {

    private static final Duration MIN_DRAIN = Duration.ofSeconds(10);
    private static final long MIN_BYTES_IN_FLIGHT = 64L << 20;

    /** The most that any plugin takes. Each tells its own limit once it is open. */
    private static final int MAX_PLUGIN_VALUE_BYTES = 512 << 20;

    private static final String TRANSPORT = "transport";
    private static final String ZONE = "client-zone";
    private static final List<String> OF_CONNECTIONS = List.of(TRANSPORT, "idle", "legacy");
    private static final Set<String> OF_ALL_TARGETS = Set.of("--timeout", "--dial-timeout");

    private TargetRules() {}

    /** Chooses the transport for a target and checks the options; an option that would be ignored is a usage error. */
    public static void check(final CommandSpec spec, final ClientOptions client, final TargetName target) {
        chooseTransport(spec.commandLine().getCommandSpec(), client.reach(), target);
        client.check();
        if (client.reach().transportKind() == TransportKind.REDIS && target.kind() != TargetName.Kind.SERVERS) {
            throw new UsageError(
                    spec,
                    "--transport=redis needs servers that run already, and --target is " + target.text()
                            + ": name them as host:port");
        }
        final TlsOptions tls = client.reach().tls();
        switch (target.kind()) {
            case LOCAL -> {
                if (tls.hasFiles()) {
                    throw new UsageError(
                            spec,
                            "--target=" + target.text() + " makes its own certificates: use --tls, without files");
                }
            }
            case IN_PROCESS, NO_OP, SIMULATED -> {
                if (tls.isWanted()) {
                    throw new UsageError(
                            spec, "--target=" + target.text() + " has no connections to encrypt: leave out --tls");
                }
            }
            default -> {}
        }
        rejectIneffective(spec, target);
    }

    private static void chooseTransport(
            final CommandSpec command, final ConnectionOptions reach, final TargetName target) {
        switch (target.kind()) {
            case SERVERS -> {}
            case LOCAL -> {
                if (!ResolvedConfig.isSet(command, TRANSPORT)) {
                    reach.preferDirect();
                }
            }

            // The file of a run with its own nodes can be repeated against these targets.
            case PLUGIN, IN_PROCESS, NO_OP, SIMULATED -> reach.ignoreDirect();
        }
    }

    /** {@return the transport's options in effect, by name, once {@link #check} has chosen the transport} */
    static Map<String, String> transport(final ConnectionOptions reach) {
        return Map.of(TRANSPORT, OptionNames.value(reach.transportKind()), "idle", OptionNames.value(reach.idle()));
    }

    private static void rejectIneffective(final CommandSpec spec, final TargetName target) {
        final String onTarget = "has no effect on --target=" + target.text();
        switch (target.kind()) {
            case SERVERS -> {}
            case LOCAL -> IneffectiveOption.reject(spec, ZONE, onTarget + ", whose nodes have no zones");
            case IN_PROCESS -> {
                IneffectiveOption.reject(spec, ZONE, onTarget + ", whose nodes have no zones");
                OF_CONNECTIONS.forEach(
                        name -> IneffectiveOption.reject(spec, name, onTarget + ", which has no connections"));
            }
            // --binary sets the limits of their keys and values.
            case NO_OP, SIMULATED ->
                quorateOnly().stream()
                        .filter(option -> !option.equals("--binary"))
                        .forEach(option -> IneffectiveOption.reject(
                                spec, option.substring(2), onTarget + ", which is no Quorate cluster"));
            case PLUGIN -> quorateOnly().forEach(option -> rejectForPlugin(spec, option, target));
        }
    }

    private static void rejectForPlugin(final CommandSpec spec, final String option, final TargetName target) {
        final String name = option.substring(2);
        if (!TlsOptions.has(option)) {
            IneffectiveOption.reject(spec, name, "is only for clusters of Quorate nodes, not for " + target.text());
            return;
        }
        final String problem = "has no effect on " + target.text();
        final String advice = "write " + name + "=... into the URL, after a ?";
        final String where = IneffectiveOption.whereChosen(spec, name);
        // The file means this very target, whose password would be sent unencrypted.
        if (where != null && !IneffectiveOption.isTyped(spec, "target")) {
            throw new UsageError(spec, where + ": " + name + " " + problem + ": " + advice);
        }
        IneffectiveOption.reject(spec, name, problem, advice);
    }

    /** The quorums in effect, and what a target decides: its password is not shown, and what it would ignore has no value. */
    public static Map<String, @Nullable Object> decided(final ClientOptions client, final TargetName target) {
        final Map<String, @Nullable Object> decided = new HashMap<>();
        decided.put("target", target.text());
        decided.put("read-quorum", Integer.toString(client.readQuorum()));
        decided.put("write-quorum", Integer.toString(client.writeQuorum()));
        if (target.kind() == TargetName.Kind.PLUGIN) {
            quorateOnly().forEach(option -> decided.put(option.substring(2), null));
        }
        return decided;
    }

    /** Options that only the client of a Quorate cluster understands. */
    private static Set<String> quorateOnly() {
        final Set<String> names = new LinkedHashSet<>();
        for (final OptionSpec option :
                new CommandLine(new OnlyClientOptions()).getCommandSpec().options()) {
            names.add(option.longestName());
        }
        names.removeAll(OF_ALL_TARGETS);
        return names;
    }

    @Command
    @SuppressWarnings("NullAway.Init") // picocli sets the field
    private static final class OnlyClientOptions {
        @Mixin
        @SuppressWarnings("UnusedVariable") // picocli reads it
        private ClientOptions client;
    }

    /** Sets the client's limits for a number of operations in flight, of any allowed size. */
    public static QuorateClientBuilder withCapacityFor(
            final ClientOptions client, final QuorateClientBuilder builder, final int maxInFlight) {
        final KeyValuePolicy policy = client.reach().policy();
        final long operationBytes = (long) policy.maxKeyBytes() + policy.maxValueBytes();
        return builder.maxInFlight(maxInFlight)
                .maxInFlightBytes(Math.max(MIN_BYTES_IN_FLIGHT, 2 * operationBytes * maxInFlight));
    }

    /** {@return how long to wait for operations in flight at the end of a load} */
    static Duration drain(final ClientOptions client) {
        final Duration longest = client.timeout().plusSeconds(1);
        return longest.compareTo(MIN_DRAIN) > 0 ? longest : MIN_DRAIN;
    }

    /** {@return what the quorums promise about reads, which a load can be checked for} */
    public static Promise promise(final ClientOptions client) {
        if (!client.quorumsOverlap() || client.reach().isEventual()) {
            return Promise.EVENTUAL;
        }
        // Real-time order alone is not enough: servers may turn out to be older, and other writers may go by their
        // clocks.
        return client.reach().linearizablePuts() ? Promise.LINEARIZABLE : Promise.REGULAR;
    }

    /** {@return which keys and values a target takes, as far as that is known before it is open} */
    public static Capabilities limits(final ClientOptions client, final TargetName target) {
        final ConnectionOptions reach = client.reach();
        if (target.kind() == TargetName.Kind.PLUGIN) {
            return new Capabilities(true, reach.isBinary(), Workload.MAX_KEY_SIZE, MAX_PLUGIN_VALUE_BYTES);
        }
        final KeyValuePolicy policy = reach.policy();
        return new Capabilities(true, reach.isBinary(), policy.maxKeyBytes(), policy.maxValueBytes());
    }
}
