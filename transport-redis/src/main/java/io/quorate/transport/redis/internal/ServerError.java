package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespReply;
import io.quorate.transport.ReplicaListener;

/** What an error of a server means for a request. */
enum ServerError {
    /** The server has no capacity, or is busy; it has applied nothing. */
    BUSY(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, false, "OOM BUSY MISCONF NOREPLICAS"),
    /** The server cannot serve any request now; it has applied nothing. */
    UNUSABLE(
            ReplicaListener.OVERLOADED,
            ReplicaListener.CODE_NODE_FAULT,
            true,
            "LOADING READONLY MOVED ASK CLUSTERDOWN MASTERDOWN NOAUTH"),
    /** The server refuses this request; it has applied nothing. */
    REFUSED(ReplicaListener.REFUSED, ReplicaListener.CODE_INVALID, false, "NOPERM WRONGTYPE"),
    /** Anything else. */
    UNKNOWN(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, false, "");

    /** Servers before 7.0 put the place in a script before an error that arises there. */
    private static final String PLACE = "@user_script";

    private static final String INNER = ": -";

    private final int fate;
    private final int code;
    private final boolean ofConnection;

    /** The codes with which such errors begin, separated by spaces. */
    private final String errors;

    ServerError(final int fate, final int code, final boolean ofConnection, final String errors) {
        this.fate = fate;
        this.code = code;
        this.ofConnection = ofConnection;
        this.errors = errors;
    }

    static ServerError of(final RespReply reply) {
        final String text = reply.text(0);
        final int inner = text.contains(PLACE) ? text.lastIndexOf(INNER) : -1;
        final String own = inner < 0 ? text : text.substring(inner + INNER.length());
        final int end = own.indexOf(' ');
        final String error = end < 0 ? own : own.substring(0, end);
        for (final ServerError kind : values()) {
            if ((" " + kind.errors + " ").contains(" " + error + " ")) {
                return kind;
            }
        }
        return UNKNOWN;
    }

    /** Whether the server has refused a write because it is at its {@code maxmemory}. */
    static boolean isFull(final RespReply error) {
        return of(error) == BUSY && error.text(0).contains("OOM command not allowed");
    }

    int fate() {
        return fate;
    }

    int code() {
        return code;
    }

    /** Whether the connection must be reopened, which finds and reports the cause. */
    boolean isOfConnection() {
        return ofConnection;
    }
}
