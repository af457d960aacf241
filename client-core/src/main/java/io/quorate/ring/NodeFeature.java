package io.quorate.ring;

/** What a node can do beyond the requests that every release serves. Each is a bit of {@link RingState#features()}. */
public enum NodeFeature {

    /**
     * It takes an accept with {@code ReplicaRequest.FLAG_UNPREPARED}. Its state then counts as a promise against
     * lower accepts.
     */
    SHORT_SETS(1),

    /** It knows {@code ReplicaRequest.FLAG_CACHE}. */
    CACHE_WRITES(2),

    /**
     * It lets rivals for an atomic key queue, by {@code ReplicaRequest.QUEUED_PREPARE}.
     *
     * @since 0.7.0
     */
    TURNS(4),

    /**
     * It knows {@code ReplicaRequest.FLAG_LIMITER}.
     *
     * @since 0.7.0
     */
    LIMITER_WRITES(8),

    /**
     * It answers {@code ReplicaRequest.CHANGES}.
     *
     * @since 0.7.0
     */
    CHANGE_FEED(16),

    /**
     * A rate limiter has used it since its start, so its space matters sooner.
     *
     * @since 0.8.0
     */
    SERVES_LIMITERS(32),

    /**
     * It answers {@code ReplicaRequest.SCAN}.
     *
     * @since 0.10.0
     */
    SCANS(64);

    private final long bit;

    NodeFeature(final long bit) {
        this.bit = bit;
    }

    /** {@return its bit} */
    public long bit() {
        return bit;
    }

    /**
     * {@return whether a node has this feature}
     *
     * @param features the bits that it has told
     */
    public boolean isIn(final long features) {
        return (features & bit) != 0;
    }
}
