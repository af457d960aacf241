package io.quorate.internal.tls;

import io.quorate.internal.files.UserFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;

/** The token that says who a client is. Follows its file. Thread-safe. */
public final class TokenFile {

    private static final Pattern TOKEN = Pattern.compile("[!-~]{16,4096}");

    private final Path file;
    private volatile String token;

    /**
     * Reads the file, and again whenever it changes.
     *
     * @param file has nothing but the token
     * @param files watches the file, and is closed if that cannot be used
     * @throws IllegalArgumentException with what is wrong with the file
     */
    public TokenFile(final Path file, final TlsFiles files) {
        this.file = file;
        try {
            this.token = read();
            files.follow(() -> token = read(), file);
        } catch (final IOException | GeneralSecurityException e) {
            files.close();
            throw new IllegalArgumentException("token file=" + file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** {@return the last token that could be read} */
    public String token() {
        return token;
    }

    /** For a login: takes the file as it is now, if it is usable. */
    public void refresh() {
        try {
            token = read();
        } catch (final IOException e) {
            // The old token stays. The thread that follows the file warns of it.
        }
    }

    private String read() throws IOException {
        final String text = UserFile.SECRET.text(file).strip();
        if (!TOKEN.matcher(text).matches()) {
            throw new IOException("it must contain one token of 16 to 4096 printable characters, without spaces");
        }
        return text;
    }
}
