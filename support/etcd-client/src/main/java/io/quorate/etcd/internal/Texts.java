package io.quorate.etcd.internal;

import io.grpc.Status;
import io.quorate.internal.libraries.Thrown;

/** What gRPC and etcd say, for people. */
final class Texts {

    private static final int MAX_CHARS = 300;

    private Texts() {}

    /** The description of a status and its causes, on one line. */
    static String of(final Status status) {
        final String description = status.getDescription();
        if (description != null && description.startsWith("Network closed")) {
            return "connection closed by the server (if it never answered, it may want TLS)";
        }
        final StringBuilder text =
                new StringBuilder(description == null ? status.getCode().name() : description);
        final Throwable cause = status.getCause();
        if (cause != null) {
            text.append(" (").append(Thrown.text(cause)).append(')');
        }
        final String line = text.toString().replaceAll("\\p{Cntrl}+", " ");
        return line.length() > MAX_CHARS ? line.substring(0, MAX_CHARS) + "..." : line;
    }
}
