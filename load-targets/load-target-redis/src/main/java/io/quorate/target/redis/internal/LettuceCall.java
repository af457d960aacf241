package io.quorate.target.redis.internal;

import io.lettuce.core.KeyValue;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One operation at a time, on all servers. */
final class LettuceCall implements Target.Call {
    private static final String NOT_CONNECTED = "not connected";

    private final List<StatefulRedisConnection<byte[], byte[]>> servers;
    private final long timeoutNs;
    private final Target.Completion completion;

    LettuceCall(
            final List<StatefulRedisConnection<byte[], byte[]>> servers,
            final long timeoutNs,
            final Target.Completion completion) {
        this.timeoutNs = timeoutNs;
        this.servers = servers;
        this.completion = completion;
    }

    @Override
    public void get(final byte[] key) {
        final byte[] own = key.clone();
        send(Answer.VALUE, server -> server.get(own));
    }

    @Override
    public void put(final byte[] key, final byte[] value, final int valueLength) {
        final byte[] ownKey = key.clone();
        final byte[] ownValue = Arrays.copyOf(value, valueLength);
        send(Answer.NOTHING, server -> server.set(ownKey, ownValue));
    }

    @Override
    public void putExpiring(final byte[] key, final byte[] value, final int valueLength, final long ttlMs) {
        final byte[] ownKey = key.clone();
        final byte[] ownValue = Arrays.copyOf(value, valueLength);
        send(Answer.NOTHING, server -> server.set(ownKey, ownValue, SetArgs.Builder.px(Math.max(1, ttlMs))));
    }

    @Override
    public void multiGet(final byte[][] keys, final int count) {
        final byte[][] own = new byte[count][];
        Arrays.setAll(own, i -> keys[i].clone());
        send(Answer.VALUES, server -> server.mget(own));
    }

    @Override
    public void delete(final byte[] key) {
        final byte[] own = key.clone();
        send(Answer.NOTHING, server -> server.del(own));
    }

    @Override
    public void getCounter(final byte[] key) {
        final byte[][] keys = {key.clone()};
        send(Answer.COUNTER, server -> server.eval(CounterScripts.GET, ScriptOutputType.INTEGER, keys));
    }

    @Override
    public void compareAndSet(final byte[] key, final long expected) {
        eval(Answer.COUNTER, CounterScripts.COMPARE_AND_SET, key, expected);
    }

    @Override
    public void incrementInWindow(final byte[] key, final long windowMs) {
        eval(Answer.COUNTER, CounterScripts.INCREMENT_IN_WINDOW, key, windowMs);
    }

    @Override
    public void lock(final byte[] key, final long owner, final long ttlMs) {
        final byte[] own = key.clone();
        send(
                Answer.LOCK,
                server -> server.set(own, digitsOf(owner), SetArgs.Builder.nx().px(ttlMs)));
    }

    @Override
    public void unlock(final byte[] key, final long owner) {
        eval(Answer.NOTHING, CounterScripts.UNLOCK, key, owner);
    }

    @Override
    public void putIfAbsent(final byte[] key, final byte[] value, final int valueLength) {
        final byte[] ownKey = key.clone();
        final byte[] ownValue = Arrays.copyOf(value, valueLength);
        send(Answer.PUT_IF_ABSENT, server -> server.set(ownKey, ownValue, SetArgs.Builder.nx()));
    }

    @Override
    public void update(final byte[] key, final UnaryOperator<byte @Nullable []> change) {
        final Update update = new Update(key, change, timeoutNs, completion);
        sendStep(update, server -> server.get(update.key()));
    }

    /** There is only one server. Lettuce gives each command the whole timeout, so the update keeps its own deadline. */
    @SuppressWarnings("FutureReturnValueIgnored") // the completion hears of the end
    private void sendStep(
            final Update update, final Function<RedisAsyncCommands<byte[], byte[]>, RedisFuture<?>> command) {
        final StatefulRedisConnection<byte[], byte[]> server = servers.get(0);
        if (!server.isOpen()) {
            completion.onDone(Outcome.NOT_SENT, NOT_CONNECTED);
            return;
        }
        command.apply(server.async())
                .toCompletableFuture()
                .orTimeout(update.deadlineNs() - System.nanoTime(), TimeUnit.NANOSECONDS)
                .whenComplete((result, thrown) -> {
                    if (thrown == null) {
                        onStep(update, result instanceof List<?> one && !one.isEmpty() ? one.get(0) : result);
                    } else {
                        completion.onDone(outcome(thrown), text(thrown));
                    }
                });
    }

    private void onStep(final Update update, final @Nullable Object answer) {
        if (answer instanceof Long) {
            update.succeed();
            return;
        }
        final byte[][] keys = {update.key()};
        // Only the type MULTI takes both a number and a value.
        update.onRead(
                answer instanceof byte[] present ? present : null,
                (expectedStart, value) -> sendStep(
                        update,
                        server -> server.eval(Update.SCRIPT, ScriptOutputType.MULTI, keys, expectedStart, value)));
    }

    private void eval(final Answer answer, final String script, final byte[] key, final long argument) {
        final byte[][] keys = {key.clone()};
        send(answer, server -> server.eval(script, ScriptOutputType.INTEGER, keys, digitsOf(argument)));
    }

    private static byte[] digitsOf(final long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void increment(final byte[] key) {
        final byte[] own = key.clone();
        send(Answer.COUNTER, server -> server.incr(own));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the operation itself hears of the end
    private void send(final Answer answer, final Function<RedisAsyncCommands<byte[], byte[]>, RedisFuture<?>> command) {
        final Operation operation = new Operation(answer);
        for (final StatefulRedisConnection<byte[], byte[]> server : servers) {
            if (server.isOpen()) {
                command.apply(server.async()).whenComplete(operation);
            } else {
                operation.fail(Outcome.NOT_SENT, NOT_CONNECTED);
            }
        }
    }

    /** {@return the reason of a failure, without what is around it} */
    static String text(final Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause.getMessage() != null) {
            return cause.getMessage();
        }
        if (cause instanceof ClosedChannelException) {
            return "the connection was closed";
        }
        return cause instanceof TimeoutException
                ? "no answer in time"
                : cause.getClass().getSimpleName();
    }

    private static Outcome outcome(final Throwable thrown) {
        if (thrown instanceof RedisCommandTimeoutException || thrown instanceof TimeoutException) {
            return Outcome.TIMEOUT;
        }
        if (thrown instanceof RedisCommandExecutionException) {
            return RedisTargetCall.outcome(String.valueOf(thrown.getMessage()));
        }
        return Outcome.IN_DOUBT;
    }

    /** Ends when most servers have answered, or when so many have failed that this cannot be any more. */
    private final class Operation implements BiConsumer<@Nullable Object, @Nullable Throwable> {
        private final Answer answer;
        private final int needed = servers.size() / 2 + 1;
        private byte @Nullable [] value;
        private @Nullable Outcome failure;
        private int answers;
        private int failures;

        Operation(final Answer answer) {
            this.answer = answer;
        }

        @Override
        public void accept(final @Nullable Object result, final @Nullable Throwable thrown) {
            if (thrown != null) {
                fail(outcome(thrown), text(thrown));
                return;
            }
            synchronized (this) {
                if (result instanceof byte[] found && answers < needed) {
                    value = found;
                }
                if (++answers != needed) {
                    return;
                }
            }
            final byte[] found = value;
            if (found != null) {
                completion.onValue(ByteBuffer.wrap(found), 0, found.length);
            }
            if (answer == Answer.VALUES && result instanceof List<?> values) {
                passValues(values);
            }
            if (answer == Answer.PUT_IF_ABSENT) {
                completion.onPutIfAbsent(result != null);
            }
            if (answer == Answer.LOCK) {
                completion.onLock(result != null);
            }
            if (answer == Answer.COUNTER && result instanceof Long number) {
                CounterScripts.report(number, completion);
            }
            completion.onDone(answer == Answer.VALUE && found == null ? Outcome.ABSENT : Outcome.OK, null);
        }

        private void passValues(final List<?> values) {
            for (int i = 0; i < values.size(); i++) {
                if (values.get(i) instanceof KeyValue<?, ?> pair
                        && pair.hasValue()
                        && pair.getValue() instanceof byte[] found) {
                    completion.onValueAt(i, ByteBuffer.wrap(found), 0, found.length);
                }
            }
        }

        void fail(final Outcome outcome, final String detail) {
            final Outcome end;
            synchronized (this) {
                // If the servers failed in different ways, one may have applied the operation.
                failure = failure == null || failure == outcome ? outcome : Outcome.IN_DOUBT;
                if (++failures != servers.size() - needed + 1) {
                    return;
                }
                end = answers == 0 ? failure : Outcome.IN_DOUBT;
            }
            completion.onDone(end, detail);
        }
    }
}
