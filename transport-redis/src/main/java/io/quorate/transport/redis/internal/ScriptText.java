package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** One form of a {@link Script}, and the commands that call it. Immutable. */
final class ScriptText {
    /** The keys of a call for one record: its own, and the identity's. */
    static final int KEYS = 2;

    private final String text;
    private final String hash;
    private final int arguments;
    private final byte[] call;

    ScriptText(final String text, final int arguments) {
        this.text = text;
        this.hash = sha1(text);
        this.arguments = arguments;
        this.call = RespWriter.encode(3 + KEYS + arguments, "EVALSHA", hash, Integer.toString(KEYS));
    }

    ScriptText after(final String prelude) {
        return new ScriptText(prelude + text, arguments);
    }

    /** Turns a call by hash of another script, with so many keys and the same arguments, into a call of this one. */
    void redirect(final RespWriter command, final int keyCount) {
        final byte[] start = RespWriter.encode(3 + keyCount + arguments, "EVALSHA", hash);
        command.replace(0, start);
    }

    /** Begins a call by hash; two keys and the arguments must follow. */
    RespWriter call(final RespWriter writer) {
        return writer.encoded(call);
    }

    /** Begins a call by hash; so many keys and arguments must follow. */
    RespWriter call(final RespWriter writer, final int keyCount, final int argumentCount) {
        return writer.command(3 + keyCount + argumentCount)
                .text("EVALSHA")
                .text(hash)
                .number(keyCount);
    }

    /** Begins a call with the script itself and the keys of the marker; the arguments must follow. */
    RespWriter callOnMarker(final RespWriter writer) {
        callWithText(writer, Script.MARKER_KEYS.size());
        Script.MARKER_KEYS.forEach(writer::text);
        return writer;
    }

    /** Begins a call with the script itself, which also makes the server know it; so many keys and the arguments must follow. */
    RespWriter callWithText(final RespWriter writer, final int keys) {
        return writer.command(3 + keys + arguments).text("EVAL").text(text).text(Integer.toString(keys));
    }

    /** Makes the server know the script, without effect: no store has an identity of one byte. One reply. */
    void load(final RespWriter writer) {
        callWithText(writer, KEYS).text(Script.ID_KEY).text(Script.ID_KEY).text("?");
        for (int i = 1; i < arguments; i++) {
            writer.text("");
        }
    }

    static String read(final String file) {
        try (InputStream source = Script.class.getResourceAsStream(file)) {
            if (source == null) {
                throw new IllegalStateException("the jar lacks " + file);
            }
            return new String(source.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + file, e);
        }
    }

    private static String sha1(final String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.US_ASCII)));
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
