package io.quorate.load.internal.file;

import java.io.File;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Converts file names to paths. Java encodes names in the locale's charset. If that is not UTF-8, a non-ASCII name could fail with an
 * obscure error, or mean another file.
 *
 * <p><b>Threads.</b> Any. <b>Errors.</b> {@link IllegalArgumentException} whose message includes the fix.
 */
public final class FileNames {

    /** What to do about a name that Java cannot write. */
    public static final String FIX = "start the program with LC_ALL=C.UTF-8";

    private FileNames() {}

    /** {@return the charset that Java takes from the locale, for the command line and file names} */
    public static Charset platformCharset() {
        final String name = System.getProperty("sun.jnu.encoding");
        return name == null || !Charset.isSupported(name) ? Charset.defaultCharset() : Charset.forName(name);
    }

    /**
     * The path that a name stands for.
     *
     * @param name as a person wrote it
     * @throws IllegalArgumentException if the name can be no file's, or none that Java can write under this locale
     */
    public static Path path(final String name) {
        return path(name, platformCharset());
    }

    static Path path(final String name, final Charset platform) {
        // Windows has names of characters, not of bytes.
        if (File.separatorChar == '/'
                && !platform.equals(StandardCharsets.UTF_8)
                && !StandardCharsets.US_ASCII.newEncoder().canEncode(name)) {
            throw new IllegalArgumentException("Java cannot write the name of " + name + " in " + platform
                    + ", the charset of this locale: " + FIX);
        }
        try {
            return Path.of(name);
        } catch (final InvalidPathException e) {
            throw new IllegalArgumentException("this is not a valid file name: " + e.getReason(), e);
        }
    }
}
