package io.quorate.transport.grpc;

/**
 * How to treat older servers, which speak the {@code kvstore} contract but are not Quorate nodes. The protocol does not say whether they keep
 * the timestamp of a put or replace it with their own clock's.
 *
 * <p><b>Guarantee.</b> An unknown server counts as {@link #STAMPING}, and never gets a repair or a retry of a put.
 */
public enum LegacyServers {
    /**
     * Probes each server when it connects: writes the reserved key {@code quorate.probe/keeps-timestamp} with a known timestamp and reads it back. If the
     * probe gets no answer, the server counts as {@link #STAMPING} until the next connect.
     */
    PROBE,

    /** Servers keep the timestamp of a put and store only newer versions. */
    HONOURING,

    /** Servers ignore the timestamp of a put and use their own clock. */
    STAMPING
}
