package io.quorate.comparison.internal.jobs;

/** One thing that an application does with a store. The docs show the jobs in this order. */
public enum Job {
    /** Reads a plain key that exists. */
    GET("get"),
    /** Replaces the value of a plain key. */
    PUT("put"),
    /** Makes the store grow. */
    NEW_KEY("put of a new key"),
    /** Reads many plain keys in one call. */
    BATCH("get of " + JobInputs.BATCH_KEYS + " keys"),
    /** Replaces many plain keys in one call. */
    BATCH_PUT("put of " + JobInputs.BATCH_KEYS + " keys"),
    /** Reads a large value. */
    LARGE_GET("get of " + JobInputs.LARGE_KB + " KB"),
    /** Replaces a large value. */
    LARGE_PUT("put of " + JobInputs.LARGE_KB + " KB"),
    /** Creates a new key, if it is absent. */
    CLAIM("put if absent"),
    /** Saves a token: on Quorate by {@code AtomicKeys.set}. */
    PUT_WITH_TTL("set with a TTL"),
    /** Counts a call in a window that expires. */
    RATE_LIMIT("counter with a TTL"),
    /** Takes a free lock, and releases it. */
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
