package io.quorate.target;

/**
 * Hears how single servers answer. A server is named by its address, as in {@link TargetEvents}.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. <b>Allocation.</b> None once a server has been seen.
 */
public interface NodeListener {

    /** Ignores everything. */
    NodeListener NONE = new NodeListener() {};

    /** What a server was asked. */
    enum Request {
        /** To read. */
        GET,
        /** To store a value, or to change a counter. */
        PUT,
        /** To delete. */
        DELETE
    }

    /**
     * A server has served a request.
     *
     * @param node its address
     * @param request what it was asked
     * @param serviceNs nanoseconds from the send to this server until its reply
     */
    default void onReply(final String node, final Request request, final long serviceNs) {}

    /**
     * A server has named another one, which is asked next.
     *
     * @param node its address
     */
    default void onRedirect(final String node) {}

    /**
     * A server has refused a request, has not answered, or could not be asked.
     *
     * @param node its address
     * @param timedOut whether the deadline has passed
     */
    default void onFailure(final String node, final boolean timedOut) {}
}
