package io.quorate.testkit.simulation;

import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lists the events of one key in a run: the clients' calls and results, the nodes' requests and replies, and the faults
 * between them.
 *
 * <p><b>Threads.</b> Stateless; the work is done on the calling thread.
 */
public final class EventLog {

    private static final Set<TraceType> FOR_ALL_KEYS = EnumSet.of(
            TraceType.NODE_DOWN,
            TraceType.NODE_UP,
            TraceType.PAUSE,
            TraceType.RESUME,
            TraceType.CLOCK,
            TraceType.EPOCH,
            TraceType.STRANGER,
            TraceType.HEAL);
    private static final int TYPE = 1;
    private static final int WHERE = 2;
    private static final int DETAIL = 3;
    private static final int HEX = 16;
    private static final double NS_PER_MS = 1e6;

    private final String key;
    private final long lastNs;
    private final int maxLines;
    private final Deque<String> lines = new ArrayDeque<>();
    private String lastWhere = "";
    private String lastTime = "";
    private long leftOut;

    private EventLog(final String key, final long lastNs, final int maxLines) {
        this.key = key;
        this.lastNs = lastNs;
        this.maxLines = maxLines;
    }

    /**
     * Runs a failed simulation again, and records its events up to the failure.
     *
     * @param failure the failed run; its first violation selects the key and the end time; without a violation all
     *     events are recorded
     * @param maxLines the maximum number of lines, 1 or more; the last ones are kept
     * @return the lines in event order, with times in virtual milliseconds; if lines were dropped, the first line says
     *     how many
     */
    public static List<String> of(final SimulationFailure failure, final int maxLines) {
        final EventLog log = failure.violations().isEmpty()
                ? new EventLog("", Operation.NEVER, maxLines)
                : of(failure.violations().get(0), maxLines);
        SeedRun.of(failure.options().withLog(log::onEvent));
        final List<String> all = new ArrayList<>();
        if (log.leftOut > 0) {
            all.add(String.format(Locale.ROOT, "(%,d earlier events left out)", log.leftOut));
        }
        all.addAll(log.lines);
        return all;
    }

    private static EventLog of(final Violation violation, final int maxLines) {
        long lastNs = violation.operations().isEmpty() ? Operation.NEVER : 0;
        for (final Operation operation : violation.operations()) {
            lastNs = Math.max(
                    lastNs, operation.returnedNs() == Operation.NEVER ? operation.invokedNs() : operation.returnedNs());
        }
        return new EventLog(violation.key(), lastNs, maxLines);
    }

    private void onEvent(final String event) {
        final String[] words = event.split(" ", -1);
        final long timeNs = Long.parseLong(words[0]);
        if (timeNs > lastNs || words.length <= WHERE) {
            return;
        }
        final TraceType type = type(words[TYPE]);
        final boolean isKept;
        String text = event.substring(words[0].length() + 1);
        if (type == null) {
            isKept = key.isEmpty() || Arrays.asList(words).contains(key);
        } else if (type == TraceType.FAULT) {
            // A message's fault is logged right after that message. Lasting faults are logged as the nemesis's.
            isKept = key.isEmpty()
                    || words[WHERE].equals(Nemesis.NAME)
                    || (lastWhere.equals(words[WHERE]) && lastTime.equals(words[0]));
            text = FaultClass.values()[Integer.parseInt(words[DETAIL], HEX)] + " " + words[WHERE];
        } else {
            isKept = FOR_ALL_KEYS.contains(type);
            text = type + " " + words[WHERE];
        }
        if (isKept) {
            lastWhere = type == null ? words[TYPE] : words[WHERE];
            lastTime = words[0];
            lines.add(String.format(Locale.ROOT, "%,14.6f ms  %s", timeNs / NS_PER_MS, text));
            if (lines.size() > maxLines) {
                lines.removeFirst();
                leftOut++;
            }
        }
    }

    /** Returns null for a free-text note, which starts with a name instead of a type. */
    private static @Nullable TraceType type(final String word) {
        for (final TraceType type : TraceType.values()) {
            if (type.name().equals(word)) {
                return type;
            }
        }
        return null;
    }
}
