package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdTokenClaimsTest {
    private static final String SID_OF_ABC = "ungWv48Bz-pBQUDeXa4iI7ADYaOWF3qctBD_YfIAFa0";

    @Test
    void shouldMatchOnlyWhenTheClaimItselfHasTheHash() {
        final String json = "{\"sid\": \"" + SID_OF_ABC + "\"}";

        assertTrue(new IdTokenClaims(json).hasSidOf("abc"));
        assertFalse(new IdTokenClaims(json).hasSidOf("abd"));
        assertFalse(new IdTokenClaims("{\"nonce\":\"" + json.replace("\"", "\\\"") + "\"}").hasSidOf("abc"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "opaque", "e30.!.e30", "e30.e30.e30.e30.e30"})
    void shouldFindNoClaimsWhenATokenIsEncryptedOrMalformed(final String token) {
        assertEquals(Optional.empty(), IdTokenClaims.of(token));
    }
}
