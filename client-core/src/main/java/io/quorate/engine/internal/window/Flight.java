package io.quorate.engine.internal.window;

/** What an {@link AdaptiveLimit} needs to know of an operation that was sent. Its sender reuses it. */
public final class Flight {
    /** Above this size, a value costs the nodes far more than the request that carries it. */
    public static final int LARGE_BYTES = 16_000;

    private static final long SLOW_LINK_NS_PER_BYTE = 1_000;

    private long sentNs;
    private long timeoutNs;
    private int weight;
    private int inFlight;
    private long bytes;
    private long earlierPhaseNs;

    /** The weight is the number of its keys. {@code newInFlight} includes them. */
    public void begin(final long nowNs, final long newTimeoutNs, final int newWeight, final int newInFlight) {
        sentNs = nowNs;
        timeoutNs = newTimeoutNs;
        weight = newWeight;
        inFlight = newInFlight;
        bytes = 0;
    }

    /** Counts a value that it has sent or received. */
    public void addBytes(final long count) {
        bytes += count;
    }

    /** Makes its delay at least that of an earlier phase, which was not reported. */
    public void earlierPhaseNs(final long delayNs) {
        earlierPhaseNs = delayNs;
    }

    public boolean hasEarlierPhase() {
        return earlierPhaseNs != 0;
    }

    public long delayNs(final long nowNs) {
        return Math.max(1, Math.max(earlierPhaseNs, nowNs - sentNs));
    }

    /** Its delay without what the transfer of its values may have taken. */
    long distanceNs(final long nowNs) {
        return Math.max(0, delayNs(nowNs) - bytes * SLOW_LINK_NS_PER_BYTE);
    }

    boolean isLarge() {
        return bytes > LARGE_BYTES;
    }

    /** Some keys of a chunk report their own ends. */
    public void weight(final int newWeight) {
        weight = newWeight;
    }

    long sentNs() {
        return sentNs;
    }

    long timeoutNs() {
        return timeoutNs;
    }

    int weight() {
        return weight;
    }

    public int inFlight() {
        return inFlight;
    }
}
