package io.quorate.redis.internal;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * One command at a time, or several that are sent together: encode it with {@link #newCommand()}, then give it to {@link RedisConnection#send}.
 *
 * <p><b>Threads.</b> Belongs to its user until {@code send}, and again from the last callback on. Callbacks run on the connection's event loop,
 * must not block, and may send. <b>Allocation.</b> None: a call is reused.
 */
public abstract class RedisCall {
    private static final Logger LOG = System.getLogger(RedisCall.class.getName());

    final RespWriter command = new RespWriter();

    /** The call that was sent before this one, while both wait for the event loop. */
    @Nullable
    RedisCall next;

    int replies;
    long deadlineNs;

    /** When it leaves a queue that the server does not drain; at most {@link #deadlineNs}. */
    long queueDeadlineNs;

    /** Whether it has joined the {@link SentCalls} since it was last given to a connection. */
    boolean isSent;

    /** The command that this call may share with others; null if it goes alone. The fields below count only with one. */
    @Nullable
    RedisBurst burst;

    int keyFrom;
    int keyTo;
    int keyHash;
    int argumentsFrom;
    int argumentsTo;

    /** For subclasses. */
    protected RedisCall() {}

    /** {@return the writer with the last command, which may be sent again, possibly after {@link RespWriter#replace}} */
    protected final RespWriter lastCommand() {
        return command;
    }

    /** {@return an empty writer for the next command} */
    protected final RespWriter newCommand() {
        command.clear();
        burst = null;
        return command;
    }

    /**
     * Lets the connection send a burst instead of the last command, if other calls offer the same. That command must have one reply. In a burst the
     * call ends with {@link #onBurstReply} or {@link #onBurstRefused} instead of {@link #onReply}. Any reply uses the offer up, so a command that is
     * sent again goes alone. The call may overtake calls of other bursts, unless they have the same key.
     *
     * <p>The offsets are values of {@link RespWriter#length()}, taken before and after whole arguments of the last command.
     *
     * @param offered the common command
     * @param argumentsStart where the other arguments for the burst begin
     * @param argumentsEnd where they end; the same as their start if there are none
     */
    protected final void offerTo(
            final RedisBurst offered,
            final int keyStart,
            final int keyEnd,
            final int argumentsStart,
            final int argumentsEnd) {
        burst = offered;
        keyFrom = keyStart;
        keyTo = keyEnd;
        argumentsFrom = argumentsStart;
        argumentsTo = argumentsEnd;
        final byte[] bytes = command.bytes();
        int hash = 0;
        for (int i = keyStart; i < keyEnd; i++) {
            hash = 31 * hash + bytes[i];
        }
        keyHash = hash;
    }

    /**
     * Receives a reply, possibly an error. Called once for each reply that was announced to {@code send}. The last one ends the call.
     *
     * @param reply valid during this call
     */
    protected abstract void onReply(RespReply reply);

    /**
     * Receives this call's part of the reply to a burst, which ends the call. By default as {@link #onReply}.
     *
     * @param shared the first element, which is for all calls; valid during this call
     * @param own the element for this call, possibly an error; valid during this call
     */
    protected void onBurstReply(final RespReply shared, final RespReply own) {
        onReply(own);
    }

    /**
     * Receives a reply to a burst that has no part for each call, which ends the call. By default as {@link #onReply}.
     *
     * @param reply an error, which another call may have caused, or an array of one element; valid during this call
     */
    protected void onBurstRefused(final RespReply reply) {
        onReply(reply);
    }

    /**
     * Ends the call without its replies, or without the rest of them.
     *
     * @param sent whether the server may have received the command; false promises that it never will
     * @param detail the cause, for people
     */
    protected abstract void onFailure(RedisFailure failure, boolean sent, String detail);

    final void reply(final RespReply reply) {
        burst = null;
        try {
            onReply(reply);
        } catch (final Throwable e) {
            receiverThrew(e);
        }
    }

    final void burstReply(final RespReply shared, final RespReply own) {
        burst = null;
        try {
            onBurstReply(shared, own);
        } catch (final Throwable e) {
            receiverThrew(e);
        }
    }

    final void burstRefused(final RespReply reply) {
        burst = null;
        try {
            onBurstRefused(reply);
        } catch (final Throwable e) {
            receiverThrew(e);
        }
    }

    private static void receiverThrew(final Throwable thrown) {
        LOG.log(Level.ERROR, "the receiver of a reply threw, which it must not", thrown);
    }

    final void fail(final RedisFailure failure, final boolean sent, final String detail) {
        try {
            onFailure(failure, sent, detail);
        } catch (final Throwable e) {
            LOG.log(Level.ERROR, "the receiver of a failure threw, which it must not", e);
        }
    }
}
