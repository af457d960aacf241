package io.quorate.comparison.internal.jobs;

/** The clients of the stores that wait for a majority. */
public enum QuorumClient {
    /** On three durable nodes. */
    QUORATE("Quorate"),
    /** Its Java driver. */
    CASSANDRA("Cassandra"),
    /** Curator. */
    ZOOKEEPER("ZooKeeper");

    private final String title;

    QuorumClient(final String title) {
        this.title = title;
    }

    /** {@return the name of its store, in the results and in the docs} */
    public String title() {
        return title;
    }

    QuorumStore connect(final String address) {
        return switch (this) {
            case QUORATE -> new QuorateStore(address);
            case CASSANDRA -> new CassandraStore(address);
            case ZOOKEEPER -> new ZooKeeperStore(address);
        };
    }
}
