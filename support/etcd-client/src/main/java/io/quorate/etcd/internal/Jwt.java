package io.quorate.etcd.internal;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the expiry of a JSON Web Token. etcd's simple tokens tell none, and last for as long as they are used. */
final class Jwt {
    private static final Pattern THREE_PARTS = Pattern.compile("[\\w-]+\\.([\\w-]+)\\.[\\w-]+");
    private static final Pattern EXPIRY = Pattern.compile("\"exp\"\\s*:\\s*([0-9]{1,15})");

    private Jwt() {}

    /** How long a token lasts from now on; not positive if it does not tell, or if this machine's clock is ahead by more. */
    static long lifeMs(final String token, final long nowMs) {
        final Matcher parts = THREE_PARTS.matcher(token);
        if (!parts.matches()) {
            return 0;
        }
        try {
            final Matcher expiry =
                    EXPIRY.matcher(new String(Base64.getUrlDecoder().decode(parts.group(1)), StandardCharsets.UTF_8));
            return expiry.find() ? TimeUnit.SECONDS.toMillis(Long.parseLong(expiry.group(1))) - nowMs : 0;
        } catch (final IllegalArgumentException e) {
            return 0;
        }
    }
}
