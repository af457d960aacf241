package io.quorate.comparison.internal.jobs;

/** One thing that an application does with a store that waits for a majority. The docs show the jobs in this order. */
public enum QuorumJob {
    /** Reads a key that exists. */
    GET("get"),
    /** Replaces a value. */
    PUT("put"),
    /** Creates a new key, if it is absent. */
    CLAIM("put if absent"),
    /** Takes a free lock, and releases it. */
    LOCK("lock and unlock");

    private final String title;

    QuorumJob(final String title) {
        this.title = title;
    }

    /** {@return its name in the docs} */
    public String title() {
        return title;
    }
}
