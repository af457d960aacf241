package io.quorate.cli.internal.data;

import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.internal.atomic.LeaseQueue;
import io.quorate.engine.internal.atomic.LeaseValue;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.ring.internal.CellNames;
import io.quorate.scan.internal.FoundKey;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A key with its value.
 *
 * @param value empty in a listing without values
 * @param size the length of the value
 * @param version null if it comes from a file
 * @param expires null if it never does
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Item(
        Kind kind,
        byte[] key,
        byte[] value,
        int size,
        @Nullable Version version,
        @Nullable Instant expires) {
    /** Creates one that has its value. */
    public Item(
            final Kind kind,
            final byte[] key,
            final byte[] value,
            final @Nullable Version version,
            final @Nullable Instant expires) {
        this(kind, key, value, value.length, version, expires);
    }

    static Item of(final FoundKey found) {
        final byte[] value = Objects.requireNonNullElse(found.value(), new byte[0]);
        return new Item(
                Kind.of(found),
                found.isCell() ? CellNames.keyOf(found.key()) : found.key(),
                value,
                found.valueLength(),
                found.version(),
                found.expiresAt());
    }

    /** Keys of different kinds are different keys, even with the same name. */
    public enum Kind {
        /** Of {@code client.get}. */
        PLAIN,
        /** Of {@code client.atomic().get}. */
        ATOMIC,
        /** Of a transactional map. */
        TRANSACTIONAL;

        static Kind of(final FoundKey found) {
            if (found.isCell()) {
                return TRANSACTIONAL;
            }
            return found.isAtomic() ? ATOMIC : PLAIN;
        }

        /** Which records a listing asks for. */
        int wants() {
            return this == PLAIN ? PageTerms.PLAIN : PageTerms.ATOMIC;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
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

    /** The key of a stored record, whose value may have expired; null if it has none. The value of a transactional key is its whole cell. */
    static @Nullable Item of(final PeerEntry record) {
        if (record.tombstone()) {
            return null;
        }
        if (!AtomicNames.isState(record.key())) {
            return new Item(
                    Kind.PLAIN, record.key(), record.value(), new Version(record.timestamp(), record.writerId()), null);
        }
        final Envelope state = Envelope.decode(record.value());
        if (state == null) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "atomic key " + KeyText.withItsEnd(AtomicNames.keyOf(record.key()))
                            + " has an unknown format: use the release that wrote it");
        }
        final Entry entry = state.entry();
        final byte[] key = AtomicNames.keyOf(record.key());
        return entry == null
                ? null
                : new Item(
                        CellNames.isCell(key) ? Kind.TRANSACTIONAL : Kind.ATOMIC,
                        CellNames.keyOf(key),
                        entry.value(),
                        entry.version(),
                        entry.expiresAtMs() == AtomicStates.NEVER ? null : Instant.ofEpochMilli(entry.expiresAtMs()));
    }

    boolean isLease() {
        return kind == Kind.ATOMIC
                && LeaseValue.isLease(value, expires == null ? AtomicStates.NEVER : expires.toEpochMilli());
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
