package io.quorate.engine.internal.atomic;

import io.quorate.error.QuorateException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The calls that wait, in order, because too many keys have a round under way. They have sent nothing, so one that
 * waits too long fails as not applied.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class Backlog {

    private final Mailbox mailbox;
    private final Answers answers;
    private final Map<AtomicCall, Mailbox.Timer> calls = new LinkedHashMap<>();

    Backlog(final Mailbox mailbox, final Answers answers) {
        this.mailbox = mailbox;
        this.answers = answers;
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    void add(final AtomicCall call) {
        calls.put(call, mailbox.schedule(call.latestBeginNs, () -> fail(call, AtomicErrors.notBegun(call))));
    }

    /** Takes the oldest call; there must be one. */
    AtomicCall take() {
        final AtomicCall call = calls.keySet().iterator().next();
        remove(call);
        return call;
    }

    /** Does nothing unless the call waits here. */
    void fail(final AtomicCall call, final QuorateException cause) {
        if (remove(call)) {
            answers.fail(call, cause);
        }
    }

    private boolean remove(final AtomicCall call) {
        final Mailbox.Timer timer = calls.remove(call);
        if (timer != null) {
            mailbox.cancel(timer);
        }
        return timer != null;
    }
}
