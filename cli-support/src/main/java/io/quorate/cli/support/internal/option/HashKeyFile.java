package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.internal.files.UserFile;
import io.quorate.ring.KeyHash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import picocli.CommandLine.Model.CommandSpec;

/** Reads the file of {@code --hash-key-file}. */
public final class HashKeyFile {

    private HashKeyFile() {}

    /** Returns the hash with the file's key; a file without one is a usage error. */
    public static KeyHash read(final CommandSpec spec, final Path file) {
        try {
            final byte[] key =
                    HexFormat.of().parseHex(UserFile.SECRET.text(file).strip());
            if (key.length == KeyHash.KEY_BYTES) {
                return KeyHash.keyed(key);
            }
        } catch (final IOException e) {
            throw new UsageError(spec, "--hash-key-file: " + e.getMessage(), e);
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
