package io.quorate.transport.internal.packet;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The first bytes in each direction, never encrypted. They tell a direct client from gRPC on a node's one port, and say
 * whether TLS follows. Nothing is negotiated: each side insists on its own.
 */
public enum Preface {
    PLAIN("QUORATE\n"),
    TLS("QUORATES");

    public static final int BYTES = 8;
    /** Neither HTTP/2 nor TLS begins with it. */
    public static final byte FIRST_BYTE = 'Q';

    private final String text;

    Preface(final String text) {
        this.text = text;
    }

    public byte[] bytes() {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Null if the bytes are of another protocol. */
    public static @Nullable Preface of(final byte[] bytes) {
        for (final Preface preface : values()) {
            if (Arrays.equals(preface.bytes(), bytes)) {
                return preface;
            }
        }
        return null;
    }
}
