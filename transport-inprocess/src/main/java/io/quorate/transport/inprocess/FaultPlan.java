package io.quorate.transport.inprocess;

import java.time.Duration;
import java.util.Objects;

/**
 * The faults to inject into messages in one direction between clients and a node.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Probabilities from 0 (never) to 1 (always), drawn independently for each message. If a message
 * draws several faults, a drop beats an error, and delays add up. <b>Errors.</b> Probabilities out of range throw an
 * {@link IllegalArgumentException}.
 *
 * @param delay distribution of message delays
 * @param drop probability that a message is lost, so that the send times out; 1 cuts the node off, so that dials get no answer either
 * @param duplicate probability that a request reaches the node twice; the sender still gets one callback
 * @param reorder probability that a message is held back by up to {@code reorderWindow}, so that later ones overtake it
 * @param reorderWindow longest time that a message is held back; must be more than 0 if {@code reorder} is
 * @param refuse probability that the node refuses a request as invalid, without applying it
 * @param overload probability that the node refuses a request as overloaded, without applying it
 * @param fail probability of an internal node error, before or after the request was applied
 */
public record FaultPlan(
        Delay delay,
        double drop,
        double duplicate,
        double reorder,
        Duration reorderWindow,
        double refuse,
        double overload,
        double fail) {

    /** No faults: messages arrive at once. */
    public static final FaultPlan NONE = new FaultPlan(Delay.NONE, 0, 0, 0, Duration.ZERO, 0, 0, 0);

    /** Checks the ranges. */
    public FaultPlan {
        Objects.requireNonNull(delay, "delay");
        checkChance("drop", drop);
        checkChance("duplicate", duplicate);
        checkChance("reorder", reorder);
        checkChance("refuse", refuse);
        checkChance("overload", overload);
        checkChance("fail", fail);
        final long windowNs = Delay.checkedNs("reorderWindow", reorderWindow);
        if (reorder > 0 && windowNs == 0) {
            throw new IllegalArgumentException("reorder=" + reorder + " needs a reorderWindow over 0");
        }
        if (refuse + overload + fail > 1) {
            throw new IllegalArgumentException("refuse=" + refuse + " + overload=" + overload + " + fail=" + fail
                    + " are over 1: a request can end in one of them only");
        }
    }

    /**
     * Returns a copy with another delay.
     *
     * @param newDelay distribution of message delays
     * @return the changed copy
     */
    public FaultPlan withDelay(final Delay newDelay) {
        return new FaultPlan(newDelay, drop, duplicate, reorder, reorderWindow, refuse, overload, fail);
    }

    /**
     * Returns a copy with another rate of lost messages.
     *
     * @param chance probability that a message is lost
     * @return the changed copy
     */
    public FaultPlan withDrop(final double chance) {
        return new FaultPlan(delay, chance, duplicate, reorder, reorderWindow, refuse, overload, fail);
    }

    /**
     * Returns a copy with another rate of duplicates. If such a request fails, it is always in doubt.
     *
     * @param chance probability that a request reaches the node twice
     * @return the changed copy
     */
    public FaultPlan withDuplicate(final double chance) {
        return new FaultPlan(delay, drop, chance, reorder, reorderWindow, refuse, overload, fail);
    }

    /**
     * Returns a copy with another reordering.
     *
     * @param chance probability that a message is held back
     * @param window longest time that it is held back
     * @return the changed copy
     */
    public FaultPlan withReorder(final double chance, final Duration window) {
        return new FaultPlan(delay, drop, duplicate, chance, window, refuse, overload, fail);
    }

    /**
     * Returns a copy with another rate of refusals.
     *
     * @param chance probability that the node refuses a request as invalid
     * @return the changed copy
     */
    public FaultPlan withRefuse(final double chance) {
        return new FaultPlan(delay, drop, duplicate, reorder, reorderWindow, chance, overload, fail);
    }

    /**
     * Returns a copy with another rate of overload errors.
     *
     * @param chance probability that the node refuses a request as overloaded
     * @return the changed copy
     */
    public FaultPlan withOverload(final double chance) {
        return new FaultPlan(delay, drop, duplicate, reorder, reorderWindow, refuse, chance, fail);
    }

    /**
     * Returns a copy with another rate of internal node errors.
     *
     * @param chance probability of an internal node error
     * @return the changed copy
     */
    public FaultPlan withFail(final double chance) {
        return new FaultPlan(delay, drop, duplicate, reorder, reorderWindow, refuse, overload, chance);
    }

    /** Whether the plan has faults that only requests can have: anything except delay, loss and reordering. */
    boolean isForRequestsOnly() {
        return duplicate > 0 || refuse > 0 || overload > 0 || fail > 0;
    }

    private static void checkChance(final String name, final double chance) {
        if (!(chance >= 0 && chance <= 1)) {
            throw new IllegalArgumentException(name + "=" + chance + " must be 0 to 1");
        }
    }
}
