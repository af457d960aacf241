package io.quorate.target;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Something that a server tells about its other users. A load reads it before, during and after its work.
 *
 * @param kind what it means
 * @param what for a count, the things counted, such as "evicted keys"; otherwise a sentence that stays the same while the state lasts
 * @param count since the server's start; 1 for a state
 * @since 0.7.0
 */
public record ServerSignal(Kind kind, String what, long count) {

    /** What a signal means for a load. */
    public enum Kind {
        /** Counts what the server has dropped or refused for lack of space. The load stops if it rises. */
        LOSS,
        /** Counts other trouble. The load warns if it rises. */
        TROUBLE,
        /** A state in which the server refuses work. The load stops if it begins. */
        ALARM,
        /** A limit is near, or cannot be watched. The load warns. */
        WARNING
    }

    /**
     * Creates an alarm.
     *
     * @param text what is wrong
     * @return the signal
     */
    public static ServerSignal alarm(final String text) {
        return new ServerSignal(Kind.ALARM, text, 1);
    }

    /**
     * Creates a warning.
     *
     * @param text the limit, and what happens beyond it
     * @return the signal
     */
    public static ServerSignal warning(final String text) {
        return new ServerSignal(Kind.WARNING, text, 1);
    }

    /**
     * Lists signals of all kinds.
     *
     * @param losses see {@link Kind#LOSS}
     * @param troubles see {@link Kind#TROUBLE}
     * @param alarms see {@link Kind#ALARM}
     * @param warnings see {@link Kind#WARNING}
     * @return the signals
     */
    public static List<ServerSignal> listOf(
            final Map<String, Long> losses,
            final Map<String, Long> troubles,
            final List<String> alarms,
            final List<String> warnings) {
        final List<ServerSignal> all = new ArrayList<>();
        losses.forEach((what, count) -> all.add(new ServerSignal(Kind.LOSS, what, count)));
        troubles.forEach((what, count) -> all.add(new ServerSignal(Kind.TROUBLE, what, count)));
        alarms.forEach(text -> all.add(alarm(text)));
        warnings.forEach(text -> all.add(warning(text)));
        return all;
    }
}
