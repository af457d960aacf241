package io.quorate.comparison.internal.jobs;

import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;

/** The client libraries that are compared. */
public enum Client {
    /** On three nodes. */
    QUORATE("Quorate"),
    /** The same, with puts that take one round trip. */
    QUORATE_BY_CLOCK("Quorate in clock order"),

    /** On Redis Cluster, with a pool of connections. */
    JEDIS("Jedis"),
    /** On Redis Cluster, with shared connections. */
    LETTUCE("Lettuce"),
    /** Jedis, whose puts wait for the replica. */
    JEDIS_WAITING("Jedis with WAIT 1"),

    /** Its Java driver. */
    CASSANDRA("Cassandra"),
    /** Curator. */
    ZOOKEEPER("ZooKeeper");

    private final String title;

    Client(final String title) {
        this.title = title;
    }

    /** {@return its name in the results and in the docs} */
    public String title() {
        return title;
    }

    BasicStore connect(final String address) {
        return switch (this) {
            case QUORATE -> new QuorateStore(address);
            case QUORATE_BY_CLOCK ->
                new QuorateStore(ClientUrl.parse(address)
                        .with(Parameter.WRITE_ORDER, "clock")
                        .toString());
            case JEDIS -> new JedisStore(address);
            case JEDIS_WAITING -> new WaitingJedisStore(address);
            case LETTUCE -> new LettuceStore(address);
            case CASSANDRA -> new CassandraStore(address);
            case ZOOKEEPER -> new ZooKeeperStore(address);
        };
    }

    /** Jedis has only blocking calls, and only its puts can wait. */
    boolean canDo(final Job job) {
        return switch (this) {
            case QUORATE, LETTUCE -> true;
            case QUORATE_BY_CLOCK -> job == Job.PUT;
            case JEDIS -> job != Job.CALLBACK_GET;
            case JEDIS_WAITING -> job == Job.PUT || job == Job.PUT_WITH_TTL;
            case CASSANDRA, ZOOKEEPER -> job == Job.GET || job == Job.PUT || job == Job.CLAIM || job == Job.LOCK;
        };
    }
}
