package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespReply.Kind;
import io.quorate.redis.internal.RespWriter;
import io.quorate.target.NodeListener.Request;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One operation at a time: {@code GET}, {@code MGET}, {@code SET}, {@code DEL}, or the commands on a counter, a lock or a document. Subclasses know where to send it. Only
 * failures, compare-and-sets and updates allocate.
 */
abstract class RedisTargetCall extends RedisCall implements Target.Call {
    private static final byte[] GET = RespWriter.encode(2, "GET");
    private static final byte[] SET = RespWriter.encode(3, "SET");
    private static final byte[] SET_EXPIRING = RespWriter.encode(5, "SET");
    private static final byte[] DEL = RespWriter.encode(2, "DEL");
    private static final byte[] INCR = RespWriter.encode(2, "INCR");
    private static final byte[] GET_COUNTER = RespWriter.encode(4, "EVAL", CounterScripts.GET, "1");
    private static final byte[] COMPARE_AND_SET = RespWriter.encode(5, "EVAL", CounterScripts.COMPARE_AND_SET, "1");

    private static final byte[] INCREMENT_IN_WINDOW =
            RespWriter.encode(5, "EVAL", CounterScripts.INCREMENT_IN_WINDOW, "1");
    private static final byte[] LOCK = RespWriter.encode(6, "SET");
    private static final byte[] UNLOCK = RespWriter.encode(5, "EVAL", CounterScripts.UNLOCK, "1");
    private static final byte[] PUT_IF_ABSENT = RespWriter.encode(4, "SET");
    private static final byte[] REPLACE = RespWriter.encode(6, "EVAL", Update.SCRIPT, "1");

    /** Errors of a server that may take the same command later. */
    private static final String[] BUSY = {"OOM", "BUSY", "LOADING", "MISCONF", "NOREPLICAS", "MASTERDOWN"};

    /** The longest array that {@link RespReply} holds. A longer multi-get is several commands, sent together. */
    private static final int KEYS_PER_MGET = 64;

    private static final int MAX_DIGITS = 19;

    private final Target.Completion completion;
    private final long timeoutNs;
    private final byte[] digits = new byte[MAX_DIGITS];
    private Answer answer = Answer.NOTHING;
    private int repliesLeft;
    private int position;
    private @Nullable String error;

    /** Null unless the operation is an update. */
    private @Nullable Update update;

    RedisTargetCall(final long timeoutNs, final Target.Completion completion) {
        this.timeoutNs = timeoutNs;
        this.completion = completion;
    }

    /** Sends the command that has just been written, by {@link #sendOn}. */
    abstract void route(byte[] key, Request request, long deadlineNs);

    @Override
    public void get(final byte[] key) {
        answer = Answer.VALUE;
        newCommand().encoded(GET).argument(key, 0, key.length);
        send(key, Request.GET, 1);
    }

    @Override
    public void put(final byte[] key, final byte[] value, final int valueLength) {
        answer = Answer.NOTHING;
        newCommand().encoded(SET).argument(key, 0, key.length).argument(value, 0, valueLength);
        send(key, Request.PUT, 1);
    }

    @Override
    public void putExpiring(final byte[] key, final byte[] value, final int valueLength, final long ttlMs) {
        answer = Answer.NOTHING;
        withNumber(
                newCommand()
                        .encoded(SET_EXPIRING)
                        .argument(key, 0, key.length)
                        .argument(value, 0, valueLength)
                        .text("PX"),
                ttlMs);
        send(key, Request.PUT, 1);
    }

    @Override
    public void multiGet(final byte[][] keys, final int count) {
        answer = Answer.VALUES;
        position = 0;
        final RespWriter command = newCommand();
        for (int i = 0; i < count; i++) {
            if (i % KEYS_PER_MGET == 0) {
                command.command(1 + Math.min(KEYS_PER_MGET, count - i)).text("MGET");
            }
            command.argument(keys[i], 0, keys[i].length);
        }
        send(keys[0], Request.GET, (count - 1) / KEYS_PER_MGET + 1);
    }

    @Override
    public void delete(final byte[] key) {
        answer = Answer.NOTHING;
        newCommand().encoded(DEL).argument(key, 0, key.length);
        send(key, Request.DELETE, 1);
    }

    @Override
    public void getCounter(final byte[] key) {
        answer = Answer.COUNTER;
        newCommand().encoded(GET_COUNTER).argument(key, 0, key.length);
        send(key, Request.PUT, 1);
    }

    @Override
    public void compareAndSet(final byte[] key, final long expected) {
        answer = Answer.COUNTER;
        newCommand().encoded(COMPARE_AND_SET).argument(key, 0, key.length).text(Long.toString(expected));
        send(key, Request.PUT, 1);
    }

    @Override
    public void increment(final byte[] key) {
        answer = Answer.COUNTER;
        newCommand().encoded(INCR).argument(key, 0, key.length);
        send(key, Request.PUT, 1);
    }

    @Override
    public void incrementInWindow(final byte[] key, final long windowMs) {
        answer = Answer.COUNTER;
        withNumber(newCommand().encoded(INCREMENT_IN_WINDOW).argument(key, 0, key.length), windowMs);
        send(key, Request.PUT, 1);
    }

    @Override
    public void lock(final byte[] key, final long owner, final long ttlMs) {
        answer = Answer.LOCK;
        final RespWriter command = withNumber(newCommand().encoded(LOCK).argument(key, 0, key.length), owner);
        withNumber(command.text("NX").text("PX"), ttlMs);
        send(key, Request.PUT, 1);
    }

    @Override
    public void unlock(final byte[] key, final long owner) {
        answer = Answer.NOTHING;
        withNumber(newCommand().encoded(UNLOCK).argument(key, 0, key.length), owner);
        send(key, Request.DELETE, 1);
    }

    @Override
    public void putIfAbsent(final byte[] key, final byte[] value, final int valueLength) {
        answer = Answer.PUT_IF_ABSENT;
        newCommand()
                .encoded(PUT_IF_ABSENT)
                .argument(key, 0, key.length)
                .argument(value, 0, valueLength)
                .text("NX");
        send(key, Request.PUT, 1);
    }

    @Override
    public void update(final byte[] key, final UnaryOperator<byte @Nullable []> change) {
        answer = Answer.NOTHING;
        newCommand().encoded(GET).argument(key, 0, key.length);
        sendStep(new Update(key, change, timeoutNs, completion));
    }

    /** Even the read goes where writes go, since a replica may be behind. */
    private void sendStep(final Update current) {
        update = current;
        repliesLeft = 1;
        error = null;
        route(current.key(), Request.PUT, current.deadlineNs());
    }

    private void onStep(final Update current, final RespReply reply) {
        if (reply.kind(0) == Kind.NUMBER) {
            current.succeed();
            return;
        }
        final byte[] present = reply.kind(0) == Kind.NULL ? null : new byte[reply.length(0)];
        if (present != null) {
            reply.buffer().get(reply.offset(0), present);
        }
        current.onRead(present, (expectedStart, value) -> {
            newCommand()
                    .encoded(REPLACE)
                    .argument(current.key(), 0, current.key().length)
                    .argument(expectedStart, 0, expectedStart.length)
                    .argument(value, 0, value.length);
            sendStep(current);
        });
    }

    /** Adds a number of at least 1, without garbage. */
    private RespWriter withNumber(final RespWriter command, final long number) {
        int first = digits.length;
        for (long rest = Math.max(1, number); rest > 0; rest /= 10) {
            digits[--first] = (byte) ('0' + rest % 10);
        }
        return command.argument(digits, first, digits.length - first);
    }

    private void send(final byte[] key, final Request request, final int commands) {
        repliesLeft = commands;
        error = null;
        update = null;
        route(key, request, System.nanoTime() + timeoutNs);
    }

    /** Returns false if the link has no connection: the operation has not ended then. */
    final boolean sendOn(final RedisLink link, final long deadlineNs) {
        return link.send(this, repliesLeft, deadlineNs);
    }

    final void end(final Outcome outcome, final String message) {
        completion.onDone(outcome, message);
    }

    @Override
    protected void onReply(final RespReply reply) {
        if (reply.isError()) {
            error = reply.shown();
        } else if (answer == Answer.VALUES) {
            passValues(reply);
        }
        if (--repliesLeft > 0) {
            return;
        }
        if (error != null) {
            end(outcome(error), error);
        } else if (update != null) {
            onStep(update, reply);
        } else if (answer == Answer.PUT_IF_ABSENT) {
            completion.onPutIfAbsent(reply.kind(0) != Kind.NULL);
            completion.onDone(Outcome.OK, null);
        } else if (answer == Answer.COUNTER) {
            CounterScripts.report(reply.number(0), completion);
            completion.onDone(Outcome.OK, null);
        } else if (answer == Answer.LOCK) {
            completion.onLock(reply.kind(0) != Kind.NULL);
            completion.onDone(Outcome.OK, null);
        } else if (answer != Answer.VALUE) {
            completion.onDone(Outcome.OK, null);
        } else if (reply.kind(0) == Kind.NULL) {
            completion.onDone(Outcome.ABSENT, null);
        } else {
            completion.onValue(reply.buffer(), reply.offset(0), reply.length(0));
            completion.onDone(Outcome.OK, null);
        }
    }

    private void passValues(final RespReply reply) {
        for (int i = 0; i < reply.size(); i++) {
            if (reply.kind(i) != Kind.NULL) {
                completion.onValueAt(position + i, reply.buffer(), reply.offset(i), reply.length(i));
            }
        }
        position += reply.size();
    }

    /** How an operation ends that a server has answered with this error. */
    static Outcome outcome(final String error) {
        for (final String code : BUSY) {
            if (error.startsWith(code)) {
                return Outcome.OVERLOADED;
            }
        }
        return error.startsWith("CLUSTERDOWN") ? Outcome.NO_NODES : Outcome.REFUSED;
    }

    @Override
    protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
        if (failure == RedisFailure.CLOSED) {
            completion.onDone(Outcome.ABORTED, detail);
        } else if (!sent) {
            completion.onDone(Outcome.NOT_SENT, detail);
        } else {
            completion.onDone(failure == RedisFailure.DEADLINE ? Outcome.TIMEOUT : Outcome.IN_DOUBT, detail);
        }
    }
}
