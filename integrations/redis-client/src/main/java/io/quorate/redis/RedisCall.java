package io.quorate.redis;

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

    /** For subclasses. */
    protected RedisCall() {}

    /** {@return the writer with the last command, which may be sent again, possibly after {@link RespWriter#replace}} */
    protected final RespWriter lastCommand() {
        return command;
    }

    /** {@return an empty writer for the next command} */
    protected final RespWriter newCommand() {
        command.clear();
        return command;
    }

    /**
     * Receives a reply, possibly an error. Called once for each reply that was announced to {@code send}. The last one ends the call.
     *
     * @param reply valid during this call
     */
    protected abstract void onReply(RespReply reply);

    /**
     * Ends the call without its replies, or without the rest of them.
     *
     * @param failure why
     * @param sent whether the server may have received the command; false promises that it never will
     * @param detail the cause, for people
     */
    protected abstract void onFailure(RedisFailure failure, boolean sent, String detail);

    final void reply(final RespReply reply) {
        try {
            onReply(reply);
        } catch (final Throwable e) {
            LOG.log(Level.ERROR, "the receiver of a reply threw, which it must not", e);
        }
    }

    final void fail(final RedisFailure failure, final boolean sent, final String detail) {
        try {
            onFailure(failure, sent, detail);
        } catch (final Throwable e) {
            LOG.log(Level.ERROR, "the receiver of a failure threw, which it must not", e);
        }
    }
}
