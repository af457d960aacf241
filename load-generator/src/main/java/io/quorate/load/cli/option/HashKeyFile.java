package io.quorate.load.cli.option;

import io.quorate.load.cli.program.FileErrors;
import io.quorate.load.cli.program.UsageError;
import io.quorate.load.file.ByteOrderMark;
import io.quorate.ring.KeyHash;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import picocli.CommandLine.Model.CommandSpec;

/** Reads the file of {@code --hash-key-file}. */
public final class HashKeyFile {

    private static final int MAX_BYTES = 1_024;

    private HashKeyFile() {}

    /** Returns the hash with the file's key; a file without one is a usage error. */
    public static KeyHash read(final CommandSpec spec, final Path file) {
        try {
            if (Files.size(file) <= MAX_BYTES) {
                final String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                final byte[] key =
                        HexFormat.of().parseHex(ByteOrderMark.strip(text).strip());
                if (key.length == KeyHash.KEY_BYTES) {
                    return KeyHash.keyed(key);
                }
            }
        } catch (final IOException e) {
            throw new UsageError(spec, "--hash-key-file=" + file + " cannot be read: " + FileErrors.of(e));
        } catch (final IllegalArgumentException e) {
            throw notAKey(spec, file);
        }
        throw notAKey(spec, file);
    }

    private static UsageError notAKey(final CommandSpec spec, final Path file) {
        return new UsageError(
                spec,
                "--hash-key-file=" + file + " does not contain a key: it must consist of " + 2 * KeyHash.KEY_BYTES
                        + " hexadecimal digits");
    }
}
