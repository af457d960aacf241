package io.quorate.engine;

import io.quorate.quorum.Consistency;
import io.quorate.ring.RingConfig;

/**
 * How a client places keys, and what it waits for.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param ring hash, virtual nodes and N
 * @param readQuorum R
 * @param writeQuorum W
 * @param consistency the level of plain keys
 */
public record Replication(RingConfig ring, int readQuorum, int writeQuorum, Consistency consistency) {}
