package io.quorate.transport.internal.fields;

import io.quorate.ring.NodeFeature;
import io.quorate.ring.NodeSpace;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/** Up to which part of its space a replica takes an atomic write. So a flood of one kind leaves room for those that matter more. */
public enum SpaceShare {
    CACHE(ReplicaRequest.FLAG_CACHE, NodeFeature.CACHE_WRITES, "no space for caches"),
    LIMITER(ReplicaRequest.FLAG_LIMITER, NodeFeature.LIMITER_WRITES, "no space for rate limits");

    /** The flags of all shares. */
    public static final int FLAGS = ReplicaRequest.FLAG_CACHE | ReplicaRequest.FLAG_LIMITER;

    private static final int PERCENT = 100;

    /** Above the share of caches, and below a store that is nearly full. */
    private static final int LIMITER_PERCENT = 75;

    private static final int LIMITER_WARNING_PERCENT = 70;

    private final int flag;
    private final NodeFeature feature;
    private final String shortage;

    SpaceShare(final int flag, final NodeFeature feature, final String shortage) {
        this.flag = flag;
        this.feature = feature;
        this.shortage = shortage;
    }

    /** From the flags of an atomic request. Null if it may use all space. */
    public static @Nullable SpaceShare of(final int flags) {
        if ((flags & FLAGS) == 0) {
            return null;
        }
        return (flags & CACHE.flag) != 0 ? CACHE : LIMITER;
    }

    public int flag() {
        return flag;
    }

    public NodeFeature feature() {
        return feature;
    }

    /** What a message calls it when it is used up. */
    public String shortage() {
        return shortage;
    }

    public boolean hasSpace(final long usedBytes, final long allowedBytes) {
        return allowedBytes == NodeSpace.UNKNOWN
                || (this == CACHE
                        ? NodeSpace.takesCacheWrites(usedBytes, allowedBytes)
                        : usedBytes < allowedBytes / PERCENT * LIMITER_PERCENT);
    }

    public String refusal(final NodeSpace space) {
        return this == CACHE
                ? space.cacheRefusal()
                : "its store is at " + space.usageText() + ", and takes rate limits only up to " + LIMITER_PERCENT
                        + "%: shorten their windows, or give it more space";
    }

    /** For a node that rate limiters use. Null while it is far from refusing them. */
    public static @Nullable String limiterWarning(final NodeSpace space) {
        return space.usedPercent() >= LIMITER_WARNING_PERCENT
                ? "its store is at " + space.usageText() + ", and refuses new rate limits from " + LIMITER_PERCENT
                        + "%: see docs/capacity.md"
                : null;
    }
}
