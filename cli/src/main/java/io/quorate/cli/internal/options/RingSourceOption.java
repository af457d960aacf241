package io.quorate.cli.internal.options;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.RingSource;
import io.quorate.ringsource.internal.RingSources;
import java.io.IOException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --ring}, which names where the members of a cluster are kept. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RingSourceOption {

    /** The option's name. */
    public static final String NAME = "--ring";

    /** What the option takes. */
    public static final String LABEL = "SOURCE";

    /** How an address looks. */
    public static final String FORMS = "etcd://host:port,.../prefix, or file:PATH for nodes on one machine";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = NAME,
            paramLabel = LABEL,
            required = true,
            description = "Where the members are kept: " + FORMS + ".")
    private String address;

    /** Opens the source. */
    public RingSource open() {
        return open(spec, address);
    }

    /** Opens a source; a malformed address is a usage error. */
    public static RingSource open(final CommandSpec spec, final String address) {
        try {
            return RingSources.open(address);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, NAME + ": " + e.getMessage(), e);
        }
    }

    /** Reads the ring in force, for a command that needs it once. */
    public RingState read() {
        try (RingSource source = open()) {
            final RingState ring = source.read();
            if (ring == null) {
                throw noRing(source);
            }
            return ring;
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    NAME + ": " + FileErrors.of(e) + "; the nodes serve on, but members cannot change",
                    e);
        }
    }

    /**
     * What to say if a source is empty.
     *
     * @return the failure to throw
     */
    public static CommandFailure noRing(final RingSource source) {
        return new CommandFailure(
                ExitCode.FAILED,
                source + " has no ring: create one with 'quorate cluster init'. If nodes have served one, give a higher"
                        + " --epoch than theirs, and the members from before any unfinished change");
    }
}
