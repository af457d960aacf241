package io.quorate.ringsource.internal;

/**
 * Opens the ring sources of one kind. {@link java.util.ServiceLoader} finds implementations.
 *
 * <p><b>Threads.</b> Any; nothing blocks.
 */
public interface RingSourceProvider {

    /** {@return the beginning of its addresses, before the colon: lower case letters} */
    String scheme();

    /**
     * Opens a source, without a connection yet.
     *
     * @param address the address without scheme and colon
     * @return the source, to be closed by the caller
     * @throws IllegalArgumentException if the address is malformed
     */
    RingSource open(String address);
}
