package io.quorate.transport;

/**
 * How long a transport's dial may take. It follows its client's dial timeout, so that users need to set only one.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Units.</b> Nanoseconds.
 */
public final class DialTimeout {

    private final boolean isOwn;
    private volatile long ns;

    /**
     * Creates the timeout of one transport.
     *
     * @param optionNs what the transport's options say
     * @param defaultNs what they say by default
     */
    public DialTimeout(final long optionNs, final long defaultNs) {
        this.isOwn = optionNs != defaultNs;
        this.ns = optionNs;
    }

    /** {@return the limit for a dial that begins now} */
    public long ns() {
        return ns;
    }

    /**
     * Gives dials at least as long as the client waits, unless the transport has a timeout of its own.
     *
     * @param clientNs the dial timeout that was set on the client
     */
    public void follow(final long clientNs) {
        if (!isOwn) {
            ns = Math.max(ns, clientNs);
        }
    }
}
