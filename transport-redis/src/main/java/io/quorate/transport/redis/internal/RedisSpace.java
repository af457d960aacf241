package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.NodeSpace;
import io.quorate.transport.redis.RedisTransportOptions;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * How much more a Redis replica can take before it reaches its {@code maxmemory}.
 *
 * @param member its name in the ring
 * @param freeBytes what is left below the limit
 * @param keyCount how many keys it holds, of any program
 */
public record RedisSpace(String member, long freeBytes, long keyCount) {

    /**
     * Asks the servers how full they are, and blocks until each has answered or timed out.
     *
     * @param members the servers
     * @param options how clients connect to them
     * @return the space of those that tell it, by member name. The keys of other programs count too
     * @throws InterruptedException if the thread is interrupted
     */
    public static Map<String, NodeSpace> usageOf(
            final Collection<NodeDescriptor> members, final RedisTransportOptions options) throws InterruptedException {
        final Map<String, NodeSpace> usage = new TreeMap<>();
        try (Operator operator = new Operator(options)) {
            for (final Server server : Survey.of(operator, members).servers()) {
                final RedisInfo info = server.info();
                if (info.usedBytes() > 0) {
                    usage.put(
                            server.node().name(),
                            new NodeSpace(
                                    info.usedBytes(),
                                    info.maxBytes() == 0 ? NodeSpace.UNKNOWN : info.maxBytes(),
                                    NodeSpace.UNKNOWN,
                                    NodeSpace.UNKNOWN,
                                    null));
                }
            }
        }
        return usage;
    }
}
