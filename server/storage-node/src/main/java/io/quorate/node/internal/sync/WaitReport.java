package io.quorate.node.internal.sync;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.peer.Peers;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports what a store without a vote waits for: in its log, to clients, and to the operator if only the operator can
 * help.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class WaitReport {
    /**
     * Nodes that start together need a moment to find each other. Advice is given only if it still holds after this
     * time.
     */
    private static final long ADVICE_AFTER_NS = 3_000_000_000L;

    private static final Pattern NOT_ASCII = Pattern.compile("[^ -~]");
    private static final Logger LOG = LoggerFactory.getLogger(WaitReport.class);

    private final StoreRoster roster;
    private final Peers peers;
    private volatile Consumer<String> onAdvice;
    private String reported = "";
    private String waitsFor = "";
    private @Nullable String advice;
    private boolean isAdviceDue;
    /** Counts the changes of advice, so that the timer of an earlier one does nothing. */
    private int adviceCount;

    WaitReport(final StoreRoster roster, final Peers peers) {
        this.roster = roster;
        this.peers = peers;
        this.onAdvice = text -> LOG.warn("{}", text);
    }

    void onAdvice(final Consumer<String> listener) {
        onAdvice = listener;
    }

    /** The store is pulling. The pull logs its own progress. */
    void working(final String progress) {
        setAdvice(null);
        publish(progress);
    }

    void waiting(final String what, final @Nullable String newAdvice) {
        setAdvice(newAdvice);
        if (!what.equals(waitsFor)) {
            waitsFor = what;
            LOG.info("{}: {}", roster.self().member(), what);
        }
        publish(isAdviceDue ? what + "; " + advice : what);
    }

    /** The store votes, or its node stops. */
    void end() {
        setAdvice(null);
        reported = "";
        waitsFor = "";
    }

    private void setAdvice(final @Nullable String newAdvice) {
        if (Objects.equals(newAdvice, advice)) {
            return;
        }
        advice = newAdvice;
        isAdviceDue = false;
        final int number = ++adviceCount;
        if (newAdvice != null) {
            peers.after(ADVICE_AFTER_NS, () -> {
                if (number == adviceCount) {
                    isAdviceDue = true;
                    onAdvice.accept(roster.self().member() + " has no vote: " + newAdvice);
                    waiting(waitsFor, newAdvice);
                }
            });
        }
    }

    private void publish(final String progress) {
        if (!progress.equals(reported)) {
            reported = progress;
            // A ring state carries only ASCII, but the text may include any file name.
            roster.setProgress(NOT_ASCII.matcher(progress).replaceAll("?"));
        }
    }
}
