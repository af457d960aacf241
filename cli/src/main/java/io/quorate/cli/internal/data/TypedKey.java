package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A key or a prefix on the command line. If each of its backslashes begins a {@code \xNN}, it has two readings: the text itself, and the bytes that commands
 * {@linkplain SafeText#escaped print so}. What is stored tells which is meant.
 */
public final class TypedKey {

    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");
    private static final int ESCAPE_CHARS = 4;

    private final byte[] typed;
    private final byte @Nullable [] printed;

    /** Tells whether a reading is that of something stored. */
    interface Lookup<E extends Exception> {
        boolean finds(byte[] reading) throws E;
    }

    /** Reads an argument. */
    public TypedKey(final String text) {
        this.typed = text.getBytes(StandardCharsets.UTF_8);
        final byte[] bytes = text.indexOf('\\') < 0 ? null : unescaped(typed);
        // No command prints a letter as an escape, so the text of a path such as build\x64 has only one reading.
        this.printed = bytes != null && (text.equals(SafeText.escaped(bytes)) || text.equals(ESCAPES.formatHex(bytes)))
                ? bytes
                : null;
    }

    private static byte @Nullable [] unescaped(final byte[] text) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int at = 0;
        while (at < text.length) {
            if (text[at] != '\\') {
                bytes.write(text[at++]);
            } else if (at + ESCAPE_CHARS <= text.length
                    && text[at + 1] == 'x'
                    && HexFormat.isHexDigit(text[at + 2])
                    && HexFormat.isHexDigit(text[at + 3])) {
                bytes.write(HexFormat.fromHexDigit(text[at + 2]) << 4 | HexFormat.fromHexDigit(text[at + 3]));
                at += ESCAPE_CHARS;
            } else {
                return null;
            }
        }
        return bytes.toByteArray();
    }

    /** {@return the key that is meant} It connects only if there are two readings, and tells if no key has either. */
    public byte[] key(final Supplier<QuorateClient> connect, final Consumer<String> tell) {
        if (printed == null) {
            return typed;
        }
        try (QuorateClient client = connect.get()) {
            return isStored(client, printed) || isStored(client, typed)
                    ? choose(reading -> isStored(client, reading))
                    : asTyped(tell);
        }
    }

    /** {@return the text itself, where nothing stored tells what is meant} It tells how to give the other reading. */
    public byte[] asTyped(final Consumer<String> tell) {
        if (printed != null) {
            tell.accept("the key is taken as it is typed: if its \\xNN stand for bytes, use --key-hex "
                    + HexFormat.of().formatHex(printed));
        }
        return typed;
    }

    /** Refuses the printed name of a stored key. A lease comes and goes, so rivals who went by what is stored could take two. */
    public void requireNotPrinted(final QuorateClient client) {
        if (printed != null && isStored(client, printed)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "NAME is the printed form of another key, and lock does not read \\xNN: type the name as it is stored");
        }
    }

    /** Returns the reading that is stored, or else the text itself. Refuses if both are. */
    <E extends Exception> byte[] choose(final Lookup<E> stored) throws E {
        if (printed == null || !stored.finds(printed)) {
            return typed;
        }
        if (stored.finds(typed)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "the cluster has keys with this very text, and keys with the bytes that its \\xNN stand for: write '"
                            + ESCAPES.formatHex(typed) + "' for the first, or '" + ESCAPES.formatHex(printed)
                            + "' for the second");
        }
        return printed;
    }

    private static boolean isStored(final QuorateClient client, final byte[] key) {
        return Hints.has(client, Item.Kind.PLAIN, key) || Hints.has(client, Item.Kind.ATOMIC, key);
    }
}
