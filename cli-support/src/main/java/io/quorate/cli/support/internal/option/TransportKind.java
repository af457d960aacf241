package io.quorate.cli.support.internal.option;

/** What servers speak. */
public enum TransportKind {
    /** Quorate nodes, and older servers of the same contract. */
    GRPC,
    /** Quorate nodes, by their own protocol. */
    DIRECT,
    /** Redis or Valkey. */
    REDIS
}
