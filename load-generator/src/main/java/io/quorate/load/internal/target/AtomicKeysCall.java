package io.quorate.load.internal.target;

import io.quorate.AsyncAtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.error.QuorateException;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One operation after the other on atomic keys: counters, locks, limits, documents, and values that expire. */
class AtomicKeysCall implements Target.Call {

    /** The most that a client takes. A trace may have more. */
    private static final long LONGEST_TTL_MS = Duration.ofDays(36_500).toMillis();

    private final AsyncAtomicKeys keys;
    private final Target.Completion completion;

    AtomicKeysCall(final AsyncAtomicKeys keys, final Target.Completion completion) {
        this.keys = keys;
        this.completion = completion;
    }

    @Override
    public void get(final byte[] key) {
        end(keys.get(key), this::pass);
    }

    @Override
    public final void update(final byte[] key, final UnaryOperator<byte @Nullable []> change) {
        end(keys.update(key, change), result -> pass(result.previous()));
    }

    private Outcome pass(final AtomicValue found) {
        final byte[] value = found.bytes();
        if (value == null) {
            return Outcome.ABSENT;
        }
        completion.onValue(ByteBuffer.wrap(value), 0, value.length);
        return Outcome.OK;
    }

    @Override
    public final void putIfAbsent(final byte[] key, final byte[] value, final int valueLength) {
        endWith(
                keys.putIfAbsent(key, Arrays.copyOf(value, valueLength)),
                result -> completion.onPutIfAbsent(result.applied()));
    }

    @Override
    public void multiGet(final byte[][] wanted, final int count) {
        endWith(keys.getAllBytes(Arrays.asList(wanted).subList(0, count)), found -> {
            for (int position = 0; position < count; position++) {
                final byte[] value = found.get(position).orElseThrow().bytes();
                if (value != null) {
                    completion.onValueAt(position, ByteBuffer.wrap(value), 0, value.length);
                }
            }
        });
    }

    @Override
    public void put(final byte[] key, final byte[] value, final int valueLength) {
        endWith(keys.set(key, Arrays.copyOf(value, valueLength)), version -> {});
    }

    @Override
    public final void putExpiring(final byte[] key, final byte[] value, final int valueLength, final long ttlMs) {
        endWith(
                keys.set(key, Arrays.copyOf(value, valueLength), Duration.ofMillis(Math.min(ttlMs, LONGEST_TTL_MS))),
                version -> {});
    }

    @Override
    public void delete(final byte[] key) {
        deleteCounter(key);
    }

    @Override
    public final void incrementInWindow(final byte[] key, final long windowMs) {
        endWith(
                keys.withInitialTtl(Duration.ofMillis(windowMs)).increment(key, 1),
                result -> completion.onCounter(result.value().number(), true));
    }

    @Override
    public final void lock(final byte[] key, final long owner, final long ttlMs) {
        endWith(
                keys.withTtl(Duration.ofMillis(ttlMs)).putIfAbsent(key, digits(owner)),
                result -> completion.onLock(result.applied()));
    }

    @Override
    public final void unlock(final byte[] key, final long owner) {
        endWith(keys.release(new String(key, StandardCharsets.US_ASCII), Long.toString(owner)), nothing -> {});
    }

    @Override
    public final void getCounter(final byte[] key) {
        endWith(keys.get(key), value -> completion.onCounter(value.number(), false));
    }

    @Override
    public final void deleteCounter(final byte[] key) {
        endWith(keys.delete(key), result -> {});
    }

    /** Compares values, since the load knows no versions. The round is that of {@code replace}. */
    @Override
    public final void compareAndSet(final byte[] key, final long expected) {
        final byte[] before = expected == 0 ? null : digits(expected);
        final byte[] after = digits(expected + 1);
        endWith(
                keys.update(key, present -> Arrays.equals(present, before) ? after : present),
                result -> completion.onCounter(
                        result.value().number(), Arrays.equals(result.previous().bytes(), before)));
    }

    @Override
    public final void increment(final byte[] key) {
        endWith(
                keys.increment(key, 1),
                result -> completion.onCounter(result.value().number(), result.applied()));
    }

    private static byte[] digits(final long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    private <T> void endWith(final CompletableFuture<T> operation, final Consumer<T> report) {
        end(operation, result -> {
            report.accept(result);
            return Outcome.OK;
        });
    }

    /** In one stage, since a result and its end must come on the same thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // the completion hears of the end
    private <T> void end(final CompletableFuture<T> operation, final Function<T, Outcome> report) {
        operation.whenComplete((result, thrown) -> {
            if (thrown != null) {
                fail(thrown);
                return;
            }
            final Outcome outcome;
            try {
                outcome = report.apply(result);
            } catch (final RuntimeException e) {
                fail(e);
                return;
            }
            completion.onDone(outcome, null);
        });
    }

    private void fail(final Throwable thrown) {
        final Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        if (cause instanceof QuorateException error) {
            completion.onDone(Outcomes.of(error), error.getMessage());
        } else {
            completion.onDone(Outcome.FAULT, String.valueOf(cause));
        }
    }
}
