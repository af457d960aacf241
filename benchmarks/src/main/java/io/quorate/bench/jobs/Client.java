package io.quorate.bench.jobs;

/** The client libraries that are compared. */
public enum Client {
    /** On three nodes. */
    QUORATE("Quorate"),
    /** On Redis Cluster, with a pool of connections. */
    JEDIS("Jedis"),
    /** On Redis Cluster, with shared connections. */
    LETTUCE("Lettuce");

    private final String title;

    Client(final String title) {
        this.title = title;
    }

    /** {@return its name in the results and in the docs} */
    public String title() {
        return title;
    }

    Store connect(final String address) {
        return switch (this) {
            case QUORATE -> new QuorateStore(address);
            case JEDIS -> new JedisStore(address);
            case LETTUCE -> new LettuceStore(address);
        };
    }

    /** Jedis has only blocking calls. */
    boolean canDo(final Job job) {
        return this != JEDIS || job != Job.CALLBACK_GET;
    }
}
