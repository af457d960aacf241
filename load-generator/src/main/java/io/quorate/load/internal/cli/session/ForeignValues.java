package io.quorate.load.internal.cli.session;

import io.quorate.internal.files.Excerpt;
import io.quorate.load.internal.check.EarlierWrites;
import io.quorate.load.internal.workload.ValueOrigin;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads keys until one has a value that no load has written. <b>Threads.</b> One. Use it once. */
final class ForeignValues {
    /** As many retries as in a preload, since client and servers may have just started. */
    private static final int MAX_TRIES = 10;

    /** For all batches together, so that a server that stays down costs little time. */
    private static final int RETRIES_OF_A_SAMPLE = 3;

    private static final long PAUSE_MS = 100;
    private static final int LONGEST_SHOWN = 60;

    /**
     * A key that must not be written.
     *
     * @param error why it cannot be read; null if it has a foreign value
     * @param isRefused whether the error is the answer of a server
     */
    record Obstacle(String key, @Nullable String error, boolean isRefused) {
        Obstacle(final String key, final @Nullable String error) {
            this(key, error, false);
        }

        /** For people. */
        String text() {
            return "the key " + key
                    + (error == null
                            ? " has a value that no load is known to have written"
                            : " cannot be read (" + error + ")");
        }
    }

    private final Target target;
    private final long timeoutNs;
    private final boolean isSample;
    private final BiPredicate<String, String> isOwnShortValue;
    private final Runnable throwIfInterrupted;
    private final Semaphore ended = new Semaphore(0);
    private final EarlierWrites earlier = new EarlierWrites();
    private final LongAdder foundCount = new LongAdder();
    private final LongAdder foundBytes = new LongAdder();
    private boolean hasAnswer;
    private int retries;

    /**
     * Prepares the reads.
     *
     * @param isSample whether keys may be left out whose servers are down
     * @param isOwnShortValue judges a key and its {@link ValueOrigin#shortText}
     */
    ForeignValues(
            final Target target,
            final long timeoutNs,
            final boolean isSample,
            final BiPredicate<String, String> isOwnShortValue,
            final Runnable throwIfInterrupted) {
        this.target = target;
        this.timeoutNs = timeoutNs;
        this.isSample = isSample;
        this.isOwnShortValue = isOwnShortValue;
        this.throwIfInterrupted = throwIfInterrupted;
    }

    /** Returns null if all keys may be written. The supplier gives null after the last. */
    @Nullable
    Obstacle find(final Supplier<byte @Nullable []> keys) throws InterruptedException {
        final List<Read> reads = new ArrayList<>();
        int count = 0;
        for (byte[] key = keys.get(); key != null; key = keys.get()) {
            if (count == reads.size()) {
                reads.add(new Read());
            }
            reads.get(count++).key = key;
            if (count == LoadSession.PRELOAD_CONCURRENCY) {
                final Obstacle found = judge(reads);
                if (found != null) {
                    return found;
                }
                count = 0;
            }
        }
        return judge(reads.subList(0, count));
    }

    EarlierWrites earlier() {
        return earlier;
    }

    /** How many of the keys had a value. */
    long foundCount() {
        return foundCount.sum();
    }

    /** Of those keys and their values. */
    long foundBytes() {
        return foundBytes.sum();
    }

    private @Nullable Obstacle judge(final List<Read> batch) throws InterruptedException {
        final List<Read> open = new ArrayList<>(batch);
        for (int tries = 1; ; tries++) {
            throwIfInterrupted.run();
            open.forEach(Read::begin);
            if (!ended.tryAcquire(open.size(), timeoutNs, TimeUnit.NANOSECONDS)) {
                return new Obstacle(open.get(0).name(), "a get did not end by its deadline");
            }
            for (final Read read : open) {
                hasAnswer |= read.outcome.isSuccess();
                final String text = read.shortText;
                if (read.isUnstamped && (text == null || !isOwnShortValue.test(read.name(), text))) {
                    return new Obstacle(read.name(), null);
                }
            }
            // A server refuses the get of a list or a hash, which a put would replace.
            open.removeIf(read -> read.outcome.isSuccess()
                    || (isSample && hasAnswer && retries >= RETRIES_OF_A_SAMPLE && read.outcome != Outcome.REFUSED));
            if (open.isEmpty()) {
                return null;
            }
            if (tries == MAX_TRIES) {
                return new Obstacle(open.get(0).name(), open.get(0).error, open.get(0).outcome == Outcome.REFUSED);
            }
            retries++;
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    /** The semaphore publishes its result. */
    private final class Read implements Target.Completion {
        private final ValueOrigin origin = new ValueOrigin();
        private final Target.Call call = target.newCall(this);
        private byte[] key = {};
        private boolean isUnstamped;
        private @Nullable String shortText;
        private Outcome outcome = Outcome.UNSENT;
        private String error = "";

        void begin() {
            isUnstamped = false;
            call.get(key);
        }

        String name() {
            return Excerpt.of(new String(key, StandardCharsets.UTF_8), LONGEST_SHOWN);
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            isUnstamped = !origin.isStamped(source, offset, length);
            shortText = ValueOrigin.shortText(source, offset, length);
            foundCount.increment();
            foundBytes.add((long) key.length + length);
            if (!isUnstamped) {
                earlier.add(origin.stamp());
            }
        }

        @Override
        public void onDone(final Outcome end, final @Nullable String message) {
            outcome = end;
            error = Objects.requireNonNullElse(message, end.label());
            ended.release();
        }
    }
}
