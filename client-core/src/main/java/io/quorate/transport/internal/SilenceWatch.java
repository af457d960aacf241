package io.quorate.transport.internal;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tells a connection that the network has dropped from one whose node is paused. Both are silent, but only beside the
 * first does another connection get an answer. So a silent connection is pinged, then compared with another, and given
 * up if it stays silent well after that one was answered.
 *
 * <p><b>Threads.</b> Not thread-safe. Knows no clock and no socket. <b>Allocation.</b> None.
 */
public final class SilenceWatch {

    /** The cause to report for a dropped connection. */
    public static final String DROPPED = "the connection is silent while another one to the same address is answered";

    /** The time between two looks while it {@link #isAlert()}. */
    public static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** How long an answer may be owed before a ping. */
    public static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long PING_NS = 2 * LOOK_NS;
    /** A node that wakes up may answer the new connection a little before the old one. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** What the connection has to do. */
    public enum Step {
        NOTHING,
        PING,
        /** Try another connection, and tell {@link #onCompared}. */
        COMPARE,
        GIVE_UP
    }

    private enum Stage {
        CALM,
        PINGED,
        COMPARING,
        OTHER_ANSWERED
    }

    /**
     * Shared by the watches of a transport. A firewall drops all connections at once, so one unanswered ping makes
     * them all ping. Otherwise a lone caller would find them one after the other.
     */
    public static final class Alarm {
        private final AtomicInteger count = new AtomicInteger();
        private final Runnable onRaised;

        /** For watches that look regularly. */
        public Alarm() {
            this(() -> {});
        }

        /** {@code onRaised} makes all watches look soon. */
        public Alarm(final Runnable onRaised) {
            this.onRaised = onRaised;
        }
    }

    private final Alarm alarm;
    private int seenAlarms;
    private Stage stage = Stage.CALM;
    private long silentSinceNs;
    private long lookedNs;
    private long leftNs;
    private boolean mayRaise;

    public SilenceWatch(final Alarm alarm) {
        this.alarm = alarm;
        this.seenAlarms = alarm.count.get();
    }

    /** {@code heardNs} is when the last byte came, and {@code isOwed} whether anything is unanswered. */
    public Step look(final long nowNs, final long heardNs, final boolean isOwed) {
        // Time in which this side did not run is not the node's silence.
        leftNs -= Math.min(nowNs - lookedNs, LOOK_NS);
        lookedNs = nowNs;
        final int alarms = alarm.count.get();
        final boolean isAlarmed = alarms != seenAlarms;
        seenAlarms = alarms;
        if (heardNs != silentSinceNs) {
            silentSinceNs = heardNs;
            stage = Stage.CALM;
        }
        return switch (stage) {
            case CALM -> isAlarmed || (isOwed && nowNs - heardNs >= PATIENCE_NS) ? ping(isAlarmed) : Step.NOTHING;
            case PINGED -> leftNs <= 0 ? compare() : Step.NOTHING;
            case COMPARING -> Step.NOTHING;
            case OTHER_ANSWERED -> leftNs <= 0 ? Step.GIVE_UP : Step.NOTHING;
        };
    }

    private Step ping(final boolean isAlarmed) {
        // Or connections with long round trips would alarm each other for ever.
        mayRaise = !isAlarmed;
        stage = Stage.PINGED;
        leftNs = PING_NS;
        return Step.PING;
    }

    private Step compare() {
        stage = Stage.COMPARING;
        if (mayRaise) {
            mayRaise = false;
            alarm.count.incrementAndGet();
            alarm.onRaised.run();
        }
        return Step.COMPARE;
    }

    /** Takes whether the node has answered on the other connection. Does nothing unless it {@link #isComparing()}. */
    public void onCompared(final boolean isAnswered) {
        if (isComparing()) {
            stage = isAnswered ? Stage.OTHER_ANSWERED : Stage.PINGED;
            leftNs = isAnswered ? GRACE_NS : RETRY_NS;
        }
    }

    public boolean isComparing() {
        return stage == Stage.COMPARING;
    }

    /** Whether a ping was unanswered at the last look. */
    public boolean isAlert() {
        return stage != Stage.CALM;
    }
}
