package io.quorate.load.cli.option;

import io.quorate.QuorateClientBuilder;
import io.quorate.load.cli.program.UsageError;
import io.quorate.load.workload.Workload;
import io.quorate.ring.RingConfig;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.validation.KeyValuePolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options for operations: quorums and timeouts. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ClientOptions {

    private static final Duration LEAST_DRAIN = Duration.ofSeconds(10);
    private static final long LEAST_BYTES_IN_FLIGHT = 64L << 20;

    /** The most that any plugin takes. Each tells its own limit once it is open. */
    private static final int MOST_PLUGIN_VALUE_BYTES = 512 << 20;

    private static final Set<String> OF_ALL_TARGETS = Set.of("--timeout", "--dial-timeout");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions reach;

    @Option(
            names = "--read-quorum",
            paramLabel = "R",
            defaultValue = "2",
            description = "Replicas that must answer a get (default: ${DEFAULT-VALUE}).")
    private int readQuorum;

    @Option(
            names = "--write-quorum",
            paramLabel = "W",
            defaultValue = "2",
            description = "Replicas that must acknowledge a put or delete (default: ${DEFAULT-VALUE}).")
    private int writeQuorum;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "2s",
            converter = Durations.class,
            description = "Deadline per operation, including retries (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Option(
            names = "--attempt-timeout",
            paramLabel = "TIME",
            defaultValue = "500ms",
            converter = Durations.class,
            description = "Time to wait for a replica before asking it again (default: ${DEFAULT-VALUE}).")
    private Duration attemptTimeout;

    /** {@return the options for connecting} */
    public ConnectionOptions reach() {
        return reach;
    }

    /** {@return the deadline of an operation} */
    public Duration timeout() {
        return timeout;
    }

    /** Overrides the read quorum. */
    public void readQuorum(final int replicas) {
        readQuorum = replicas;
    }

    /** Checks the options for a target of any kind; an option that would be ignored is a usage error. */
    public void check(final TargetName target) {
        check();
        reach.check(target);
        reach.tls().check(target);
        if (target.kind() == TargetName.Kind.PLUGIN) {
            for (final OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
                if (TlsOptions.has(option.longestName())) {
                    throw new UsageError(
                            spec,
                            option.longestName() + " has no effect on " + target.text() + ": write "
                                    + option.longestName().substring(2) + "=... into the URL, after a ?");
                }
                if (quorateOnly().contains(option.longestName())) {
                    throw new UsageError(
                            spec,
                            option.longestName() + " is only for clusters of Quorate nodes, not for " + target.text()
                                    + ": leave it out");
                }
            }
        }
    }

    /** What a target decides about options: its password is not shown, and what it would ignore has no value. */
    public static Map<String, @Nullable Object> decided(final TargetName target) {
        final Map<String, @Nullable Object> decided = new HashMap<>();
        decided.put("target", target.text());
        if (target.kind() == TargetName.Kind.PLUGIN) {
            quorateOnly().forEach(option -> decided.put(option.substring(2), null));
        }
        return decided;
    }

    /** Options that only the client of a Quorate cluster understands. */
    private static Set<String> quorateOnly() {
        final Set<String> names = new HashSet<>();
        for (final OptionSpec option :
                new CommandLine(new Own()).getCommandSpec().options()) {
            names.add(option.longestName());
        }
        names.removeAll(OF_ALL_TARGETS);
        return names;
    }

    /** These options alone. */
    @Command
    private static final class Own {
        @Mixin
        @SuppressWarnings("UnusedVariable") // picocli reads it
        private ClientOptions client;
    }

    /** Checks the options before anything is opened. */
    public void check() {
        reach.check();
        final RingConfig config = reach.ring().config();
        checkQuorum("--read-quorum", readQuorum, config.replicationFactor());
        checkQuorum("--write-quorum", writeQuorum, config.replicationFactor());
        reach.checkTime("--timeout", timeout);
        reach.checkTime("--attempt-timeout", attemptTimeout);
    }

    private void checkQuorum(final String option, final int quorum, final int replicationFactor) {
        if (quorum < 1) {
            throw new UsageError(spec, option + "=" + quorum + " must be at least 1");
        }
        if (quorum > replicationFactor) {
            throw new UsageError(
                    spec,
                    option + "=" + quorum + " > --replication-factor=" + replicationFactor + ": lower " + option
                            + ", or raise --replication-factor to what the cluster has");
        }
    }

    /** {@return a client builder with these options, without servers and transport} */
    public QuorateClientBuilder client() {
        // An attempt cannot take longer than the operation that it is part of.
        final Duration attempt = timeout.compareTo(attemptTimeout) < 0 ? timeout : attemptTimeout;
        return reach.client()
                .readQuorum(readQuorum)
                .writeQuorum(writeQuorum)
                .requestTimeout(timeout)
                .attemptTimeout(attempt);
    }

    /** Sets the client's limits for a number of operations in flight, of any allowed size. */
    public QuorateClientBuilder limits(final QuorateClientBuilder builder, final int maxInFlight) {
        final long operationBytes =
                (long) reach.policy().maxKeyBytes() + reach.policy().maxValueBytes();
        return builder.maxInFlight(maxInFlight)
                .batchConcurrency(1)
                .maxInFlightBytes(Math.max(LEAST_BYTES_IN_FLIGHT, 2 * operationBytes * maxInFlight));
    }

    /** {@return how long to wait for operations in flight at the end of a load} */
    public Duration drain() {
        final Duration longest = timeout.plusSeconds(1);
        return longest.compareTo(LEAST_DRAIN) > 0 ? longest : LEAST_DRAIN;
    }

    /** {@return what these quorums promise about reads, which a load can be checked for} */
    public Promise promise() {
        if (readQuorum + writeQuorum <= reach.ring().config().replicationFactor() || reach.isEventual()) {
            return Promise.EVENTUAL;
        }
        return reach.linearizablePuts() ? Promise.LINEARIZABLE : Promise.REGULAR;
    }

    /** {@return which keys and values a target takes, as far as that is known before it is open} */
    public Capabilities limits(final TargetName target) {
        if (target.kind() == TargetName.Kind.PLUGIN) {
            return new Capabilities(true, reach.isBinary(), Workload.MAX_KEY_SIZE, MOST_PLUGIN_VALUE_BYTES);
        }
        final KeyValuePolicy policy = reach.policy();
        return new Capabilities(true, reach.isBinary(), policy.maxKeyBytes(), policy.maxValueBytes());
    }

    /** {@return replicas and quorums, for example {@code N=3 R=2 W=2}} */
    public String quorums() {
        return "N=" + reach.ring().config().replicationFactor() + " R=" + readQuorum + " W=" + writeQuorum;
    }
}
