package io.quorate.cli.internal.lock;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A process that the script {@code packaging/lock-supervisor} has forked, and that becomes the command when it reads the token from a
 * pipe. The script passes signals on, and returns the command's exit code if this JVM exits with 0.
 */
final class LauncherChild implements Child {
    /** Has the six fields below, separated by spaces. */
    static final String VARIABLE = "QUORATE_LOCK_LAUNCHER";

    private static final long WATCH_MS = 50;

    /** A descriptor of the script, open until its child ends. The child itself may be hidden, if it changes its user. */
    private final Path running;

    private final ProcessHandle process;
    private final Path pipe;
    /** Descriptors of the script, which become folders at the first and second request to stop. */
    private final Path asked;

    private final Path forced;
    private final String mark;
    private volatile Runnable onOver;

    /** {@code giveUp} is run if the script or its child ends before the start. */
    LauncherChild(final String description, final Runnable giveUp) {
        final String[] words = description.split(" ", -1);
        this.running = Path.of(words[0]);
        this.process = find(words[1]);
        this.pipe = Path.of("/proc/self/fd", words[2]);
        this.asked = running.resolveSibling(words[3]);
        this.forced = running.resolveSibling(words[4]);
        this.mark = words[5];
        this.onOver = giveUp;
        watch();
    }

    private static ProcessHandle find(final String pid) {
        return ProcessHandle.of(Long.parseLong(pid))
                .orElseThrow(() -> new CommandFailure(ExitCode.INTERRUPTED, LockCommand.EARLY));
    }

    /** {@link ProcessHandle#onExit} would notice the end of another's child up to five seconds late. */
    private void watch() {
        if (isOver()) {
            onOver.run();
        } else {
            CompletableFuture.delayedExecutor(WATCH_MS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::watch);
        }
    }

    @Override
    public ProcessTree start(final List<String> command, final long token, final Runnable wake) {
        onOver = wake;
        // A service manager signals every process. The lease must last while the command shuts down.
        Signals.handle(signal -> wake.run());
        if (isOver()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, LockCommand.EARLY);
        }
        try {
            Files.writeString(pipe, token + " " + command.size() + "\n", StandardOpenOption.WRITE);
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.CANNOT_START, "cannot start " + command.get(0) + ": " + e, e);
        }
        return new ProcessTree(process, "limits", " " + mark + " ");
    }

    @Override
    public Stop stop() {
        if (Files.isDirectory(forced)) {
            return Stop.FORCED;
        }
        if (Files.isDirectory(asked)) {
            return Stop.ASKED;
        }
        return Files.exists(asked) ? Stop.NONE : Stop.ABANDONED;
    }

    @Override
    public boolean isOver() {
        return !Files.exists(running);
    }

    @Override
    public int exitCode() {
        return ExitCode.OK;
    }
}
