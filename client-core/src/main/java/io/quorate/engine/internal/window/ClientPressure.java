package io.quorate.engine.internal.window;

import io.quorate.time.Env;
import java.util.List;

/**
 * The pressure on all windows of a client. Each question is true if it is true of any window.
 *
 * <p><b>Threads.</b> Any.
 */
public final class ClientPressure implements Pressure {
    private final Env env;

    // Only Overload writes these.
    List<AdaptiveLimit> limits = List.of();
    /** Whether calls have lately failed without being sent. */
    volatile boolean isActive;

    ClientPressure(final Env env) {
        this.env = env;
    }

    @Override
    public boolean isControlled() {
        for (int i = 0; i < limits.size(); i++) {
            if (limits.get(i).isControlled()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isClusterBehind() {
        for (int i = 0; i < limits.size(); i++) {
            if (limits.get(i).isClusterBehind()) {
                return true;
            }
        }
        return false;
    }

    /** The shortest baseline RTT of all windows. The others may contain the time of large values or of slow writes. */
    @Override
    public long baselineRttNs() {
        long shortestNs = Long.MAX_VALUE;
        for (int i = 0; i < limits.size(); i++) {
            shortestNs = Math.min(shortestNs, limits.get(i).baselineRttNs());
        }
        return shortestNs;
    }

    /** Whether optional requests must yield, because calls are not sent. */
    public boolean isShedding() {
        return isActive && isControlled();
    }

    /** Whether calls have lately waited in vain. */
    public boolean hasLongWaits() {
        for (int i = 0; isActive && i < limits.size(); i++) {
            if (limits.get(i).shedding().hasShedLately(env.nowNs())) {
                return true;
            }
        }
        return false;
    }

    /** Whether calls wait for a window, or one has shrunk. Work in the background then yields. */
    public boolean holdsCallsBack() {
        return limits.stream().anyMatch(AdaptiveLimit::holdsCallsBack);
    }

    /** Whether an answer has just come without a wait. */
    public boolean isServedPromptly() {
        return limits.stream().anyMatch(limit -> limit.isServedPromptly(env.nowNs()));
    }

    /** Whether the nodes answer, but late. */
    public boolean isServedSlowly() {
        for (int i = 0; i < limits.size(); i++) {
            if (limits.get(i).isServedSlowly(env.nowNs())) {
                return true;
            }
        }
        return false;
    }
}
