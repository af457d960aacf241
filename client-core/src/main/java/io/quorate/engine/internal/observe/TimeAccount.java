package io.quorate.engine.internal.observe;

import io.quorate.metrics.SlowCall.Cause;
import io.quorate.metrics.SlowCall.Part;
import java.util.ArrayList;
import java.util.List;

/**
 * Books the time of one slow call, from its start on.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class TimeAccount {
    /** A call that meets ever new errors must not grow without a limit. Further parts join one of the same cause. */
    private static final int MAX_PARTS = 12;

    private final List<Part> parts = new ArrayList<>(4);
    private long untilNs;

    public TimeAccount(final long calledNs) {
        this.untilNs = calledNs;
    }

    /** Books what is not booked yet up to an instant. */
    public void book(final Cause cause, final String detail, final long toNs) {
        final long ns = toNs - untilNs;
        if (ns <= 0) {
            return;
        }
        untilNs = toNs;
        for (int i = 0; i < parts.size(); i++) {
            final Part part = parts.get(i);
            if (part.cause() == cause && (part.detail().equals(detail) || parts.size() >= MAX_PARTS)) {
                parts.set(i, new Part(cause, part.ns() + ns, part.detail()));
                return;
            }
        }
        parts.add(new Part(cause, ns, detail));
    }

    /** Books parts that have followed each other from an instant on. */
    public void book(final List<Part> more, final long fromNs) {
        long toNs = fromNs;
        for (final Part part : more) {
            toNs += part.ns();
            book(part.cause(), part.detail(), toNs);
        }
    }

    public void bookClient(final long toNs) {
        book(Cause.CLIENT, "in the client", toNs);
    }

    public void bookWindow(final long toNs) {
        book(Cause.SEND_WINDOW, "for the send window, behind other calls of this client", toNs);
    }

    public void bookRivals(final long toNs) {
        book(Cause.RIVALS, "behind rivals for the key", toNs);
    }

    /** In the order in which they began. */
    public List<Part> parts() {
        return parts.isEmpty() ? List.of(new Part(Cause.CLIENT, 0, "in the client")) : List.copyOf(parts);
    }
}
