package io.quorate.serving.internal.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.transport.grpc.internal.wire.Bearer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Fuzz target: any text is refused as an access file, or gives nobody more than it says; any names in a certificate give an identity or none; only
 * the right token logs in.
 */
public final class CredentialFuzz {
    static final String TOKEN = "secret?";

    private static final int KINDS = 9;
    private static final AccessFile ONE_TOKEN = oneToken();

    private CredentialFuzz() {}

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(final byte[] data) {
        final String text = new String(data, StandardCharsets.UTF_8);
        rules(text);
        names(data, text);
        // gRPC hands a header over as ASCII.
        final String header = new String(data, StandardCharsets.US_ASCII);
        assertEquals(header.matches("(?i:bearer) " + Pattern.quote(TOKEN)), isAccepted(header), header);
    }

    private static AccessFile oneToken() {
        try {
            final Path rules = Files.writeString(
                    Files.createTempFile("quorate", ".access"), "owner read token=" + AccessTest.hashOf(TOKEN));
            try (AccessFile file = new AccessFile(rules)) {
                return file;
            } finally {
                Files.delete(rules);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void rules(final String text) {
        final AccessRules rules;
        try {
            rules = AccessRules.parse(text);
        } catch (final IllegalArgumentException e) {
            assertTrue(String.valueOf(e.getMessage()).startsWith("line "), e.getMessage());
            return;
        }
        rules.certificates().forEach((name, grant) -> {
            assertTrue(text.contains(name), name);
            assertTrue(!grant.includes(Role.ADMIN) || text.contains("admin"), name);
            assertTrue(!grant.includes(Role.WRITE) || text.contains("write") || text.contains("admin"), name);
            assertTrue(grant.includes(Role.READ), name);
        });
        for (final AccessRules.TokenRule token : rules.tokens()) {
            assertTrue(token.hash().matches("[0-9a-f]{64}"), token.hash());
        }
    }

    /** The bytes say which kinds of names there are, and the text what they are. */
    private static void names(final byte[] data, final String text) {
        final List<List<?>> alternatives = new ArrayList<>();
        final String[] words = text.split("\\s", -1);
        for (int i = 0; i < words.length && i < data.length; i++) {
            alternatives.add(List.of(Math.floorMod(data[i], KINDS), data[i] == 0 ? data : words[i]));
        }
        final PeerIdentity peer = PeerIdentity.of(alternatives);
        if (peer.name() != null) {
            assertTrue(
                    alternatives.contains(List.of(2, peer.name())) || alternatives.contains(List.of(6, peer.name())),
                    peer.name());
        }
    }

    private static boolean isAccepted(final String header) {
        final String token = Bearer.tokenOf(header);
        return token != null && ONE_TOKEN.ofToken(token) != null;
    }
}
