package io.quorate.quorum;

/**
 * A name that release 3 made public by mistake. The API has never given out an instance.
 *
 * @deprecated choose how gets ask by {@link ReadFanOut}
 */
@Deprecated
public final class ReadPlan {

    private ReadPlan() {}

    /** What a get asks the replicas for. */
    public enum Values {
        /** Each for its value. */
        FROM_EACH,
        /** One replica for its value, and the others only for their version. */
        FROM_ONE
    }

    /**
     * Kept so that programs link.
     *
     * @param fanOut unused
     * @param values unused
     */
    public void ask(final ReadFanOut fanOut, final Values values) {}

    /**
     * Kept so that programs link.
     *
     * @param replica unused
     * @param cost unused
     */
    public void cost(final int replica, final long cost) {}

    /**
     * Kept so that programs link.
     *
     * @param atNs unused
     * @param firstPauseNs unused
     */
    public void hedgeAt(final long atNs, final long firstPauseNs) {}
}
