package io.quorate.comparison.internal.jobs;

import java.util.List;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;

/**
 * Jedis, whose puts end once two servers have them, as Quorate's do. {@code WAIT} blocks its connection, so it needs a client with one for
 * each thread.
 */
final class WaitingJedisStore extends JedisStore {

    private static final String SESSION_SECONDS = Long.toString(SESSION_TTL.toSeconds());

    /** Below the socket timeout of Jedis. */
    private static final String TIMEOUT_MS = "1500";

    WaitingJedisStore(final String seed) {
        super(seed);
    }

    @Override
    public void put(final String key, final String value) {
        setAndWait(key, value);
    }

    @Override
    public void putWithTtl(final String key, final String value) {
        setAndWait(key, value, "EX", SESSION_SECONDS);
    }

    /** Sends both commands at once, so that the client needs one round trip. */
    private void setAndWait(final String... arguments) {
        try (Connection connection = connectionFor(arguments[0])) {
            connection.sendCommand(Protocol.Command.SET, arguments);
            connection.sendCommand(Protocol.Command.WAIT, "1", TIMEOUT_MS);
            final List<Object> replies = connection.getMany(2);
            if (replies.get(0) instanceof Exception || !replies.get(1).equals(1L)) {
                throw new IllegalStateException("a put has not reached its replica: " + replies);
            }
        }
    }
}
