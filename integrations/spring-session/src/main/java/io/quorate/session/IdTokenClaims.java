package io.quorate.session;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/** The claims of an ID token whose origin the caller has checked. They stay a text, since Boot 3 and 4 have different JSON parsers. */
record IdTokenClaims(String json) {
    private static final int PARTS_IF_SIGNED = 3;

    /** Empty if the token is encrypted, or is no JWT. */
    static Optional<IdTokenClaims> of(final String token) {
        final String[] parts = token.split("\\.", -1);
        if (parts.length != PARTS_IF_SIGNED) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new IdTokenClaims(new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8)));
        } catch (final IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether {@code sid} is what Spring Authorization Server makes of this ID or handle. */
    boolean hasSidOf(final String id) {
        final String sid = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(HexFormat.of().parseHex(SessionIds.sha256(id)));
        return Pattern.compile("[{,]\\s*\"sid\"\\s*:\\s*\"" + sid + "\"")
                .matcher(json)
                .find();
    }
}
