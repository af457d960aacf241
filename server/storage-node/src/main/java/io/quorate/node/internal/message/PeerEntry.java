package io.quorate.node.internal.message;

/**
 * One record, as it travels between replicas or from a backup. Owns its arrays, which must not change.
 *
 * @param key the key
 * @param tombstone whether the version is a delete
 * @param timestamp first half of the version
 * @param writerId second half of the version
 * @param value the value, empty for a tombstone
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PeerEntry(byte[] key, boolean tombstone, long timestamp, long writerId, byte[] value) {}
