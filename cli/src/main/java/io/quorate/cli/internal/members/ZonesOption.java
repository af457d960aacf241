package io.quorate.cli.internal.members;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.NodeDescriptor;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The zones of a new cluster's members. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ZonesOption {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--zones",
            paramLabel = "NAME,...",
            description =
                    "Zone of each member, in the same order, for example its rack. The replicas of a key are in different"
                            + " zones if there are enough (default: none).")
    private @Nullable String zones;

    /** Splits an option's values; none if it is not given. */
    public static String[] perMember(final String option, final @Nullable String values, final int count) {
        final String[] each = values == null ? new String[0] : values.split(",", -1);
        if (values != null && each.length != count) {
            throw new IllegalArgumentException(
                    option + " has " + each.length + " values for " + count + " members: give one for each");
        }
        return each;
    }

    /** {@return the members, with the zones that the option gives them} */
    public List<NodeDescriptor> applyTo(final List<NodeDescriptor> members) {
        try {
            final String[] each = perMember("--zones", zones, members.size());
            return zones == null
                    ? members
                    : IntStream.range(0, each.length)
                            .mapToObj(i -> members.get(i).withZone(each[i]))
                            .toList();
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, String.valueOf(e.getMessage()), e);
        }
    }
}
