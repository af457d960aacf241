package io.quorate.load.cli.data;

import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.engine.internal.atomic.LeaseQueue;
import io.quorate.engine.internal.atomic.LeaseValue;
import io.quorate.version.HybridLogicalClock;
import io.quorate.version.Version;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A key with its value.
 *
 * @param version null if it comes from a file
 * @param expires null if it never does
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Item(
        Kind kind,
        byte[] key,
        byte[] value,
        @Nullable Version version,
        @Nullable Instant expires) {
    /** A plain and an atomic key with the same name are different keys. */
    public enum Kind {
        /** Of {@code client.get}. */
        PLAIN,
        /** Of {@code client.atomic().get}. */
        ATOMIC
    }

    /** {@return what a get has found; null if the key is absent} */
    public static @Nullable Item of(final byte[] key, final GetResult found) {
        final byte[] value = found.value();
        return value == null ? null : new Item(Kind.PLAIN, key, value, found.version(), null);
    }

    /** {@return the same for an atomic key} */
    public static @Nullable Item of(final byte[] key, final AtomicValue found) {
        final byte[] value = found.bytes();
        return value == null ? null : new Item(Kind.ATOMIC, key, value, found.version(), found.expiresAt());
    }

    boolean isLease() {
        return kind == Kind.ATOMIC && LeaseValue.isLease(value);
    }

    /** Lease queues belong to the library, and are never shown as keys. */
    boolean isQueue() {
        return kind == Kind.ATOMIC && LeaseQueue.isQueue(key, value);
    }

    Instant written() {
        return Instant.ofEpochMilli(
                HybridLogicalClock.wallMsOf(Objects.requireNonNull(version).timestamp()));
    }
}
