package io.quorate.cli.support.internal.program;

import io.quorate.internal.files.BuildCommit;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Logs warnings and a node's audit log to standard error, one line each, and more with {@code --verbose}. */
public final class Logging {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    /** A strong reference: the JDK loses the level of an unreferenced logger. */
    private static final Logger OWN = Logger.getLogger("io.quorate");

    private static final Logger NODES = Logger.getLogger("io.quorate.nodes");

    private static final Logger STORAGE_NODE = Logger.getLogger("io.quorate.node");
    private static final Logger RING_SOURCE = Logger.getLogger("io.quorate.ringsource");

    private static final Logger AUDIT = Logger.getLogger("io.quorate.audit");

    private static volatile boolean isVerbose;

    private Logging() {}

    /** Ends a mute. */
    public interface Mute {
        /** Lets warnings through again. */
        void end();
    }

    /** Mutes the warnings of simulated clients, whose faults are intended, unless {@code --verbose} is set. */
    public static Mute mute() {
        if (!isVerbose) {
            OWN.setLevel(Level.OFF);
        }
        return () -> OWN.setLevel(null);
    }

    /**
     * Mutes warnings about single nodes, for commands that report on nodes themselves: the error of a failed operation names every node
     * involved.
     */
    public static void leaveNodesToTheCommand() {
        if (!isVerbose) {
            NODES.setLevel(Level.SEVERE);
        }
    }

    /** Logs which ring a node serves and what it waits for before it votes, without {@code --verbose} too: its operator needs to know. */
    public static void tellOfStorageNode() {
        STORAGE_NODE.setLevel(Level.INFO);
        RING_SOURCE.setLevel(Level.INFO);
    }

    /** Logs which program a starting node runs, so that its log tells the release. */
    public static void tellOfNodeVersion() {
        STORAGE_NODE.info(
                "quorate " + Version.number() + ", commit " + BuildCommit.abbreviated(BuildCommit.ofThisProgram()));
    }

    /** Installs the handler of all loggers. */
    public static void configure(final boolean verbose) {
        isVerbose = verbose;
        LogManager.getLogManager().reset();
        final Handler handler = new ConsoleHandler();
        try {
            handler.setEncoding(StandardCharsets.UTF_8.name());
        } catch (final UnsupportedEncodingException e) {
            throw new AssertionError("every JVM has UTF-8", e);
        }
        handler.setLevel(Level.ALL);
        handler.setFormatter(new OneLine(verbose));
        final Logger root = Logger.getLogger("");
        root.addHandler(handler);
        root.setLevel(verbose ? Level.INFO : Level.WARNING);
        AUDIT.setLevel(Level.INFO);
    }

    /** Formats time, level and message. Stack traces need {@code --verbose}. */
    private static final class OneLine extends Formatter {

        private final boolean verbose;

        OneLine(final boolean verbose) {
            this.verbose = verbose;
        }

        @Override
        public String format(final LogRecord record) {
            final StringBuilder line = new StringBuilder();
            line.append(TIME.format(Instant.ofEpochMilli(record.getMillis())))
                    .append(' ')
                    .append(record.getLevel().getName().toLowerCase(Locale.ROOT))
                    .append(": ")
                    .append(formatMessage(record));
            final Throwable thrown = record.getThrown();
            if (thrown != null) {
                line.append(" (").append(thrown).append(')');
                if (verbose) {
                    for (final StackTraceElement element : thrown.getStackTrace()) {
                        line.append("\n    at ").append(element);
                    }
                }
            }
            return line.append('\n').toString();
        }
    }
}
