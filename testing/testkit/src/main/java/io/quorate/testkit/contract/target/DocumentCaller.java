package io.quorate.testkit.contract.target;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import io.quorate.testkit.contract.internal.TargetCaller;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Begins one operation on a document at a time. Overwrites key and value as soon as it has begun, as their owner may. */
final class DocumentCaller implements Target.Completion {

    /** What {@link #await} returns. Otherwise it returns the value that an update has replaced. */
    static final String ABSENT = "absent";

    static final String WRITTEN = "written";
    static final String NOT_WRITTEN = "not written";

    private final Target.Call call;
    private final byte[] key;
    private final long longestMs;
    private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();
    private String told = "";

    DocumentCaller(final Target target, final byte[] key, final Duration timeout) {
        this.call = target.newCall(this);
        this.key = key.clone();
        this.longestMs = timeout.plus(TargetCaller.MARGIN).toMillis();
    }

    /** Puts a text before the value, where a target may look for changes. */
    DocumentCaller prepend(final String text) {
        final byte[] own = key.clone();
        call.update(own, present -> (text + (present == null ? "" : new String(present, StandardCharsets.US_ASCII)))
                .getBytes(StandardCharsets.US_ASCII));
        Arrays.fill(own, (byte) 'x');
        return this;
    }

    DocumentCaller read() {
        call.update(key, present -> present);
        return this;
    }

    DocumentCaller putIfAbsent(final String text) {
        final byte[] own = key.clone();
        final byte[] value = (text + " and more").getBytes(StandardCharsets.US_ASCII);
        call.putIfAbsent(own, value, text.length());
        Arrays.fill(own, (byte) 'x');
        Arrays.fill(value, (byte) 'x');
        return this;
    }

    /** Waits for the operation, and returns what it has told, or how it has failed. */
    String await() throws InterruptedException {
        final String end =
                Objects.requireNonNull(ends.poll(longestMs, TimeUnit.MILLISECONDS), "the operation has not ended");
        assertEquals(0, ends.size(), "the operation has ended more than once");
        return end;
    }

    @Override
    public void onValue(final ByteBuffer source, final int offset, final int length) {
        final byte[] value = new byte[length];
        source.get(offset, value);
        told = new String(value, StandardCharsets.US_ASCII);
    }

    @Override
    public void onPutIfAbsent(final boolean written) {
        told = written ? WRITTEN : NOT_WRITTEN;
    }

    @Override
    public void onDone(final Outcome outcome, final @Nullable String message) {
        final String end =
                told + (outcome == Outcome.OK ? "" : outcome == Outcome.ABSENT ? ABSENT : outcome + ": " + message);
        told = "";
        ends.add(end);
    }
}
