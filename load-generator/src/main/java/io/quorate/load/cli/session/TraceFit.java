package io.quorate.load.cli.session;

import io.quorate.load.trace.Action;
import io.quorate.load.trace.Lengths;
import io.quorate.load.trace.Trace;
import io.quorate.load.workload.Replay;
import io.quorate.target.Capabilities;
import io.quorate.target.Target;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds what a trace needs and a target lacks. TTLs are not among that: without them, values stay. */
final class TraceFit {

    private TraceFit() {}

    /**
     * Returns the first problem with its fix, or null.
     *
     * @param name of the target
     * @param canBeBinary whether {@code --binary} lifts the target's limits
     */
    static @Nullable String problem(
            final Replay replay, final Target target, final String name, final boolean canBeBinary) {
        final Trace trace = replay.trace();
        final Capabilities can = target.capabilities();
        final Set<Action> actions = trace.counts().byAction().keySet();
        if (actions.contains(Action.DELETE) && !can.deletes()) {
            return "it has deletes, which " + name + " cannot do: remove their lines";
        }
        if (actions.contains(Action.MGET) && !target.hasMultiGets()) {
            return "it has multi-gets, which " + name + " cannot do: remove their lines";
        }
        final String fix = canBeBinary && !can.binary() ? ": add --binary" : ": remove such lines";
        if (trace.lineOfBinaryKey() > 0 && !can.binary()) {
            return "line " + trace.lineOfBinaryKey() + " has a key that is not printable ASCII, which " + name
                    + " does not take" + fix;
        }
        if (trace.keyLengths().max() > can.maxKeyBytes()) {
            return tooLong("key", trace.keyLengths(), name, can.maxKeyBytes()) + fix;
        }
        for (final Lengths values : replay.valueLengths()) {
            if (values.max() > can.maxValueBytes()) {
                return tooLong("value", values, name, can.maxValueBytes()) + fix;
            }
        }
        return null;
    }

    private static String tooLong(final String what, final Lengths lengths, final String name, final int most) {
        return "line " + lengths.lineOfMax() + " has a " + what + " of " + lengths.max() + " bytes, and " + name
                + " takes at most " + most;
    }
}
