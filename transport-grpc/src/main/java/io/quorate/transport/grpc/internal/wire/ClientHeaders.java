package io.quorate.transport.grpc.internal.wire;

import io.grpc.Metadata;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.transport.internal.Introduction;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The headers by which a client names itself in the first call of a connection. They hold for the whole connection. */
public final class ClientHeaders {
    private static final Metadata.Key<byte[]> NAME =
            Metadata.Key.of("quorate-client-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final Metadata.Key<String> INSTANCE =
            Metadata.Key.of("quorate-instance", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> RELEASE =
            Metadata.Key.of("quorate-release", Metadata.ASCII_STRING_MARSHALLER);

    private ClientHeaders() {}

    public static Metadata of(final Introduction client) {
        final Metadata headers = new Metadata();
        headers.put(NAME, client.name().getBytes(StandardCharsets.UTF_8));
        headers.put(INSTANCE, Long.toString(client.instance()));
        headers.put(RELEASE, Integer.toString(ReleaseNumber.CURRENT));
        return headers;
    }

    /** Null if the call has none. */
    public static @Nullable Introduction clientIn(final Metadata headers) {
        final byte[] name = headers.get(NAME);
        return name == null
                ? null
                : new Introduction(new String(name, StandardCharsets.UTF_8), numberIn(headers, INSTANCE));
    }

    public static int releaseIn(final Metadata headers) {
        return (int) numberIn(headers, RELEASE);
    }

    private static long numberIn(final Metadata headers, final Metadata.Key<String> header) {
        try {
            return Long.parseLong(String.valueOf(headers.get(header)));
        } catch (final NumberFormatException e) {
            // It is only shown to operators, and so no reason to refuse a call.
            return 0;
        }
    }
}
