package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.Node;
import io.quorate.transport.ReplicaReply;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Events that wait for their {@link Shard}, oldest first.
 *
 * <p><b>Threads.</b> Not thread-safe. <b>Allocation.</b> None in steady state. An addition that throws has added nothing.
 */
final class Messages {
    // Not an enum: with G1, storing a reference into an old object costs a fence.
    static final int START = 0;
    static final int TICK = 1;
    static final int CANCEL = 2;
    static final int DISOWN = 3;

    /** The place of a start that has moved to another shard. */
    static final int MOVED = -1;

    // These have a Message.
    static final int REPLY = 4;
    static final int FAILURE = 5;
    static final int TASK = 6;

    private static final int FIRST_CAPACITY = 8;

    /** The first entries, used at normal load, may keep larger buffers than the many that only a burst needs. */
    private static final int USUAL_ENTRIES = 16;

    private static final int KEPT_BYTES_USUALLY = 64 * 1024;
    private static final int KEPT_BYTES_AFTER_BURST = 2 * 1024;
    private static final int KEPT_CONTENTS = 1_024;

    /** For each entry its kind, then its id. */
    private long[] entries = new long[2 * FIRST_CAPACITY];

    private @Nullable Message[] contents = new Message[FIRST_CAPACITY];
    private int size;
    private boolean hasCancels;
    private boolean hasBurst;

    int size() {
        return size;
    }

    boolean hasCancels() {
        return hasCancels;
    }

    /** Whether the requests of its operations should leave together. */
    boolean hasBurst() {
        return hasBurst;
    }

    void markBurst() {
        hasBurst = true;
    }

    int kind(final int position) {
        return (int) entries[2 * position];
    }

    long id(final int position) {
        return entries[2 * position + 1];
    }

    Message content(final int position) {
        return Objects.requireNonNull(contents[position]);
    }

    void add(final int kind, final long id) {
        reserve();
        entries[2 * size] = kind;
        entries[2 * size + 1] = id;
        hasCancels |= kind == CANCEL;
        size++;
    }

    void addReply(final @Nullable Node node, final long correlationId, final ReplicaReply reply) {
        final Message message = nextContent();
        message.copy(reply);
        message.node = node;
        add(REPLY, correlationId);
    }

    void addFailure(
            final @Nullable Node node,
            final long correlationId,
            final int fate,
            final int code,
            final @Nullable String detail) {
        final Message message = nextContent();
        message.node = node;
        message.fate = fate;
        message.code = code;
        message.detail = detail;
        add(FAILURE, correlationId);
    }

    void addTask(final Runnable task) {
        nextContent().task = task;
        add(TASK, Slot.FREE);
    }

    /** Passes on the starts that are not cancelled here. One for which the taker throws stays. */
    void takeStarts(final LongConsumer taker) {
        final LongHashSet cancelled = new LongHashSet();
        for (int i = 0; hasCancels && i < size; i++) {
            if (kind(i) == CANCEL) {
                cancelled.add(id(i));
            }
        }
        for (int i = 0; i < size; i++) {
            if (kind(i) == START && !cancelled.contains(id(i))) {
                taker.accept(id(i));
                entries[2 * i] = MOVED;
                entries[2 * i + 1] = Slot.FREE;
            }
        }
    }

    /** Makes sure that the next {@link #add} does not throw. */
    void reserve() {
        if (size == contents.length) {
            entries = Arrays.copyOf(entries, 4 * size);
            contents = Arrays.copyOf(contents, 2 * size);
        }
    }

    void clear() {
        for (int i = 0; i < size; i++) {
            if (i >= KEPT_CONTENTS) {
                contents[i] = null;
            } else if (kind(i) >= REPLY) {
                content(i).clear(i < USUAL_ENTRIES ? KEPT_BYTES_USUALLY : KEPT_BYTES_AFTER_BURST);
            }
        }
        size = 0;
        hasCancels = false;
        hasBurst = false;
    }

    private Message nextContent() {
        reserve();
        if (contents[size] == null) {
            contents[size] = new Message();
        }
        return content(size);
    }
}
