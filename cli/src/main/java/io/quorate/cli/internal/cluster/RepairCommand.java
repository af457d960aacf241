package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.internal.options.RingSourceOption;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ringsource.internal.RingSource;
import io.quorate.server.grpc.internal.calls.RepairCalls;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes nodes compare their keys with the other replicas. */
@Command(
        name = "repair",
        footer = {"Example:", "  quorate cluster repair --ring file:ring.json"},
        description = {
            "Makes one node after the other compare its keys with the other replicas, and pull the writes that it has missed.",
            "Every node does so about once a minute anyway. If you stop the command, the node that it waits for continues its repair."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RepairCommand implements Callable<Integer> {

    private static final Pattern RANGE = Pattern.compile("(\\p{XDigit}{1,16})-(\\p{XDigit}{1,16})");

    @Spec
    private CommandSpec spec;

    @Mixin
    private RingSourceOption source;

    @Mixin
    private MemberAccess access;

    @Option(
            names = "--range",
            paramLabel = "FIRST-LAST",
            description =
                    "Repair only these tokens, in hexadecimal as 'quorate ring KEY' prints the hash of a key. Each may be"
                            + " just the first digits: 0-7 is the first half of the ring (default: all of it).")
    private String range = "0-f";

    @Option(names = "--all", description = "Read every key. Otherwise nodes read only where their hash trees differ.")
    private boolean all;

    @Parameters(paramLabel = "HOST:PORT", arity = "0..*", description = "The nodes to repair (default: all members).")
    private List<String> names = List.of();

    @Override
    public Integer call() throws InterruptedException {
        final RepairScope scope = scope();
        final List<NodeDescriptor> members = source.read().nodes();
        for (final String name : names) {
            if (MemberCommand.indexOf(members, name) < 0) {
                throw new UsageError(spec, name + " is not one of the members " + ClusterText.names(members));
            }
        }
        boolean ok = true;
        try (RingSource opened = source.open();
                MemberFinder finder = access.open(opened, Repairs.ANSWER_TIMEOUT)) {
            for (final NodeDescriptor node : members) {
                if (names.isEmpty()
                        || names.stream().anyMatch(name -> MemberCommand.indexOf(List.of(node), name) == 0)) {
                    ok &= repair(finder, node, scope);
                }
            }
        }
        return ok ? ExitCode.OK : ExitCode.FAILED;
    }

    private RepairScope scope() {
        final Matcher tokens = RANGE.matcher(range);
        if (!tokens.matches()) {
            throw new UsageError(
                    spec, "--range=" + range + " must be two tokens of 1 to 16 hexadecimal digits, for example 40-7f");
        }
        try {
            return new RepairScope(token(tokens.group(1), "0"), token(tokens.group(2), "f"), all);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--range: " + e.getMessage(), e);
        }
    }

    private static long token(final String digits, final String filler) {
        return HexFormat.fromHexDigitsToLong(digits + filler.repeat(2 * Long.BYTES - digits.length()));
    }

    private boolean repair(final MemberFinder finder, final NodeDescriptor node, final RepairScope scope)
            throws InterruptedException {
        final RepairState state;
        try (RepairCalls calls = Objects.requireNonNull(
                        finder.find(List.of(node)).get(node.name()))
                .orElseThrow()
                .calls()
                .repairs()) {
            state = Repairs.run(calls, scope);
        } catch (final IOException e) {
            say(node.name() + " was not repaired: " + e.getMessage());
            return false;
        }
        say(node.name() + " had missed " + Numbers.counted(state.missedCount(), "write") + ", "
                + Numbers.counted(state.byteCount(), "byte") + " compared and pulled"
                + (state.skipped().isEmpty() ? "" : "; could not ask " + String.join(", ", state.skipped())));
        if (state.damagedCount() > 0) {
            say(node.name() + " has damaged records: start it with an empty directory");
        }
        return state.skipped().isEmpty() && state.damagedCount() == 0;
    }

    private void say(final String text) {
        spec.commandLine().getOut().println(text);
        spec.commandLine().getOut().flush();
    }
}
