package io.quorate.target.redis.internal;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One atomic update, for any client: a {@code GET}, and then {@link #SCRIPT} until that has won. {@code WATCH} would need a connection
 * for each operation in flight.
 *
 * <p><b>Threads.</b> One at a time.
 */
final class Update {

    /**
     * Compares the start of the value, as an application compares a version field. It answers with a number if it has written, and
     * otherwise with the present value, which saves the next {@code GET}.
     */
    static final String SCRIPT = "if redis.call('GETRANGE', KEYS[1], 0, " + (Target.Call.IDENTIFYING_BYTES - 1)
            + ") == ARGV[1] then redis.call('SET', KEYS[1], ARGV[2]) return 1 end return redis.call('GET', KEYS[1])";

    /** Sends the script. */
    @FunctionalInterface
    interface Writer {
        void write(byte[] expectedStart, byte[] value);
    }

    private final byte[] key;
    private final UnaryOperator<byte @Nullable []> change;
    private final long deadlineNs;
    private final Target.Completion completion;
    private byte @Nullable [] present;

    Update(
            final byte[] key,
            final UnaryOperator<byte @Nullable []> change,
            final long timeoutNs,
            final Target.Completion completion) {
        this.key = key.clone();
        this.change = change;
        this.deadlineNs = System.nanoTime() + timeoutNs;
        this.completion = completion;
    }

    byte[] key() {
        return key;
    }

    /** Of all its commands together. */
    long deadlineNs() {
        return deadlineNs;
    }

    /** The server has told the present value. Ends the operation, or tries to write. */
    void onRead(final byte @Nullable [] value, final Writer writer) {
        present = value;
        final byte[] next = change.apply(value);
        if (next == null || Arrays.equals(next, value)) {
            succeed();
        } else if (System.nanoTime() - deadlineNs >= 0) {
            completion.onDone(Outcome.TIMEOUT, "the update has not won by its deadline");
        } else {
            writer.write(
                    value == null
                            ? new byte[0]
                            : Arrays.copyOf(value, Math.min(value.length, Target.Call.IDENTIFYING_BYTES)),
                    next);
        }
    }

    /** Ends the operation with the value that was read last. */
    void succeed() {
        final byte[] replaced = present;
        if (replaced != null) {
            completion.onValue(ByteBuffer.wrap(replaced), 0, replaced.length);
        }
        completion.onDone(replaced == null ? Outcome.ABSENT : Outcome.OK, null);
    }
}
