package io.quorate.etcd.internal;

import io.grpc.Status;

/** The answers of etcd that the client acts on. Only their texts tell them apart; etcd's own client goes by them too. */
enum Refusal {
    /** The request insisted on a leader, and the member has none. It has not looked at the request. */
    NO_LEADER,
    /** The member is a learner. Its status code is {@code UNAVAILABLE} up to 3.5, and {@code FAILED_PRECONDITION} from 3.6 on. */
    LEARNER,
    /** The token has expired, was ended by a change of rights, or is missing. */
    BAD_TOKEN,
    NO_RIGHT,
    /** A login, while authentication is off. */
    NEEDS_NO_LOGIN,
    /** etcd says so also for the write that has just filled it. */
    NO_SPACE,
    OTHER;

    static Refusal of(final Status status) {
        final String text = String.valueOf(status.getDescription());
        if (text.endsWith("etcdserver: no leader")) {
            return NO_LEADER;
        }
        if (text.contains("rpc not supported for learner")) {
            return LEARNER;
        }
        if (status.getCode() == Status.Code.UNAUTHENTICATED
                || text.contains("invalid auth token")
                || text.contains("revision of auth store is old")
                || text.contains("revision in header is old")
                || text.contains("user name is empty")) {
            return BAD_TOKEN;
        }
        if (text.contains("authentication is not enabled")) {
            return NEEDS_NO_LOGIN;
        }
        if (text.contains("database space exceeded")) {
            return NO_SPACE;
        }
        // The maintenance service may pass this error on as it is, with the code UNKNOWN.
        return status.getCode() == Status.Code.PERMISSION_DENIED || text.equals("auth: permission denied")
                ? NO_RIGHT
                : OTHER;
    }
}
