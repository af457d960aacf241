package io.quorate.target.redis;

import io.quorate.redis.RedisCall;
import io.quorate.redis.RedisFailure;
import io.quorate.redis.RespReply;
import io.quorate.redis.RespReply.Kind;
import io.quorate.redis.RespWriter;
import io.quorate.target.Outcome;
import io.quorate.target.Target;

/** One operation at a time: {@code GET}, {@code SET}, {@code DEL}, or a command on a counter. Only failures and compare-and-sets allocate. */
final class RedisTargetCall extends RedisCall implements Target.Call {
    private static final byte[] GET = RespWriter.encode(2, "GET");
    private static final byte[] SET = RespWriter.encode(3, "SET");
    private static final byte[] DEL = RespWriter.encode(2, "DEL");
    private static final byte[] INCR = RespWriter.encode(2, "INCR");
    private static final byte[] GET_COUNTER = RespWriter.encode(4, "EVAL", CounterScripts.GET, "1");
    private static final byte[] COMPARE_AND_SET = RespWriter.encode(5, "EVAL", CounterScripts.COMPARE_AND_SET, "1");

    /** Errors of a server that may take the same command later. */
    private static final String[] BUSY = {"OOM", "BUSY", "LOADING", "MISCONF", "NOREPLICAS", "MASTERDOWN"};

    private final RedisLink reader;
    private final RedisLink writer;
    private final long timeoutNs;
    private final Target.Completion completion;
    private Answer answer = Answer.NOTHING;

    RedisTargetCall(
            final RedisLink reader, final RedisLink writer, final long timeoutNs, final Target.Completion completion) {
        this.reader = reader;
        this.writer = writer;
        this.timeoutNs = timeoutNs;
        this.completion = completion;
    }

    @Override
    public void get(final byte[] key) {
        answer = Answer.VALUE;
        newCommand().encoded(GET).argument(key, 0, key.length);
        send(reader);
    }

    @Override
    public void put(final byte[] key, final byte[] value, final int valueLength) {
        answer = Answer.NOTHING;
        newCommand().encoded(SET).argument(key, 0, key.length).argument(value, 0, valueLength);
        send(writer);
    }

    @Override
    public void delete(final byte[] key) {
        answer = Answer.NOTHING;
        newCommand().encoded(DEL).argument(key, 0, key.length);
        send(writer);
    }

    @Override
    public void getCounter(final byte[] key) {
        answer = Answer.COUNTER;
        newCommand().encoded(GET_COUNTER).argument(key, 0, key.length);
        send(writer);
    }

    @Override
    public void compareAndSet(final byte[] key, final long expected) {
        answer = Answer.COUNTER;
        newCommand().encoded(COMPARE_AND_SET).argument(key, 0, key.length).text(Long.toString(expected));
        send(writer);
    }

    @Override
    public void increment(final byte[] key) {
        answer = Answer.COUNTER;
        newCommand().encoded(INCR).argument(key, 0, key.length);
        send(writer);
    }

    private void send(final RedisLink link) {
        if (!link.send(this, System.nanoTime() + timeoutNs)) {
            completion.onDone(Outcome.NOT_SENT, link.notConnected());
        }
    }

    @Override
    protected void onReply(final RespReply reply) {
        if (reply.isError()) {
            final String shown = reply.shown();
            completion.onDone(isBusy(shown) ? Outcome.OVERLOADED : Outcome.REFUSED, shown);
        } else if (answer == Answer.COUNTER) {
            CounterScripts.report(reply.number(0), completion);
            completion.onDone(Outcome.OK, null);
        } else if (answer == Answer.NOTHING) {
            completion.onDone(Outcome.OK, null);
        } else if (reply.kind(0) == Kind.NULL) {
            completion.onDone(Outcome.ABSENT, null);
        } else {
            completion.onValue(reply.buffer(), reply.offset(0), reply.length(0));
            completion.onDone(Outcome.OK, null);
        }
    }

    /** Whether the server that answered with this error may take the same command later. */
    static boolean isBusy(final String error) {
        for (final String code : BUSY) {
            if (error.startsWith(code)) {
                return true;
            }
        }
        return false;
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
