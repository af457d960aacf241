package io.quorate.cli.internal.lock;

import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.call.internal.LeaseAccess;
import io.quorate.cli.internal.data.SafeText;
import io.quorate.cli.internal.data.TypedKey;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.cli.support.internal.program.Signals;
import io.quorate.cli.support.internal.program.UsageError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a command under a lease. */
@Command(
        name = "lock",
        description = "Holds a lease while a command runs, so that one process at a time runs it.",
        exitCodeListHeading = "%nExit codes, beside those of the command:%n",
        exitCodeList = {
            "1:the cluster has failed the request for the lease",
            "2:invalid usage",
            "3:cannot connect",
            "75:another process has held the lease during all of --wait",
            "76:the lease was lost while the command ran",
            "127:the command cannot be started",
            "130:lock got INT, TERM or HUP before the command was started, or the command died of it"
        },
        footer = {
            "",
            "Example:",
            "  quorate lock --target quorate://127.0.0.1:7001 --wait 0s nightly-backup -- ./backup.sh --full",
            "",
            "The command gets the environment, descriptors and signals of lock, and the fencing token in "
                    + GuardedProcess.TOKEN_VARIABLE + ". A second TERM kills it.",
            "If the lease is lost, the command and its descendants get TERM, and KILL a twentieth of the TTL later."
                    + " After kill -9 of lock, they get TERM, and KILL after 5s.",
            "The lease is held until all descendants have ended. Those that outlive the command have 10s to finish, then get"
                    + " TERM, and KILL after 5s. If lock was interrupted, they get TERM as the command ends, and KILL only at a second signal.",
            "All that needs the script quorate, on Linux with bash 4.4. Elsewhere, and with java -jar, the command gets"
                    + " no QUIT and no descriptors above 2, may get Ctrl-C twice, and its descendants survive kill -9 of lock.",
            "If the JVM of lock is paused, or all its processes are killed at once, the command may keep running beside the next"
                    + " holder. Only a resource that refuses a lower token than it has seen is safe from that."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class LockCommand implements Callable<Integer> {
    static final String EARLY = "interrupted before the command was started";

    private static final Duration SHORTEST_TTL = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofHours(24);

    /** A lease counts as lost a tenth of its TTL before another client can acquire it. Half of that time passes between TERM and KILL. */
    private static final int GRACES_PER_TTL = 20;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClientOptions client;

    @Mixin
    private TargetOptions target;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = Durations.class,
            description = "How long the lease outlasts its last renewal: so long others wait after a crash"
                    + " (default: ${DEFAULT-VALUE}).")
    private Duration ttl;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "24h",
            converter = Durations.class,
            description =
                    "How long to wait while another process holds the lease; 0s tries once (default: ${DEFAULT-VALUE}).")
    private Duration wait;

    @Option(
            names = "--at-least",
            paramLabel = "TIME",
            defaultValue = "0s",
            converter = Durations.class,
            description =
                    "Keep the name taken for this long, even if the command ends sooner or fails; lock does not wait for"
                            + " that. With --wait 0s, a job that several machines start runs once (default: ${DEFAULT-VALUE}).")
    private Duration atLeast;

    @Parameters(index = "0", paramLabel = "NAME", description = "The atomic key that stands for the lease.")
    private String name;

    @Parameters(
            index = "1..*",
            paramLabel = "-- COMMAND...",
            hideParamSyntax = true,
            description = "The program and its arguments. No shell reads them.")
    private List<String> command = List.of();

    @Override
    public Integer call() throws InterruptedException {
        check();
        final Interruption interruption = Interruption.listen(message -> {});
        // A signal and the launcher's exit may both request a stop. A second request must not force an exit before the
        // lease is released.
        Signals.handle(signal -> interruption.request());
        final String launcher = System.getenv(LauncherChild.VARIABLE);
        final Child child =
                launcher == null ? new JvmChild(interruption) : new LauncherChild(launcher, interruption::request);
        try (QuorateClient connected = interruption.whileOpening(() -> target.connect(client), EARLY);
                Lease lease = interruption.whileOpening(() -> acquire(connected), EARLY)) {
            final GuardedProcess process = new GuardedProcess(lease, ttl.dividedBy(GRACES_PER_TTL), this::say);
            if (interruption.isRequested()) {
                throw new CommandFailure(ExitCode.INTERRUPTED, EARLY);
            }
            return judgeRelease(lease, process.run(child, command));
        }
    }

    /** Only the release shows that somebody has changed the lease since its last renewal. */
    private int judgeRelease(final Lease lease, final int exitCode) {
        lease.close();
        final String loss = LeaseAccess.unseenLossOf(lease);
        if (loss == null) {
            return exitCode;
        }
        say("the lease " + lease + " was lost while the command ran, which has ended with " + exitCode + ": " + loss);
        return ExitCode.LEASE_LOST;
    }

    private void check() {
        final List<String> typed = spec.commandLine().getParseResult().originalArgs();
        final int separator = typed.indexOf("--");
        // Otherwise an option that is meant for the command could be taken for one of these.
        if (command.isEmpty() || separator < 0 || typed.size() - separator - 1 < command.size()) {
            throw new UsageError(spec, "lock takes NAME, then --, then the command: quorate lock NAME -- COMMAND");
        }
        client.reach().key(name);
        if (ttl.compareTo(SHORTEST_TTL) < 0 || ttl.compareTo(LONGEST) > 0) {
            throw new UsageError(spec, "--ttl=" + Durations.text(ttl) + " must be at least 100ms and at most 24h");
        }
        if (wait.compareTo(LONGEST) > 0) {
            throw new UsageError(spec, "--wait=" + Durations.text(wait) + " must be at most 24h");
        }
        if (atLeast.compareTo(LONGEST) > 0) {
            throw new UsageError(spec, "--at-least=" + Durations.text(atLeast) + " must be at most 24h");
        }
    }

    private Lease acquire(final QuorateClient connected) {
        new TypedKey(name).requireNotPrinted(connected);
        return connected
                .atomic()
                .acquire(name, ttl, wait, atLeast)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.LEASE_TAKEN,
                        "another process holds the lease " + SafeText.escaped(name.getBytes(StandardCharsets.UTF_8))
                                + ", and --wait=" + Durations.text(wait)
                                + " is over: try again later, or wait longer"));
    }

    private void say(final String message) {
        spec.commandLine().getErr().println("quorate: " + message);
    }
}
