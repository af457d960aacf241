package io.quorate.cli.support.internal.option;

import io.quorate.QuorateClientBuilder;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Options for operations: quorums and timeouts. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ClientOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions reach;

    @Option(
            names = "--read-quorum",
            paramLabel = "R",
            description =
                    "Replicas that must answer a get. R + W must exceed the number of a key's replicas, except with"
                            + " --consistency=eventual (default: a majority of N).")
    private @Nullable Integer readQuorum;

    @Option(
            names = "--write-quorum",
            paramLabel = "W",
            description = "Replicas that must acknowledge a put or delete. Less than a majority must be declared to the"
                    + " cluster (default: a majority of N).")
    private @Nullable Integer writeQuorum;

    @Option(
            names = "--write-order",
            paramLabel = "ORDER",
            converter = WriteOrders.class,
            description =
                    "Which of two writes of a key wins. real-time: the later one, since each reads the newest version"
                            + " first; clock: the one whose client's clock is ahead, which saves a round trip (default: real-time;"
                            + " clock with --consistency=eventual, a W below a majority, or older servers).")
    private @Nullable WriteOrder writeOrder;

    @Option(
            names = "--read-fan-out",
            paramLabel = "HOW",
            defaultValue = "all",
            description = "Replicas that a get asks. all: every one; quorum: only as many as it needs, and the others"
                    + " if one fails or is late (default: ${DEFAULT-VALUE}).")
    private ReadFanOut readFanOut;

    @Option(
            names = "--client-zone",
            paramLabel = "ZONE",
            description = "Zone of this client. A get that chooses among replicas prefers those in it.")
    private @Nullable String zone;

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
            description = "Time after which a replica counts as silent (default: ${DEFAULT-VALUE}).")
    private Duration attemptTimeout;

    /** {@return the options for connecting} */
    public ConnectionOptions reach() {
        return reach;
    }

    /** {@return the deadline of an operation} */
    public Duration timeout() {
        return timeout;
    }

    /** {@return whether every read quorum shares a replica with every write quorum} */
    public boolean quorumsOverlap() {
        return readQuorum() + writeQuorum() > reach.ring().config().replicationFactor();
    }

    /** {@return R} */
    public int readQuorum() {
        return readQuorum == null ? reach.majority() : readQuorum;
    }

    /** Overrides the read quorum. */
    public void readQuorum(final int replicas) {
        readQuorum = replicas;
    }

    /** {@return W} */
    public int writeQuorum() {
        return writeQuorum == null ? reach.majority() : writeQuorum;
    }

    /** Checks the options before anything is opened. */
    public void check() {
        reach.check();
        final RingConfig config = reach.ring().config();
        checkQuorum("--read-quorum", readQuorum(), config.replicationFactor());
        checkQuorum("--write-quorum", writeQuorum(), config.replicationFactor());
        reach.checkTime("--timeout", timeout);
        reach.checkTime("--attempt-timeout", attemptTimeout);
        try {
            NodeDescriptor.checkZone(zone());
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--client-zone: " + e.getMessage());
        }
    }

    private String zone() {
        return zone == null ? "" : zone;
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
        final QuorateClientBuilder builder = reach.client();
        if (writeOrder != null) {
            builder.writeOrder(writeOrder);
        }
        return builder.readQuorum(readQuorum())
                .writeQuorum(writeQuorum())
                .readFanOut(readFanOut)
                .zone(zone())
                .requestTimeout(timeout)
                .attemptTimeout(attempt);
    }

    /** {@return replicas and quorums, for example {@code N=3 R=2 W=2}} */
    public String quorums() {
        return "N=" + reach.ring().config().replicationFactor() + " R=" + readQuorum() + " W=" + writeQuorum();
    }

    /** Reads an order as a URL spells it. */
    static final class WriteOrders implements ITypeConverter<WriteOrder> {
        @Override
        public WriteOrder convert(final String text) {
            return Arrays.stream(WriteOrder.values())
                    .filter(order -> OptionNames.value(order).equalsIgnoreCase(text))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("'" + text + "' must be real-time or clock"));
        }
    }
}
