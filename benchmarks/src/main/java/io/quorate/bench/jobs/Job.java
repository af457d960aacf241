package io.quorate.bench.jobs;

/** One thing that an application does with a store. The docs show the jobs in this order. */
public enum Job {
    GET("get"),
    PUT("put"),
    NEW_KEY("put of a new key"),
    BATCH("get of " + JobInputs.BATCH_KEYS + " keys"),
    PUT_WITH_TTL("put with a TTL"),
    RATE_LIMIT("rate limit"),
    LOCK("lock and unlock"),
    /** The only one that does not block. */
    CALLBACK_GET("get by callbacks");

    private final String title;

    Job(final String title) {
        this.title = title;
    }

    /** {@return its name in the docs} */
    public String title() {
        return title;
    }
}
