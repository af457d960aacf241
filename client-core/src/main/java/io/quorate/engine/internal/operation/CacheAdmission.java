package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.ring.NodeFeature;
import io.quorate.ring.NodeSpace;
import io.quorate.transport.ReplicaRequest;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a client checks before it sends the write of a cache.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CacheAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(CacheAdmission.class);

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** One replica without space is enough, since gets and repairs would bring it what the others have taken. */
    static @Nullable QuorateException refusal(final Topology topology, final int ringSlot) {
        for (int i = 0; i < topology.ring().replicaCount(ringSlot); i++) {
            final Node node = topology.node(topology.ring().replica(ringSlot, i));
            final NodeSpace space = node.space();
            if (space != null && !space.takesCacheWrites()) {
                return new OverloadedException(
                        node.name() + " has no space for caches: " + space.cacheRefusal(), ErrorDetails.PERMANENT);
            }
        }
        return null;
    }

    /** Leaves out the cache's flag if a replica would refuse it as unknown. */
    int flagsFor(final int flags, final Topology topology, final int ringSlot) {
        for (int i = 0; i < topology.ring().replicaCount(ringSlot); i++) {
            final Node node = topology.node(topology.ring().replica(ringSlot, i));
            if (node.isKnownToLack(NodeFeature.CACHE_WRITES)) {
                if (!hasWarned.getAndSet(true)) {
                    LOG.warn(
                            "{} cannot tell cache entries from other data, so a cache can fill it: use Quorate nodes of release 6"
                                    + " or later, or give caches a cluster of their own",
                            node.name());
                }
                return flags & ~ReplicaRequest.FLAG_CACHE;
            }
        }
        return flags;
    }
}
