package io.quorate.target;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A cluster to load-test.
 *
 * <p><b>Threads.</b> Thread-safe after {@link #connect}.
 *
 * <p><b>Guarantee.</b> A target sends each operation at once, and at most once. It does not queue operations while it is disconnected, and it
 * does not retry unless the user has asked for it. If its client has a queue, time in it counts, because the generator measures from the
 * intended start. After a lost connection it connects again by itself.
 */
public interface Target extends AutoCloseable {

    /**
     * Connects. Called once, before all other methods except {@link #close}. Does nothing by default.
     *
     * @throws TargetException if the cluster cannot be reached within {@link TargetConfig#connectTimeout}, or cannot be used
     * @throws InterruptedException if the thread is interrupted
     */
    default void connect() throws TargetException, InterruptedException {}

    /** {@return what it can do} */
    Capabilities capabilities();

    /** {@return what it promises about reads, under its options} */
    Promise promise();

    /** {@return which keys its servers may delete to free memory; none by default} */
    default Eviction eviction() {
        return Eviction.NONE;
    }

    /**
     * {@return the servers that tell their limit, as they are now; none by default}
     * A load is refused if it cannot fit, and stops before a server is full. So this is asked often, by one thread at a time. It may block for a timeout.
     */
    default List<ServerSpace> space() {
        return List.of();
    }

    /**
     * Like {@link #space}, which it calls by default, but also tells of evictions, alarms and other limits. Ask on a connection that carries no load.
     *
     * @return the servers that answer
     * @since 0.7.0
     */
    default List<ServerState> states() {
        return space().stream().map(ServerState::of).toList();
    }

    /**
     * Describes the servers, so that two runs can be compared. Nothing by default.
     *
     * @return texts by name, for example {@code version}, {@code persistence} and {@code replication}; no secrets
     */
    default Map<String, String> facts() {
        return Map.of();
    }

    /**
     * Says whether its calls can work on counters, for {@code cas} and {@code increment} in a mix. False by default.
     *
     * <p>A counter is a whole number under a key that no get, put or delete uses. It is 0 at first, and each change
     * adds 1. Operations on counters are linearizable, whatever {@link #promise} says.
     *
     * @return true if {@link Call#getCounter}, {@link Call#compareAndSet} and {@link Call#increment} work
     */
    default boolean hasCounters() {
        return false;
    }

    /** {@return whether {@link Call#putExpiring} works; false by default} */
    default boolean hasTtls() {
        return false;
    }

    /** {@return whether {@link Call#multiGet} works; false by default} */
    default boolean hasMultiGets() {
        return false;
    }

    /** {@return whether {@link Call#lock} and {@link Call#unlock} work; false by default} */
    default boolean hasLocks() {
        return false;
    }

    /** {@return whether {@link Call#incrementInWindow} works; false by default} */
    default boolean hasRateLimits() {
        return false;
    }

    /**
     * Says whether its calls can work on documents, for {@code update} and {@code create} in a mix. False by default.
     *
     * <p>A document is a value that gets read and deletes remove, but no put writes. The operations that write it are
     * linearizable, whatever {@link #promise} says.
     *
     * @return true if {@link Call#update} and {@link Call#putIfAbsent} work
     * @since 0.10.0
     */
    default boolean hasDocuments() {
        return false;
    }

    /**
     * Creates a call. The engine uses it for one operation after another, and creates one per operation in flight.
     *
     * @param completion receives the end of each operation
     * @return the call
     */
    Call newCall(Completion completion);

    /**
     * Ends all operations in flight and closes all connections. Operations begun later end at once, as {@link Outcome#ABORTED} or
     * {@link Outcome#NOT_SENT}. Idempotent; does not throw. Does nothing by default.
     */
    @Override
    default void close() {}

    /**
     * Runs one operation at a time.
     *
     * <p><b>Threads.</b> One thread begins an operation, after the one before has ended. Never blocks. <b>Allocation.</b> As little as possible:
     * garbage of the generator disturbs the measurement. <b>Ownership.</b> Arrays belong to the caller, who reuses them once the method has
     * returned.
     */
    interface Call {

        /**
         * Two values that {@link #update} writes to one key are the same, or differ within so many first bytes. A target
         * without versions may compare only those.
         *
         * @since 0.10.0
         */
        int IDENTIFYING_BYTES = 32;

        /**
         * Begins a get.
         *
         * @param key all of it is the key
         */
        void get(byte[] key);

        /**
         * Begins a put.
         *
         * @param key all of it is the key
         * @param value array that starts with the value
         * @param valueLength length of the value in bytes
         */
        void put(byte[] key, byte[] value, int valueLength);

        /**
         * Begins a delete. Called only if {@link Capabilities#deletes()}.
         *
         * @param key all of it is the key
         */
        void delete(byte[] key);

        /**
         * Begins to remove a counter, for {@code quorate clean}. By default it is a {@link #delete}, which suits a target with one key space.
         *
         * @param key the counter's key
         */
        default void deleteCounter(final byte[] key) {
            delete(key);
        }

        /**
         * Begins a put of a value that expires. A later put replaces the time to live, or removes it. Called only if
         * {@link Target#hasTtls()}.
         *
         * @param key all of it is the key
         * @param value array that starts with the value
         * @param valueLength length of the value in bytes
         * @param ttlMs the least time that the value lives, in milliseconds, at least 1; round it up if the cluster is coarser
         */
        default void putExpiring(final byte[] key, final byte[] value, final int valueLength, final long ttlMs) {
            throw new UnsupportedOperationException("this target has no TTLs");
        }

        /**
         * Begins to read several keys as one operation. It passes each value that it finds to
         * {@link Completion#onValueAt}, and ends as {@link Outcome#OK} even if it finds none. If a part fails, all of it
         * fails. {@link Target#promise} holds for each key by itself. Called only if {@link Target#hasMultiGets()}.
         *
         * @param keys starts with the keys, each of which fills its array; a key may occur twice
         * @param count how many keys there are, at least 1
         */
        default void multiGet(final byte[][] keys, final int count) {
            throw new UnsupportedOperationException("this target has no multi-gets");
        }

        /**
         * Begins to read a counter. Called only if {@link Target#hasCounters()}.
         *
         * @param key all of it is the key
         */
        default void getCounter(final byte[] key) {
            throw new UnsupportedOperationException("this target has no counters");
        }

        /**
         * Begins one conditional write: it adds 1 to a counter if that has the expected number. A failed condition ends
         * as {@link Outcome#OK} too. Called only if {@link Target#hasCounters()}.
         *
         * @param key all of it is the key
         * @param expected the number that the counter must have, at least 0
         */
        default void compareAndSet(final byte[] key, final long expected) {
            throw new UnsupportedOperationException("this target has no counters");
        }

        /**
         * Begins to add 1 to a counter, in the best way that the cluster has. It may try again after a failed condition,
         * but never after a write that may have been applied. Called only if {@link Target#hasCounters()}.
         *
         * @param key all of it is the key
         */
        default void increment(final byte[] key) {
            throw new UnsupportedOperationException("this target has no counters");
        }

        /**
         * Begins to add 1 to a counter that expires. Only the change that creates it sets its time to live. It passes the new number to
         * {@link Completion#onCounter}. Called only if {@link Target#hasRateLimits()}.
         *
         * @param key the counter
         * @param windowMs its time to live, in milliseconds
         */
        default void incrementInWindow(final byte[] key, final long windowMs) {
            throw new UnsupportedOperationException("this target has no rate limits");
        }

        /**
         * Begins one try to take a lock. It calls {@link Completion#onLock}, and ends as {@link Outcome#OK} also if the lock was
         * taken. Called only if {@link Target#hasLocks()}.
         *
         * @param key the lock
         * @param owner a positive number that no other try has
         * @param ttlMs when the lock frees itself, in milliseconds
         */
        default void lock(final byte[] key, final long owner, final long ttlMs) {
            throw new UnsupportedOperationException("this target has no locks");
        }

        /**
         * Begins to free a lock, if it still has this owner. Called only if {@link Target#hasLocks()}.
         *
         * @param key the lock
         * @param owner as it was passed to {@link #lock}
         */
        default void unlock(final byte[] key, final long owner) {
            throw new UnsupportedOperationException("this target has no locks");
        }

        /**
         * Begins to replace a value by a function of it, atomically. If another write comes in between, it tries again
         * within its one timeout, but never after a write that may have been applied. It passes the value that it has
         * replaced to {@link Completion#onValue} and ends as {@link Outcome#OK}, or ends as {@link Outcome#ABSENT} if the key
         * had none. Called only if {@link Target#hasDocuments()}.
         *
         * @param key all of it is the key
         * @param change maps the present value, or null, to the new one. If it returns its argument, nothing need be
         *     written; otherwise it never returns null. It may be called several times, on any thread, and changes no array
         * @since 0.10.0
         */
        default void update(final byte[] key, final UnaryOperator<byte @Nullable []> change) {
            throw new UnsupportedOperationException("this target has no documents");
        }

        /**
         * Begins to write a value if the key has none. It calls {@link Completion#onPutIfAbsent}, and ends as
         * {@link Outcome#OK} also if the key had one. Called only if {@link Target#hasDocuments()}.
         *
         * @param key all of it is the key
         * @param value array that starts with the value
         * @param valueLength length of the value in bytes
         * @since 0.10.0
         */
        default void putIfAbsent(final byte[] key, final byte[] value, final int valueLength) {
            throw new UnsupportedOperationException("this target has no documents");
        }
    }

    /** Receives the end of a call's operation. */
    interface Completion {

        /**
         * Passes the value that a get has found, or that an update has replaced. Called before {@link #onDone}, on the same thread.
         *
         * @param source buffer with the value, valid during this call
         * @param offset start of the value
         * @param length length of the value in bytes
         */
        void onValue(ByteBuffer source, int offset, int length);

        /**
         * Passes a value that a multi-get has found. Called at most once for each position, in any order and on any
         * thread, but one call after the other, and all before {@link #onDone}.
         *
         * @param position of the key among those of the multi-get, from 0
         * @param source buffer with the value, valid during this call
         * @param offset start of the value
         * @param length length of the value in bytes
         */
        default void onValueAt(final int position, final ByteBuffer source, final int offset, final int length) {}

        /**
         * Passes the version that was read or written. Called before {@link #onValue}, {@link #onValueAt} and {@link #onDone}, on the same thread, and only by
         * targets whose versions order the writes of all clients.
         *
         * @param timestamp first half of the version, compared unsigned; 0 if nothing was ever written
         * @param writerId the version's writer; 0 if nothing was ever written
         * @param hidden of a write: whether the key already had a newer version by another writer, which gets return instead
         */
        default void onVersion(final long timestamp, final long writerId, final boolean hidden) {}

        /**
         * Passes the result of an operation on a counter. Called before each {@link #onDone} with {@link Outcome#OK} of
         * such an operation, on the same thread.
         *
         * @param number what the counter has after the operation
         * @param changed whether this operation has added 1
         */
        default void onCounter(final long number, final boolean changed) {}

        /**
         * Passes the result of {@link Call#lock}. Called before its {@link #onDone} with {@link Outcome#OK}, on the same thread.
         *
         * @param acquired false if another owner has the lock
         */
        default void onLock(final boolean acquired) {}

        /**
         * Passes the result of {@link Call#putIfAbsent}. Called before its {@link #onDone} with {@link Outcome#OK}, on the same thread.
         *
         * @param written false if the key had a value
         * @since 0.10.0
         */
        default void onPutIfAbsent(final boolean written) {}

        /**
         * Ends the operation. Called exactly once per operation, no later than shortly after {@link TargetConfig#timeout}, on any thread,
         * possibly before the begin has returned. It may begin the call's next operation.
         *
         * @param outcome how it ended, never one that {@link Outcome#isCensored() is censored}
         * @param message what went wrong, for people; null after a success
         */
        void onDone(Outcome outcome, @Nullable String message);
    }
}
