package io.quorate.transport.grpc.internal.wire;

import io.grpc.Metadata;
import org.jspecify.annotations.Nullable;

/** The header that carries a client's token. */
public final class Bearer {

    public static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private static final String PREFIX = "Bearer ";

    private Bearer() {}

    public static String headerOf(final String token) {
        return PREFIX + token;
    }

    /** The token in a header; null if the header is of another scheme. */
    public static @Nullable String tokenOf(final String header) {
        return header.regionMatches(true, 0, PREFIX, 0, PREFIX.length()) ? header.substring(PREFIX.length()) : null;
    }
}
