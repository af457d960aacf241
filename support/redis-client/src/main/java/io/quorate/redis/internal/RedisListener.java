package io.quorate.redis.internal;

/**
 * Receives what becomes of a dial.
 *
 * <p><b>Threads.</b> Called on the connection's event loop; must not block or throw.
 */
public interface RedisListener {
    /** {@return what the dial asks the server about itself} */
    default RedisQuestions questions() {
        return RedisQuestions.ALL;
    }

    /** {@return the name that the server is to show for the connection, if it allows that; empty for none} */
    default String clientName() {
        return "";
    }

    /**
     * Called when the server has accepted user and password and has described itself. Not called if the dial fails.
     *
     * @param connection the connection, ready for commands
     * @param info what the server says about itself
     */
    void onConnected(RedisConnection connection, RedisInfo info);

    /**
     * Called once, last, when the dial has failed or the connection has ended. All its calls have ended then.
     *
     * @param detail the cause and, where there is one, the fix
     */
    void onClosed(RedisFailure failure, String detail);
}
