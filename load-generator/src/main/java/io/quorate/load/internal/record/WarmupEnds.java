package io.quorate.load.internal.record;

/** Operations that were due in the warm-up, and have ended. Their times are not measured, but a target that has a backlog of them is busy. */
public record WarmupEnds(long succeeded, long failed) {

    /** No such operation. */
    public static final WarmupEnds NONE = new WarmupEnds(0, 0);

    /** {@return the sums} */
    public WarmupEnds plus(final WarmupEnds other) {
        return new WarmupEnds(succeeded + other.succeeded, failed + other.failed);
    }

    WarmupEnds minus(final WarmupEnds other) {
        return new WarmupEnds(succeeded - other.succeeded, failed - other.failed);
    }
}
