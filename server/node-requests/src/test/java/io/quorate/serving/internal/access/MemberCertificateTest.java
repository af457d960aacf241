package io.quorate.serving.internal.access;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberCertificateTest {
    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource({
        "a.kv, a.kv b.kv, ops admin",
        "A.kv. 127.0.0.1, a.kv b.kv, ops admin",
        "10.0.0.4 127.0.0.1, 10.0.0.4 10.0.0.5, ops admin",
        "kv a.kv b.kv, a.kv b.kv, ops admin",
        "*.kv, a.kv b.kv, ops admin",
        "localhost 10.0.0.4, 10.0.0.4 10.0.0.5, localhost admin"
    })
    void shouldLetANodeStartWhenItsPeersWillKnowIt(final String names, final String hosts, final String line) {
        assertDoesNotThrow(() -> check(names, hosts, line));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.4 localhost, 10.0.0.4 10.0.0.5, ops admin, add the line \"localhost admin\"",
        "kv a.kv, a.kv b.kv, kv read, add the line \"kv admin\"",
        "a.kv, a.kv b.kv, b.kv read, restricts b.kv"
    })
    void shouldSayWhatToDoWhenACertificateWouldNotCountAsTheFileSays(
            final String names, final String hosts, final String line, final String advice) {
        final String message = assertThrows(IllegalArgumentException.class, () -> check(names, hosts, line))
                .getMessage();
        assertTrue(message.contains(advice), message);
    }

    private void check(final String names, final String hosts, final String line) throws IOException {
        final PeerIdentity own = PeerIdentity.of(Stream.of(names.split(" ", -1))
                .<List<?>>map(name -> List.of(Character.isDigit(name.charAt(0)) ? 7 : 2, name))
                .toList());
        MemberCertificate.check(Files.writeString(temp.resolve("access"), line), own, List.of(hosts.split(" ", -1)));
    }
}
