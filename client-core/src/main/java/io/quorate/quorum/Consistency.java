package io.quorate.quorum;

/** The consistency level of a client. It applies to all its operations and keys. */
public enum Consistency {
    /** A get returns the newest of R replies at once, and says whether enough replicas hold it. */
    EVENTUAL,

    /** The default. A get returns only a version that enough replicas hold, and writes it back to replicas that lack it. */
    QUORUM,

    /**
     * Every key is a linearizable register. As {@link #QUORUM}, but the cluster demands {@linkplain WriteOrder#REAL_TIME real-time order} of all
     * its clients, and replicas that keep their data.
     */
    LINEARIZABLE
}
