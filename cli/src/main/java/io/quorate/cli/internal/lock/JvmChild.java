package io.quorate.cli.internal.lock;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.cli.support.internal.program.Signals;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A command that this JVM starts, where the script {@code quorate} does not. Thread-safe. */
final class JvmChild implements Child {
    /** Marks the descendants. The token cannot, since leases of different names may have the same one. */
    private static final String MARK = "QUORATE_LOCK_ID";

    /** Where the script keeps an {@code LC_ALL} that it has replaced: "=" and the value, or empty if there was none. */
    private static final String CALLERS_LOCALE = "QUORATE_CALLERS_LC_ALL";

    private static final String KILL = "KILL";
    private static final List<String> SIGNALS =
            List.of("HUP", "INT", "TERM", "USR1", "USR2", "ALRM", "ABRT", "VTALRM", "PROF", "XCPU", "SYS", "TRAP");

    /** The exit codes of a command that dies of a request to stop. */
    private static final Map<String, Integer> STOPS = Map.of("HUP", 129, "INT", 130, KILL, 137, "TERM", 143);

    /** Java can send only TERM and KILL. The input of this shell ends when the JVM dies. */
    private static final String RELAY = "trap '' QUIT " + String.join(" ", SIGNALS)
            + "; read -r pid || exit; while read -r signal; do kill -s $signal $pid; done; kill -s KILL $pid";

    private final Interruption early;
    private final Set<String> sent = new HashSet<>();
    private @Nullable Process process;
    private @Nullable Process relay;
    private Stop stop = Stop.NONE;

    /** {@code early} gets the signals until the start. */
    JvmChild(final Interruption early) {
        this.early = early;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // it only wakes a thread
    public synchronized ProcessTree start(final List<String> command, final long token, final Runnable wake) {
        final ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        final Map<String, String> environment = builder.environment();
        final String id = UUID.randomUUID().toString();
        environment.put(GuardedProcess.TOKEN_VARIABLE, Long.toString(token));
        environment.merge(MARK, id, (outer, own) -> outer + "," + own);
        final String locale = environment.remove(CALLERS_LOCALE);
        if (locale != null) {
            environment.compute("LC_ALL", (name, replaced) -> locale.isEmpty() ? null : locale.substring(1));
        }
        Signals.handle(SIGNALS, this::onSignal);
        relay = startRelay();
        try {
            final Process started = builder.start();
            process = started;
            tellRelay(Long.toString(started.pid()));
            early.onRequest(() -> onSignal(Signals.TERMINATE));
            started.onExit().thenRun(this::stopRelay).thenRun(wake);
            return new ProcessTree(started.toHandle(), "environ", id);
        } catch (final IOException e) {
            stopRelay();
            final Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new CommandFailure(
                    ExitCode.CANNOT_START, "cannot start " + command.get(0) + ": " + cause.getMessage(), e);
        }
    }

    private static @Nullable Process startRelay() {
        try {
            return new ProcessBuilder("/bin/sh", "-c", RELAY)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (final IOException e) {
            // Windows and the container image have no shell.
            return null;
        }
    }

    private synchronized void stopRelay() {
        if (relay != null) {
            relay.destroyForcibly();
        }
    }

    private boolean tellRelay(final String line) {
        if (relay == null) {
            return false;
        }
        try {
            relay.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            relay.getOutputStream().flush();
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private synchronized void onSignal(final String signal) {
        if (process == null) {
            return;
        }
        if (stop != Stop.FORCED && (signal.equals(Signals.TERMINATE) || signal.equals(Signals.INTERRUPT))) {
            stop = isOver() && stop() == Stop.ASKED ? Stop.FORCED : Stop.ASKED;
        }
        if (!sent.add(signal) && signal.equals(Signals.TERMINATE)) {
            stop = Stop.FORCED;
            sent.add(KILL);
            process.destroyForcibly();
        } else if (!tellRelay(signal) && STOPS.containsKey(signal)) {
            sent.add(Signals.TERMINATE);
            process.destroy();
        }
    }

    @Override
    public synchronized Stop stop() {
        // HUP may only have asked for a reload, unless the command has died of it.
        return stop == Stop.NONE && sent.contains(Signals.HANG_UP) && isOver() && exitCode() == ExitCode.INTERRUPTED
                ? Stop.ASKED
                : stop;
    }

    @Override
    public synchronized boolean isOver() {
        return process != null && !process.isAlive();
    }

    @Override
    public synchronized int exitCode() {
        final int code = Objects.requireNonNull(process).exitValue();
        return sent.stream().anyMatch(signal -> STOPS.getOrDefault(signal, -1) == code) ? ExitCode.INTERRUPTED : code;
    }
}
