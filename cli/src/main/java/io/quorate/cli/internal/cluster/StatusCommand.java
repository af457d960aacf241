package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.internal.options.RingSourceOption;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ringsource.internal.RingSource;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows the current ring, any membership change under way, and which members serve the ring. */
@Command(
        name = "status",
        footer = {"Example:", "  quorate cluster status --ring file:ring.json"},
        description = {
            "Shows the ring that is in force, whether its members are changing, and which of them serve it.",
            "Ends with exit code 1 if one of them does not."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class StatusCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private RingSourceOption source;

    @Mixin
    private MemberAccess access;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = Durations.class,
            description = "Time to wait for the members' answers (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Override
    public Integer call() throws InterruptedException {
        final RingState ring = source.read();
        final List<NodeDescriptor> all = new ArrayList<>(ring.nodes());
        ring.former().stream().filter(node -> !isIn(all, node)).forEach(all::add);
        final Map<String, MemberAnswer> answers;
        final Optional<String> waiting;
        try (RingSource opened = source.open();
                MemberFinder members = access.open(opened, timeout)) {
            answers = members.find(all);
            waiting = new WaitingChange(opened).describe(ring);
        }
        final PrintWriter out = spec.commandLine().getOut();
        out.println("epoch    " + ring.epoch());
        out.println("members  " + ring.members().size());
        if (!ring.former().isEmpty()) {
            out.println("change   " + MemberChange.describe(ring.former(), ring.nodes()));
        }
        waiting.ifPresent(change -> out.println("change   " + change));
        boolean ok = true;
        for (final NodeDescriptor node : all) {
            final MemberAnswer answer = Objects.requireNonNull(answers.get(node.name()));
            final RingState served = answer instanceof MemberAnswer.Found found ? found.ring() : null;
            out.println("  " + node.name() + "  "
                    + (served == null
                            ? "down: " + ((MemberAnswer.Missing) answer).problem()
                            : "up, epoch " + served.epoch())
                    + (node.zone().isEmpty() ? "" : ", zone " + node.zone())
                    + progressOf(served));
            ok &= served != null && served.epoch() == ring.epoch();
        }
        return ok ? ExitCode.OK : ExitCode.FAILED;
    }

    private static boolean isIn(final List<NodeDescriptor> nodes, final NodeDescriptor node) {
        return nodes.stream().anyMatch(other -> other.name().equals(node.name()));
    }

    private static String progressOf(final @Nullable RingState served) {
        final Roster roster = served == null ? null : served.roster();
        return roster == null || roster.progress().isEmpty() ? "" : ", " + roster.progress();
    }
}
