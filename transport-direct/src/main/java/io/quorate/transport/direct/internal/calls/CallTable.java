package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.SoftDeadline;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one connection. A call is an index into flat arrays, so the calls of a frame share cache lines. They are
 * reused last-in first-out, so that a few stay warm.
 *
 * <p>A call's id has its index in the low half, and above it how often that was used. So a late answer finds no call.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None once there are enough for the peak load.
 */
final class CallTable {
    static final int NONE = -1;

    /** The node cannot have the whole request yet. A free call has stage 0. */
    static final int QUEUED = 1;

    /** The node may have it. */
    static final int SENT = 2;

    /** It will never be sent, and waits for the event loop to say so. */
    static final int REFUSED = 3;

    // The words of a call.
    private static final int STATE = 0;
    private static final int CORRELATION_ID = 1;
    private static final int DEADLINE_NS = 2;
    private static final int FINAL_DEADLINE_NS = 3;
    private static final int WORDS = 4;

    /** A free call has no correlation id, so that word links the free list. */
    private static final int NEXT_FREE = CORRELATION_ID;

    // The bits of its state.
    private static final long STAGE = 3;
    private static final long HAS_SILENCE_LIMIT = 4;
    private static final int KIND_SHIFT = Byte.SIZE;
    private static final long ONE_USE = 1L << Integer.SIZE;
    private static final long USES = -ONE_USE;

    private static final int FIRST_CAPACITY = 16;

    private long[] words = {};

    // The engine's small requests touch none of these three.
    private long[] silencesNs = {};
    /** For each large call the next one of its queue, then the length of its frame. */
    private int[] links = {};

    /** The frame of a large request, or the failure of a refused one. */
    private @Nullable Object[] attachments = {};

    private int capacity;
    private int openCount;
    private int firstFree = NONE;

    /** The id that the next {@link #open} must get. An exception before that leaves nothing open. */
    long nextId() {
        if (firstFree == NONE) {
            grow();
        }
        return words[firstFree * WORDS + STATE] | firstFree;
    }

    /** Returns the call. If the request throws, nothing has changed. */
    int open(
            final long id,
            final int stage,
            final long correlationId,
            final ReplicaRequest request,
            final long deadlineNs) {
        final long silenceNs = request.silenceNs();
        final long finalDeadlineNs = silenceNs == 0 ? deadlineNs : request.finalDeadlineNs();
        long state = (id & USES) | Byte.toUnsignedLong(request.kind()) << KIND_SHIFT | stage;
        final int call = callOf(id);
        if (silenceNs != SoftDeadline.ANY_SILENCE_NS) {
            state |= HAS_SILENCE_LIMIT;
            silencesNs[call] = silenceNs;
        }
        final int at = call * WORDS;
        words[at + STATE] = state;
        words[at + FINAL_DEADLINE_NS] = finalDeadlineNs;
        words[at + DEADLINE_NS] = deadlineNs;
        firstFree = (int) words[at + NEXT_FREE];
        words[at + CORRELATION_ID] = correlationId;
        openCount++;
        return call;
    }

    static int callOf(final long id) {
        return (int) id;
    }

    /** If memory runs out, some arrays are only longer than they need be. */
    private void grow() {
        final int before = capacity();
        final int after = Math.max(FIRST_CAPACITY, 2 * before);
        links = Arrays.copyOf(links, 2 * after);
        silencesNs = Arrays.copyOf(silencesNs, after);
        attachments = Arrays.copyOf(attachments, after);
        words = Arrays.copyOf(words, WORDS * after);
        for (int call = before; call < after; call++) {
            words[call * WORDS + NEXT_FREE] = call + 1 < after ? call + 1 : NONE;
        }
        capacity = after;
        firstFree = before;
    }

    /** For a queued call. */
    void markSent(final int call) {
        words[call * WORDS + STATE] += SENT - QUEUED;
    }

    /** Frees a call that is in no queue. */
    void free(final int call) {
        words[call * WORDS + STATE] = (words[call * WORDS + STATE] & USES) + ONE_USE;
        words[call * WORDS + NEXT_FREE] = firstFree;
        firstFree = call;
        openCount--;
    }

    /** The call that waits for an answer with this untrusted id; {@link #NONE} if there is none. */
    int findSent(final long id) {
        final int call = callOf(id);
        return call >= 0 && call < capacity() && (words[call * WORDS + STATE] & (USES | STAGE)) == ((id & USES) | SENT)
                ? call
                : NONE;
    }

    long id(final int call) {
        return (words[call * WORDS + STATE] & USES) | call;
    }

    int stage(final int call) {
        return (int) (words[call * WORDS + STATE] & STAGE);
    }

    byte kind(final int call) {
        return (byte) (words[call * WORDS + STATE] >>> KIND_SHIFT);
    }

    long correlationId(final int call) {
        return words[call * WORDS + CORRELATION_ID];
    }

    long deadlineNs(final int call) {
        return words[call * WORDS + DEADLINE_NS];
    }

    long finalDeadlineNs(final int call) {
        return words[call * WORDS + FINAL_DEADLINE_NS];
    }

    long silenceNs(final int call) {
        return (words[call * WORDS + STATE] & HAS_SILENCE_LIMIT) == 0 ? SoftDeadline.ANY_SILENCE_NS : silencesNs[call];
    }

    /** The time that the node gets for the request, in whole microseconds, rounded up; 0 or less if it is over. */
    long timeoutUs(final int call, final long nowNs) {
        return (finalDeadlineNs(call) - nowNs + 999) / 1_000;
    }

    int length(final int call) {
        return links[2 * call + 1];
    }

    void length(final int call, final int length) {
        links[2 * call + 1] = length;
    }

    int next(final int call) {
        return links[2 * call];
    }

    void link(final int call, final int next) {
        links[2 * call] = next;
    }

    void attach(final int call, final @Nullable Object frameOrRefusal) {
        attachments[call] = frameOrRefusal;
    }

    ByteBuffer largeFrame(final int call) {
        return (ByteBuffer) Objects.requireNonNull(attachments[call]);
    }

    Failure refusal(final int call) {
        return (Failure) Objects.requireNonNull(attachments[call]);
    }

    int capacity() {
        return capacity;
    }

    int openCount() {
        return openCount;
    }
}
