package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.Codec;
import io.quorate.KeyEntry;
import io.quorate.MapEntry;
import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import io.quorate.error.QuorateException;
import io.quorate.system.NodeServers;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import io.quorate.transactions.internal.Cells;
import io.quorate.transactions.internal.Key;
import io.quorate.transactions.internal.Run;
import io.quorate.transactions.internal.Workspace;
import io.quorate.transport.grpc.GrpcTls;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client with the role read finds an expired key absent, long before the nodes' sweep comes to it. */
@Tag("slow")
@Tag("full")
@Timeout(180)
final class ReadOnlyClientIT {
    private static final Duration PATIENT = Duration.ofSeconds(5);
    private static final Duration TTL = Duration.ofMillis(100);

    @TempDir
    private static Path temp;

    private static TestAuthority authority;
    private static NodeServers nodes;

    @BeforeAll
    static void start() throws Exception {
        authority = TestAuthority.in(temp.resolve("certs"));
        final GrpcTls own = tlsOf("127.0.0.1");
        final Path access = Files.writeString(temp.resolve("access"), "writer.test write\nreader.test read list\n");
        nodes = NodeServers.inMemory(
                node -> node.grpc(options -> options.tls(own).access(access)));
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldFindAKeyAbsentWhenItHasJustExpired(final NodeTransport kind) throws Exception {
        try (QuorateClient writing = connect(kind, "writer.test");
                QuorateClient reading = connect(kind, "reader.test")) {
            final AtomicKeys reader = reading.atomic();
            final AtomicKeys writer = writing.atomic();
            final String prefix = kind + "/";
            writer.put(prefix + "lasting", "stays");
            assertThrows(QuorateException.class, () -> reader.delete(prefix + "lasting"));

            // Gets without a pause meet the very moment of the expiry.
            writer.set(prefix + "polled", "code", TTL);
            while (reader.get(prefix + "polled").found()) {
                Thread.onSpinWait();
            }
            assertFalse(writer.get(prefix + "polled").found());

            expire(writer, prefix + "batch");
            assertFalse(reader.getAll(List.of(prefix + "batch"))
                    .get(prefix + "batch")
                    .orElseThrow()
                    .found());

            expire(writer, prefix + "scanned");
            try (Stream<KeyEntry> all = reader.scan(prefix)) {
                assertEquals(List.of(prefix + "lasting"), all.map(KeyEntry::key).toList());
            }
            assertTrue(reader.get(prefix + "lasting").found());
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadThroughClaimsAndRefuseClearlyWhenATransactionMayNotWrite(final NodeTransport kind) throws Exception {
        try (QuorateClient writing = connect(kind, "writer.test");
                QuorateClient reading = connect(kind, "reader.test")) {
            final Transactions writer = Transactions.on(writing);
            final Transactions reader = Transactions.on(reading);
            final TransactionalMap<Long> written = writer.map("coins" + kind, Codec.LONG);
            final TransactionalMap<Long> coins = reader.map("coins" + kind, Codec.LONG);
            final List<String> both = List.of("ada", "bob");
            writer.execute(tx -> both.forEach(key -> tx.put(written, key, 1L)));
            leaveOpenClaims(
                    writing,
                    both.stream()
                            .map(key -> new Key(("coins" + kind + "/" + key).getBytes(StandardCharsets.UTF_8)))
                            .toList());

            assertEquals(Optional.of(1L), coins.get("bob"));
            assertEquals(Map.of("ada", 1L, "bob", 1L), reader.run(tx -> tx.getAll(coins, both)));
            try (Stream<MapEntry<Long>> all = coins.entries()) {
                assertEquals(2, all.mapToLong(MapEntry::value).sum());
            }
            assertEquals(Optional.empty(), reader.run(tx -> tx.get(coins, "eve")));
            final QuorateException refusal = assertThrows(
                    QuorateException.class, () -> reader.run(tx -> tx.getAll(coins, List.of("ada", "fay"))));
            assertTrue(refusal.getMessage().contains("allow this principal to write it"), refusal::getMessage);
            assertEquals(Map.of(), writer.run(tx -> tx.getAll(written, List.of("eve", "fay"))));
            assertFalse(assertThrows(QuorateException.class, () -> reader.execute(tx -> tx.put(coins, "ada", 2L)))
                    .retryable());
        }
    }

    /** A transaction that has lost claims its keys before it runs again, and this one never does. */
    private static void leaveOpenClaims(final QuorateClient client, final List<Key> keys) {
        final Cells cells = new Cells(ClientAccess.callsOf(client));
        final Run loser = new Run(cells, cells.newDeadline());
        final Workspace work = loser.begin().join();
        work.read(keys).join();
        work.write(keys.get(0), null);
        final byte[] same = work.valueOf(keys.get(1));
        new Run(cells, cells.newDeadline())
                .repeat(winner -> {
                    winner.write(keys.get(1), same);
                    return CompletableFuture.completedFuture(true);
                })
                .join();
        assertFalse(loser.end(true).join());
        loser.begin().join();
    }

    private static void expire(final AtomicKeys writer, final String key) {
        final Instant end = writer.withTtl(TTL).put(key, "code").value().expiresAt();
        Poll.until("the expiry", () -> Instant.now().isAfter(end.plusMillis(10)));
    }

    private static QuorateClient connect(final NodeTransport kind, final String name) throws Exception {
        return kind.client(nodes.target(), tlsOf(name), null)
                .requestTimeout(PATIENT)
                .connect();
    }

    private static GrpcTls tlsOf(final String name) throws Exception {
        final TestCertificate certificate = authority.issue(Duration.ofDays(1), name);
        return new GrpcTls(authority.certificate(), certificate.certificate(), certificate.key(), null);
    }
}
