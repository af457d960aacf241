package io.quorate.redis.internal;

/** The peer sent something that is no reply of a Redis server. The message shows it, cleaned. */
final class RespException extends Exception {
    private static final long serialVersionUID = 1L;

    RespException(final String message) {
        super(message);
    }
}
