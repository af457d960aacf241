package io.quorate.testkit.contract.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs one operation of a target after another, and waits for each.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> Fails if an operation does not end, or ends more than once.
 */
public final class TargetCaller implements Target.Completion {
    /** How much later than its deadline an operation may end, on a busy machine. */
    public static final Duration MARGIN = Duration.ofSeconds(10);

    /**
     * How an operation ended.
     *
     * @param outcome how
     * @param value what a get has found, or null
     * @param message what went wrong, or null
     */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares ends
    public record End(
            Outcome outcome,
            byte @Nullable [] value,
            @Nullable String message) {

        /**
         * Fails with the message if it did not end so.
         *
         * @param expected how it must have ended
         */
        public void assertOutcome(final Outcome expected) {
            assertEquals(expected, outcome, message);
        }
    }

    private final Target.Call call;
    private final long longestMs;
    private final BlockingQueue<End> ends = new LinkedBlockingQueue<>();
    private final Map<Integer, String> valuesAt = new ConcurrentHashMap<>();
    private byte @Nullable [] value;

    /**
     * Creates a caller.
     *
     * @param target a connected target
     * @param timeout the deadline of its operations
     */
    public TargetCaller(final Target target, final Duration timeout) {
        this.call = target.newCall(this);
        this.longestMs = timeout.plus(MARGIN).toMillis();
    }

    /**
     * Puts a value. Overwrites the arrays as soon as the operation has begun, as their owner may.
     *
     * @param key the key
     * @param newValue the value
     * @return how it ended
     * @throws InterruptedException if the thread is interrupted
     */
    public End put(final byte[] key, final byte[] newValue) throws InterruptedException {
        final byte[] ownKey = key.clone();
        final byte[] ownValue = Arrays.copyOf(newValue, newValue.length + 1);
        call.put(ownKey, ownValue, newValue.length);
        Arrays.fill(ownKey, (byte) 'x');
        Arrays.fill(ownValue, (byte) 'x');
        return end();
    }

    /**
     * Gets a value.
     *
     * @param key the key
     * @return how it ended
     * @throws InterruptedException if the thread is interrupted
     */
    public End get(final byte[] key) throws InterruptedException {
        final byte[] ownKey = key.clone();
        call.get(ownKey);
        Arrays.fill(ownKey, (byte) 'x');
        return end();
    }

    /**
     * Deletes a key.
     *
     * @param key the key
     * @return how it ended
     * @throws InterruptedException if the thread is interrupted
     */
    public End delete(final byte[] key) throws InterruptedException {
        final byte[] ownKey = key.clone();
        call.delete(ownKey);
        Arrays.fill(ownKey, (byte) 'x');
        return end();
    }

    /** Like {@link #put}, with a time to live. */
    public End putExpiring(final byte[] key, final byte[] newValue, final Duration ttl) throws InterruptedException {
        final byte[] ownKey = key.clone();
        final byte[] ownValue = Arrays.copyOf(newValue, newValue.length + 1);
        call.putExpiring(ownKey, ownValue, newValue.length, ttl.toMillis());
        Arrays.fill(ownKey, (byte) 'x');
        Arrays.fill(ownValue, (byte) 'x');
        return end();
    }

    /** Returns the text of the values that a multi-get finds, by position. It must succeed. */
    public Map<Integer, String> multiGet(final List<byte[]> keys) throws InterruptedException {
        final byte[][] ownKeys = new byte[keys.size() + 1][];
        Arrays.setAll(ownKeys, i -> keys.get(i % keys.size()).clone());
        valuesAt.clear();
        call.multiGet(ownKeys, keys.size());
        for (final byte[] key : ownKeys) {
            Arrays.fill(key, (byte) 'x');
        }
        end().assertOutcome(Outcome.OK);
        return Map.copyOf(valuesAt);
    }

    @Override
    public void onValueAt(final int position, final ByteBuffer source, final int offset, final int length) {
        final byte[] copy = new byte[length];
        source.get(offset, copy);
        // A second value at one position shows in the text.
        valuesAt.merge(position, new String(copy, StandardCharsets.UTF_8), (first, second) -> first + " and " + second);
    }

    private End end() throws InterruptedException {
        final End end = ends.poll(longestMs, TimeUnit.MILLISECONDS);
        assertNotNull(end, "the operation has not ended after " + longestMs + " ms");
        assertEquals(0, ends.size(), "the operation has ended more than once");
        return end;
    }

    @Override
    public void onValue(final ByteBuffer source, final int offset, final int length) {
        final byte[] copy = new byte[length];
        source.get(offset, copy);
        value = copy;
    }

    @Override
    public void onDone(final Outcome outcome, final @Nullable String message) {
        final byte[] found = value;
        value = null;
        ends.add(new End(outcome, found, message));
    }
}
