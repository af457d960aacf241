package io.quorate.etcd.internal;

/**
 * Receives the end of a request: one of the two methods is called, once.
 *
 * <p><b>Threads.</b> Called on an event loop, or on the sending thread before the send returns. Must not block.
 *
 * @param <R> the response
 */
public interface EtcdReply<R> {

    /** The request succeeded. */
    void onReply(R response);

    /**
     * The request failed.
     *
     * @param failure what it means for a write
     * @param message what went wrong, for people
     */
    void onFailure(EtcdFailure failure, String message);
}
