package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisServer;
import io.quorate.target.TargetException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * Finds out which servers hold which keys.
 *
 * <p><b>Threads.</b> One at a time reads; any may close.
 */
interface Topology extends AutoCloseable {

    /** How long one server may take to answer a question, so that a silent one does not hide a failover for long. */
    Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

    /** A primary, its replicas that are up, and its hash slots. */
    record Shard(RedisServer primary, List<RedisServer> replicas, BitSet slots) {}

    /** Reads the shards for the first time. If that fails, the message has the fix. */
    List<Shard> connect() throws TargetException, InterruptedException;

    /** Reads them again, if possible without asking the servers with these addresses. Fails with Lettuce's exceptions. */
    List<Shard> read(Set<String> silent);

    /** {@return how often to read while no operation fails} */
    Duration period();

    /** {@return whether keys are spread by their slots, so that one command cannot take any keys} */
    boolean isCluster();

    @Override
    void close();
}
