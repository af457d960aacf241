package io.quorate.load.internal.report;

import io.quorate.load.internal.check.Violation;
import io.quorate.load.internal.check.ViolationSink;
import io.quorate.load.internal.counter.CounterViolation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes violations to {@code violations.jsonl} as they are found, one JSON object per line. The first one creates the file.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Units.</b> Nanoseconds since the load began.
 *
 * <p><b>Errors.</b> The first failure to write is kept, and thrown by {@link #close()}: what comes later is not written.
 *
 * <p><b>Guarantee.</b> Each is with the operating system when {@link #accept} returns.
 */
public final class ViolationLog implements ViolationSink, AutoCloseable {

    /** Name of the file in a run folder. */
    public static final String FILE = "violations.jsonl";

    private final Path path;
    private @Nullable OutputStream out;
    private @Nullable IOException fault;

    /**
     * Prepares the log of a run.
     *
     * @param folder the run folder, without such a file yet
     */
    public ViolationLog(final RunFolder folder) {
        this.path = folder.file(FILE);
    }

    @Override
    public void accept(final Violation violation) {
        write(line(violation));
    }

    /**
     * Writes the violation of a counter.
     *
     * @param violation with its evidence
     */
    public void acceptOfCounter(final CounterViolation violation) {
        write(JsonText.line(CounterText.members(violation)));
    }

    private synchronized void write(final String line) {
        if (fault != null) {
            return;
        }
        try {
            OutputStream file = out;
            if (file == null) {
                file = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                out = file;
            }
            file.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (final IOException e) {
            fault = e;
        }
    }

    private static String line(final Violation violation) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("kind", violation.kind().label());
        members.put("key", violation.key());
        members.put("keyIndex", violation.keyIndex());
        members.put("operation", violation.operation());
        members.put("returnedRun", violation.run());
        members.put("returnedWrite", violation.write());
        members.put("acknowledgedNs", violation.ackNs());
        members.put("newerBeganNs", violation.newerNs());
        members.put("readBeganNs", violation.beganNs());
        members.put("readEndedNs", violation.endedNs());
        members.values().removeIf(value -> value.equals(Violation.NONE));
        return JsonText.line(members);
    }

    /**
     * Ends the log.
     *
     * @throws IOException if not all could be written
     */
    @Override
    public synchronized void close() throws IOException {
        final OutputStream file = out;
        if (file != null) {
            out = null;
            file.close();
        }
        final IOException first = fault;
        if (first != null) {
            throw first;
        }
    }
}
