package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.ring.NodeSpace;
import io.quorate.transport.internal.fields.SpaceShare;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a client checks before it sends a write with a {@link SpaceShare}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ShareAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(ShareAdmission.class);

    private final AtomicInteger warnedFlags = new AtomicInteger();

    /** One replica without space is enough, since gets and repairs would bring it what the others have taken. */
    static @Nullable QuorateException refusal(final SpaceShare share, final Topology topology, final int ringSlot) {
        for (int i = 0; i < topology.ring().replicaCount(ringSlot); i++) {
            final Node node = topology.node(topology.ring().replica(ringSlot, i));
            final NodeSpace space = node.space();
            // Such a node tells a new counter from one that it has, which needs no space.
            final boolean decidesItself = share == SpaceShare.LIMITER && node.has(share.feature());
            if (!decidesItself && space != null && !share.hasSpace(space.usedBytes(), space.allowedBytes())) {
                return new OverloadedException(
                        node.name() + " has " + share.shortage() + ": " + share.refusal(space), ErrorDetails.PERMANENT);
            }
        }
        return null;
    }

    /** Leaves out the share's flag if a replica would refuse it as unknown. */
    int flagsFor(final SpaceShare share, final int flags, final Topology topology, final int ringSlot) {
        for (int i = 0; i < topology.ring().replicaCount(ringSlot); i++) {
            final Node node = topology.node(topology.ring().replica(ringSlot, i));
            if (node.isKnownToLack(share.feature())) {
                if ((warnedFlags.getAndAccumulate(share.flag(), (all, one) -> all | one) & share.flag()) == 0) {
                    LOG.warn(
                            share == SpaceShare.CACHE
                                    ? "{} cannot tell cache entries from other data, so a cache can fill it: use Quorate nodes,"
                                            + " or give caches a cluster of their own"
                                    : "{} cannot tell rate limits from other data, so a flood of keys can fill it: use Quorate nodes,"
                                            + " or give rate limits a cluster of their own",
                            node.name());
                }
                return flags & ~share.flag();
            }
        }
        return flags;
    }
}
