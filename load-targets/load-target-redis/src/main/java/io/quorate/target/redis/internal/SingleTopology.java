package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/** One server, which has all keys. */
record SingleTopology(TargetConfig config, RedisServer server) implements Topology {

    /** Probes the server with our own client, whose errors are clearer than Lettuce's. */
    @Override
    public List<Shard> connect() throws TargetException, InterruptedException {
        try (RedisThreads threads = new RedisThreads("redis-probe", 1)) {
            final RedisLink link = new RedisLink(
                            threads, server, RedisLink.Role.PRIMARY, RedisTarget.limits(config), TargetEvents.NONE)
                    .open();
            try {
                link.awaitFirst();
            } finally {
                link.close();
            }
        }
        return read(Set.of());
    }

    @Override
    public List<Shard> read(final Set<String> silent) {
        return List.of(new Shard(server, List.of(), new BitSet()));
    }

    @Override
    public Duration period() {
        return ChronoUnit.FOREVER.getDuration();
    }

    @Override
    public boolean isCluster() {
        return false;
    }

    @Override
    public void close() {}
}
