package io.quorate.session;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * An ID is a secret, so the cluster knows only its hash. A <em>handle</em> has that hash. It names the session to the repository,
 * and is refused as a cookie.
 */
final class SessionIds {
    static final int HASH_CHARS = 64;

    private static final String HANDLE_PREFIX = "sha256-";
    private static final Pattern HANDLE = Pattern.compile(HANDLE_PREFIX + "[0-9a-f]{" + HASH_CHARS + "}");

    private SessionIds() {}

    static boolean isHandle(final String id) {
        return HANDLE.matcher(id).matches();
    }

    static String handleOf(final String hash) {
        return HANDLE_PREFIX + hash;
    }

    /** Takes an ID or a handle. */
    static String hashOf(final String id) {
        return isHandle(id) ? id.substring(HANDLE_PREFIX.length()) : sha256(id);
    }

    static String sha256(final String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
