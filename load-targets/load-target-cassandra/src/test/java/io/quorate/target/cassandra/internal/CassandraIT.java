package io.quorate.target.cassandra.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetException;
import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.internal.TargetCaller;
import io.quorate.testkit.contract.target.TargetContract;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.server.internal.CassandraServer;
import io.quorate.testkit.server.internal.TargetConfigs;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Against one real node, which wants a password and offers TLS. */
@Tag("slow")
@Tag("full")
class CassandraIT extends TargetContract {

    private static final String USER = "cassandra";

    @TempDir
    private static Path folder;

    private TestCertificate certificate;
    private List<String> addresses;

    @Override
    protected TargetServer startServer() throws Exception {
        certificate = TestAuthority.in(folder).issue(Duration.ofDays(2), "127.0.0.1", "localhost");
        final Path keyAndCertificate = folder.resolve("server.pem");
        Files.writeString(
                keyAndCertificate, Files.readString(certificate.key()) + Files.readString(certificate.certificate()));
        final TargetServer server = CassandraServer.start(
                Files.readString(Path.of("server", "target", "class-path")).strip(),
                folder,
                "authenticator: PasswordAuthenticator",
                "authorizer: CassandraAuthorizer",
                "client_encryption_options:",
                "  enabled: true",
                "  optional: true",
                "  ssl_context_factory:",
                "    class_name: org.apache.cassandra.security.PEMBasedSslContextFactory",
                "  keystore: " + keyAndCertificate);
        addresses = server.addresses();
        return server;
    }

    @Override
    protected TargetProvider provider() {
        return new CassandraTargetProvider();
    }

    @Override
    protected Map<String, String> options() {
        return Map.of("create", "true");
    }

    @Override
    protected String user() {
        return USER;
    }

    @Override
    protected String password() {
        return USER;
    }

    @ParameterizedTest
    @CsvSource({"false, REGULAR, quorum", "true, LINEARIZABLE, serial"})
    void shouldKeepItsPromiseOverTls(final String lwt, final Promise promise, final String reads) throws Exception {
        final byte[] key = {1};
        try (Target target = create(Map.of("create", "true", "lwt", lwt, "table", "lwt_" + lwt), certificate)) {
            target.connect();
            final TargetCaller caller = new TargetCaller(target, TargetConfigs.TIMEOUT);

            for (int i = 0; i < 2; i++) {
                caller.get(key).assertOutcome(Outcome.ABSENT);
                caller.delete(key).assertOutcome(Outcome.OK);
                caller.put(key, new byte[0]).assertOutcome(Outcome.OK);
                caller.put(key, new byte[] {3}).assertOutcome(Outcome.OK);
                assertEquals(3, caller.get(key).value()[0]);
                caller.delete(key).assertOutcome(Outcome.OK);
            }

            assertEquals(promise, target.promise());
            assertEquals(reads, target.facts().get("reads"));
            assertEquals("5.0.8", target.facts().get("version"));
            assertTrue(target.facts().get("persistence").contains("periodic every 10"), target.facts()::toString);
        }
    }

    @Test
    void shouldSayHowToGetATableWhenThereIsNone() {
        try (Target target = create(Map.of("table", "none"), null)) {
            final TargetException e = assertThrows(TargetException.class, target::connect);
            assertTrue(e.getMessage().contains("create=true"), e.getMessage());
        }
    }

    @Test
    void shouldWorkWhenTheRoleMayOnlyUseItsTable() throws Exception {
        final Map<String, String> options = Map.of("create", "true");
        try (Target target = create(options, null)) {
            target.connect();
        }
        try (CqlSession admin = Sessions.open(TargetConfigs.of("cassandra", addresses, options, USER, null))) {
            admin.execute("CREATE ROLE loader WITH LOGIN = true AND PASSWORD = 'loader'");
            admin.execute("GRANT SELECT ON quorate.load TO loader");
            admin.execute("GRANT MODIFY ON quorate.load TO loader");
        }

        try (Target target = provider().create(TargetConfigs.of("cassandra", addresses, options, "loader", null))) {
            target.connect();

            assertEquals("unknown", target.facts().get("persistence"));
            new TargetCaller(target, TargetConfigs.TIMEOUT)
                    .put(new byte[] {9}, new byte[] {9})
                    .assertOutcome(Outcome.OK);
        }
    }

    private Target create(final Map<String, String> options, final TestCertificate trusted) {
        return provider().create(TargetConfigs.of("cassandra", addresses, options, USER, trusted));
    }
}
