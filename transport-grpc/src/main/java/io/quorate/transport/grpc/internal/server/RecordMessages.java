package io.quorate.transport.grpc.internal.server;

import com.google.protobuf.UnsafeByteOperations;
import io.quorate.node.PeerEntry;
import io.quorate.proto.v1.ScanEntry;

/** Converts a key with its version and value to a message, and back. */
public final class RecordMessages {
    private RecordMessages() {}

    public static ScanEntry of(final PeerEntry entry) {
        return ScanEntry.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(entry.key()))
                .setTimestamp(entry.timestamp())
                .setWriterId(entry.writerId())
                .setTombstone(entry.tombstone())
                .setValue(UnsafeByteOperations.unsafeWrap(entry.value()))
                .build();
    }

    public static PeerEntry of(final ScanEntry entry) {
        return new PeerEntry(
                entry.getKey().toByteArray(),
                entry.getTombstone(),
                entry.getTimestamp(),
                entry.getWriterId(),
                entry.getValue().toByteArray());
    }
}
