package io.quorate.node;

import io.quorate.node.internal.memory.KeyBatch;
import io.quorate.node.internal.memory.Prefetcher;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.RequestValidator;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the requests that have arrived together share work: one reading of the wall clock, lookups that overlap, and one
 * hand-over to the engine. A server keeps one for each connection. It calls {@link #begin}, then {@link #include} and
 * {@link StorageNode#handle} for each request, then {@link #end}.
 *
 * <p><b>Threads.</b> One thread. A reply that is completed on another, or after the end, uses nothing of the frame.
 *
 * <p><b>Allocation.</b> None after construction.
 */
public final class NodeFrame {

    /** The most requests that may be {@linkplain #announce announced} at a time. */
    public static final int MAX_ANNOUNCED = KeyBatch.CAPACITY;

    /** The buffer in which answers leave. */
    public interface Output {
        /**
         * Copies the value of the next answer to its place, and makes the reply {@linkplain NodeReply#wrapValue wrap} it.
         * Commits to nothing: another value or a failure may follow instead. Called under an engine's lock.
         *
         * @param reply the answer, which is not complete yet
         * @param isStore whether it answers a store
         * @param source array with the value
         * @param offset start of the value
         * @param length length in bytes
         * @return false if there is no space, so that the reply has to keep the value
         */
        boolean place(NodeReply reply, boolean isStore, byte[] source, int offset, int length);
    }

    private final StorageNode node;
    private final StorageEngine engine;
    private final Output output;
    private final KeyBatch keys = new KeyBatch();
    private final LongSupplier wallClock = this::wallMs;
    private final RequestValidator validator;
    /** The owner, from {@link #begin} to {@link #end}. Not volatile: another thread may read a stale value, but never itself. */
    private @Nullable Thread thread;

    private long wallMs;

    /**
     * Creates a frame that has not begun.
     *
     * @param node handles the requests
     * @param output takes values if the node {@linkplain #answersAtOnce answers at once}
     */
    public NodeFrame(final StorageNode node, final Output output) {
        this.node = node;
        this.engine = node.engine();
        this.output = output;
        this.validator = node.validatorWith(wallClock);
    }

    /** {@return whether the node is known to answer each request before {@link StorageNode#handle} returns} */
    public boolean answersAtOnce() {
        return engine instanceof MemoryEngine;
    }

    /** {@return whether it pays to {@linkplain #announce announce} requests} */
    public boolean prefetches() {
        return answersAtOnce() || engine instanceof Prefetcher;
    }

    /** Begins a run of requests. {@link #end} must follow before the thread does other work. */
    public void begin() {
        wallMs = node.wallMs();
        thread = Thread.currentThread();
        engine.beginFrame();
    }

    /**
     * Clears the announced requests, to announce the next ones.
     *
     * @param bytes their buffer, which has an array and must not change until the next call; null if none follow
     */
    public void announceFrom(final @Nullable ByteBuffer bytes) {
        keys.reset(bytes);
    }

    /**
     * Tells of a request that will probably follow, in this order.
     *
     * @param request its key lies in the buffer of {@link #announceFrom}
     */
    public void announce(final ReplicaRequest request) {
        if (ReplicaRequest.isAtomic(request.kind())) {
            keys.addAtomic(request.keyOffset(), request.keyLength());
        } else {
            keys.add(request.keyOffset(), request.keyLength(), request.kind() != ReplicaRequest.READ_VERSION);
        }
    }

    /** Brings the records of the announced requests into the processor's cache, all at once. */
    public void prefetch() {
        if (engine instanceof final MemoryEngine memory) {
            memory.prefetch(keys);
        } else if (engine instanceof final Prefetcher cache) {
            cache.prefetch(keys);
        }
    }

    /**
     * Makes the requests that a reply is used for part of this frame.
     *
     * @param reply not in use; its value is then valid only during the call to its sink
     * @return that reply
     */
    public NodeReply include(final NodeReply reply) {
        reply.setFrame(this);
        return reply;
    }

    /** Ends the run of requests. */
    public void end() {
        thread = null;
        engine.endFrame();
    }

    boolean isOpenOnThisThread() {
        return thread == Thread.currentThread();
    }

    long wallMs() {
        return wallMs;
    }

    LongSupplier wallClock() {
        return wallClock;
    }

    RequestValidator validator() {
        return validator;
    }

    KeyBatch keys() {
        return keys;
    }

    Output output() {
        return output;
    }
}
