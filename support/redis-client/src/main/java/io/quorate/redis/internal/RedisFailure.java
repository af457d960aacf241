package io.quorate.redis.internal;

/** Why a command got no reply, or why a connection ended. */
public enum RedisFailure {
    /** The deadline passed. */
    DEADLINE,
    /** The connection broke, or could not be made. */
    DISCONNECTED,
    /** The connection was closed on this side. */
    CLOSED,
    /** The peer is no Redis server, or not one that can be used. */
    UNUSABLE
}
