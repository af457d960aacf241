package io.quorate.load.internal.search;

import io.quorate.load.internal.slo.Observed;

/** Decides whether to end a load early. */
@FunctionalInterface
public interface EarlyStop {

    /**
     * Another second of the measured load is over.
     *
     * @param soFar all that has ended since the measured load began
     * @param backlog operations that are due and have not ended, sent or not
     * @return whether to stop
     */
    boolean onSecond(Observed soFar, long backlog);
}
