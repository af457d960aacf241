package io.quorate.redis.internal;

/**
 * A command that does the work of several calls which are sent at the same time, such as {@code MGET}. It costs the server less than one command for
 * each. See {@link RedisCall#offerTo}.
 *
 * <p>The command is: what {@link #beforeKeys} writes, the key of each call, what {@link #afterKeys} writes, and the arguments of each call. The server
 * must answer with an array of one element for all calls and then one for each. If it has nothing to say about single calls, it must answer with an
 * error, or with an array of the first element alone.
 *
 * <p><b>Threads.</b> Called on the event loops of connections; must not block or throw.
 */
public interface RedisBurst {
    /** {@return the most calls of one command, 2 or more} */
    int maxCalls();

    /**
     * Begins the command.
     *
     * @param writer takes the command's header, and the arguments before the keys of the calls
     * @param calls number of calls, 2 to {@link #maxCalls()}
     */
    void beforeKeys(RespWriter writer, int calls);

    /**
     * Continues the command.
     *
     * @param writer takes the arguments between the keys of the calls and their other arguments
     */
    void afterKeys(RespWriter writer);
}
