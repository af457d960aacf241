package io.quorate.load.internal.verdict;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a load can find beside its counts and times. Some kinds also enter the line of its result. */
public enum RemarkKind {
    /** Some reads found nothing. */
    ABSENT_VALUES(null),
    /** No read found anything, so the times are those of empty replies. */
    NO_VALUES(Trouble.NO_VALUES),
    /** Locks won beside locks tried. */
    LOCKS_WON(null),
    /** The same, if most were refused. */
    LOCKS_REFUSED(Trouble.REFUSED_LOCKS),
    /** Of compare-and-sets. */
    FAILED_CONDITIONS(null),
    /** By cause, with an example. */
    FAILED_OPERATIONS(null),
    /** It has delayed operations. */
    IN_FLIGHT_CAP(null),
    /** The measurement began too early. */
    STILL_WARMING(null),
    /** A closed loop was limited by this machine. */
    BUSY_GENERATOR(null),
    /** The duration ended the load before its count of operations, or before its last step. */
    CUT_SHORT(null),
    /** How several clients have fared. */
    CLIENT_SHARES(null),
    /** The loaded values could not be checked. */
    CHANGED_KEYS(null),
    /** What was replayed, and what not. */
    TRACE(null),
    /** Outages, and the commands that may have caused them. */
    OUTAGE(null),
    /** Of a single node. */
    NODE_TROUBLE(null),
    /** A server had too little room for what the load wanted in flight. */
    HELD_BACK(Trouble.HELD_BACK),
    /** Stopped in time. */
    NO_SPACE(Trouble.NO_SPACE),
    /** Stopped, but a server has lost data or refused writes. */
    HARM(Trouble.HARM),
    /** A count of a server has risen, such as that of evicted keys. */
    SERVER_TROUBLE(null),
    /** Before the load, or during it. */
    SERVER_ALARM(null),
    /** Other users of a server may suffer soon. */
    NEAR_LIMIT(null),
    /** The target tells nothing of its limits. */
    UNWATCHED(null),
    /** From another release. */
    OTHER(null);

    private final @Nullable Trouble trouble;

    RemarkKind(final @Nullable Trouble trouble) {
        this.trouble = trouble;
    }

    static RemarkKind ofLabel(final String label) {
        return Stream.of(values())
                .filter(kind -> kind.label().equals(label))
                .findFirst()
                .orElse(OTHER);
    }

    /** {@return its name in files} */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Nullable
    Trouble trouble() {
        return trouble;
    }

    /** {@return a remark of this kind} */
    public Remark of(final String text) {
        return new Remark(this, text);
    }

    /** {@return one remark for each line} */
    public List<Remark> ofEach(final List<String> lines) {
        return lines.stream().map(this::of).toList();
    }

    /** {@return a remark whose numbers are the same in every locale} */
    @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of this module
    public Remark format(final String format, final Object... arguments) {
        return of(String.format(Locale.ROOT, format, arguments));
    }
}
