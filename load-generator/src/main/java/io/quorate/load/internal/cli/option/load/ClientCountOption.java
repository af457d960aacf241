package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.search.SweepRates;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code --clients}. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ClientCountOption {
    /** Each has threads, buffers and connections of its own. */
    private static final int MAX_CLIENTS = 256;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--clients",
            paramLabel = "COUNT",
            defaultValue = "1",
            description =
                    "Separate clients in this generator, like the instances of a service: each has its own connections, and all"
                            + " use the same keys. They divide the rate and the operations in flight. A sweep takes a list"
                            + " such as 1,4,16 (default: ${DEFAULT-VALUE}).")
    private String text;

    /** {@return the counts, in the order given} A malformed one is a usage error. */
    public List<Integer> counts() {
        try {
            return SweepRates.parseCounts(text, MAX_CLIENTS);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(
                    spec,
                    "--clients=" + text + " must be a whole number from 1 to " + MAX_CLIENTS
                            + ": use one such as 16, or in a sweep a list such as 1,4,16",
                    e);
        }
    }

    /** {@return the highest count} */
    public int most() {
        return Collections.max(counts());
    }

    /** Refuses a list. */
    public void requireOneCount() {
        if (counts().size() > 1) {
            throw new UsageError(
                    spec, "--clients=" + text + " must be one number here: choose one, or use quorate sweep");
        }
    }

    /** Checks that no client would be idle. */
    public void check(final int inFlight, final boolean isClosed) {
        if (most() > inFlight) {
            final String option = isClosed ? "--closed" : "--max-in-flight";
            throw new UsageError(
                    spec,
                    "--clients=" + text + " must be at most " + inFlight + ", the operations in flight that " + option
                            + " gives a generator: lower --clients, or raise " + option);
        }
    }
}
