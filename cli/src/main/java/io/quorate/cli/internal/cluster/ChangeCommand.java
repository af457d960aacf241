package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.internal.members.PlacementWarnings;
import io.quorate.cli.internal.options.RingSourceOption;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.internal.files.ShellWord;
import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.RingSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that begins, finishes or rolls back a membership change. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
abstract class ChangeCommand implements Callable<Integer> {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeCommand.class);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
    private static final Set<String> OWN_OPTIONS =
            Set.of("--dry-run", "--stopped", "--force", "--weight", "--zone", "--zones");

    @Spec
    CommandSpec spec;

    @Mixin
    private RingSourceOption source;

    @Mixin
    private MemberAccess access;

    @Option(
            names = "--dry-run",
            description = "Say what would change and how many keys would move, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--stopped",
            description = "Do not wait for members that leave, as they are stopped for good. Only if that is certain:"
                    + " one that still runs unseen can serve clients that have not heard of the change.")
    private boolean stopped;

    /**
     * Runs the command on the current ring.
     *
     * @throws IOException if the ring's source fails
     * @throws InterruptedException if the thread is interrupted
     */
    abstract void run(RingState ring, ChangeDriver driver) throws IOException, InterruptedException;

    boolean isForced() {
        return false;
    }

    final boolean isDryRun() {
        return dryRun;
    }

    /** What a command does with the members that a waiting change asks for. */
    interface WaitingAction {
        void run(List<NodeDescriptor> members) throws IOException, InterruptedException;
    }

    /** For a ring without an open change. If the ring changes meanwhile, the command starts over. */
    final void ifWaiting(final RingState ring, final ChangeDriver driver, final WaitingAction action)
            throws IOException, InterruptedException {
        final List<NodeDescriptor> members = driver.findWaiting(ring);
        // A command that publishes its change also deletes the record.
        final RingState latest = driver.read();
        if (!latest.equals(ring)) {
            run(latest, driver);
        } else if (members == null) {
            say("no change is under way: " + ClusterText.of(ring));
        } else {
            action.run(members);
        }
    }

    /** Warns of what a change gives up, and of an option that it does not use. */
    final void review(final RingState ring, final List<NodeDescriptor> before, final List<NodeDescriptor> after) {
        PlacementWarnings.ofChange(spec, ring, before, after);
        if (stopped && before.stream().allMatch(member -> MemberCommand.indexOf(after, member.name()) >= 0)) {
            PlacementWarnings.warn(spec, "--stopped has no effect, since no member leaves");
        }
    }

    /** Scripts rely on the exit code of a dry run, so the members' answers do not change that. */
    final void showCheck(final RingState ring, final List<NodeDescriptor> after, final ChangeDriver driver)
            throws InterruptedException {
        try {
            driver.check(ring, MemberChange.step(ring, after)).report().forEach(this::say);
        } catch (final CommandFailure refusal) {
            say("would fail: " + refusal.getMessage());
        }
    }

    final void say(final String text) {
        spec.commandLine().getOut().println(text);
    }

    @Override
    public Integer call() throws InterruptedException {
        final Thread interruptNotice = new Thread(
                () -> spec.commandLine()
                        .getErr()
                        .println(
                                "quorate: interrupted; a change that has begun stays open until 'quorate cluster resume' or 'quorate cluster rollback'"));
        Runtime.getRuntime().addShutdownHook(interruptNotice);
        try {
            return drive();
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(interruptNotice);
            } catch (final IllegalStateException e) {
                LOG.debug("interrupted just at the end", e);
            }
        }
    }

    /** Those that another change needs too, as typed: how to reach the cluster. */
    private String optionsForAdvice() {
        return spec.commandLine().getParseResult().matchedOptionsSet().stream()
                .filter(option -> !OWN_OPTIONS.contains(option.longestName()))
                .flatMap(option -> option.arity().max() == 0
                        ? Stream.of(option.longestName())
                        : option.originalStringValues().stream()
                                .map(value -> option.longestName() + "=" + ShellWord.of(value)))
                .collect(Collectors.joining(" "));
    }

    private int drive() throws InterruptedException {
        try (RingSource ringSource = source.open();
                MemberFinder members = access.open(ringSource, ANSWER_TIMEOUT)) {
            final RingState ring = ringSource.read();
            if (ring == null) {
                throw RingSourceOption.noRing(ringSource);
            }
            run(
                    ring,
                    new ChangeDriver(
                            ringSource,
                            members::find,
                            new ChangeCheck.Terms(stopped, isForced(), optionsForAdvice()),
                            spec.commandLine().getOut()));
            return ExitCode.OK;
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, "--ring: " + FileErrors.of(e), e);
        }
    }
}
