package io.quorate.node;

import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a full store may use its {@link Reserve} for a request on an atomic key. Gets, deletes and leases need
 * rounds too, and these must go on. Only a refused write pays for the reads that it takes to tell.
 */
final class AtomicReserve {
    /** Leases and locks name their holder in less. Renewals of larger values would soon fill a disk's reserve. */
    private static final int LONGEST_LEASE_BYTES = 512;

    private AtomicReserve() {}

    /**
     * Calls back once, on any thread.
     *
     * @param state what an accept would write, empty for a tombstone; null for a prepare
     */
    static void choose(
            final StorageEngine engine,
            final byte[] key,
            final byte @Nullable [] state,
            final boolean isNewValue,
            final Consumer<Reserve> then) {
        read(engine, AtomicNames.stateOf(key), held -> {
            if (state != null) {
                then.accept(ofAccept(state, isNewValue, held));
            } else if (held != null) {
                then.accept(AtomicStates.valueLength(held) >= 0 ? Reserve.ALL : Reserve.PART);
            } else {
                // A get must end the round of a refused put. But a new key must not begin one.
                read(
                        engine,
                        AtomicNames.promiseOf(key),
                        promise -> then.accept(promise == null ? Reserve.NONE : Reserve.PART));
            }
        });
    }

    private static Reserve ofAccept(final byte[] state, final boolean isNewValue, final byte @Nullable [] held) {
        final int length = AtomicStates.valueLength(state);
        final int heldLength = held == null ? -1 : AtomicStates.valueLength(held);
        if (length < 0) {
            return heldLength < 0 ? Reserve.PART : Reserve.ALL;
        }
        final boolean isRenewal = length <= Math.min(heldLength, LONGEST_LEASE_BYTES)
                && AtomicStates.expiresAtMs(state) != AtomicStates.NEVER;
        if (isRenewal) {
            return Reserve.ALL;
        }

        return isNewValue ? Reserve.NONE : Reserve.PART;
    }

    /** The value is null if the record is absent or unreadable. */
    private static void read(final StorageEngine engine, final byte[] name, final Consumer<byte @Nullable []> then) {
        read(engine, name, then, () -> then.accept(null));
    }

    /** The value is null if the record is absent. One of the callbacks runs even without memory, since a purge may wait for it. */
    static void read(
            final StorageEngine engine,
            final byte[] name,
            final Consumer<byte @Nullable []> then,
            final Runnable onFailure) {
        try {
            final NodeRequest request =
                    new NodeRequest().begin(ReplicaRequest.READ).key(name);
            final NodeReply found = new NodeReply();
            found.begin(null, new ValueSink(then, onFailure), request);
            engine.read(request, found);
        } catch (final Throwable e) {
            onFailure.run();
        }
    }

    private record ValueSink(Consumer<byte @Nullable []> then, Runnable otherwise) implements ReplySink {
        @Override
        public void onReply(final NodeReply reply) {
            final byte[] value;
            try {
                value = new byte[reply.valueLength()];
            } catch (final OutOfMemoryError e) {
                otherwise.run();
                return;
            }
            reply.bytes().get(reply.valueOffset(), value);
            then.accept(reply.result() == ReplicaReply.ABSENT ? null : value);
        }

        @Override
        public void onFailure(final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
            otherwise.run();
        }
    }
}
