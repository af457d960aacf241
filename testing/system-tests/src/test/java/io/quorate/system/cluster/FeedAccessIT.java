package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.GetResult;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.WatchListener;
import io.quorate.cli.Cli;
import io.quorate.error.QuorateException;
import io.quorate.metrics.ClientListener;
import io.quorate.near.NearCache;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the change feed tells a client that may read only one prefix. */
@Tag("timed")
@Timeout(120)
final class FeedAccessIT {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final String PREFIX = "orders/";
    private static final String KEY = "orders/1";

    @TempDir
    private static Path temp;

    private static GrpcTls tls;
    private static NodeServer node;
    private static QuorateClient writer;

    @BeforeAll
    static void start() throws Exception {
        final TestAuthority authority = TestAuthority.in(temp.resolve("certs"));
        final TestCertificate certificate = authority.issue(Duration.ofDays(1), "127.0.0.1");
        tls = GrpcTls.trusting(authority.certificate());
        for (final String name : List.of("reader", "writer")) {
            Files.writeString(temp.resolve(name), "the-token-of-the-" + name + "-0123456789");
        }
        permit(PREFIX);
        node = NodeServer.builder()
                .listen(Ports.address())
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .warmup(Duration.ZERO)
                .grpc(options -> options.tls(new GrpcTls(null, certificate.certificate(), certificate.key(), null))
                        .access(temp.resolve("access")))
                .start();
        node.awaitReady(PATIENT);
        writer = client(NodeTransport.DIRECT, "writer").connect();
    }

    @AfterAll
    static void stop() {
        writer.close();
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseAFeedWhenItIsWiderThanThePermission(final NodeTransport kind) {
        try (Transport transport = kind.create(PATIENT, tls, temp.resolve("reader"))) {
            for (final String prefix : List.of("", "orders", "secret/", PREFIX, KEY)) {
                final FeedSubscriber.Answer answer = new FeedSubscriber(transport, node.address(), prefix)
                        .ask()
                        .join();
                assertEquals(!prefix.startsWith(PREFIX), answer.isDenied(), prefix + ": " + answer);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void shouldWarnAndReadAgainWhenTheFeedOfACacheIsRefused(final NodeTransport kind) {
        final List<String> warnings = new CopyOnWriteArrayList<>();
        final ClientListener listener = new ClientListener() {
            @Override
            public void onConfigurationWarning(final String warning) {
                warnings.add(warning);
            }
        };
        try (QuorateClient reader = client(kind, "reader").listener(listener).connect();
                NearCache cache = NearCache.builder(reader, "")
                        .maxStaleness(Duration.ofMillis(100))
                        .build()) {
            Poll.until("it warns", () -> warnings.toString().contains("reader may not follow all keys"));
            cache.get(KEY);
            writer.put(KEY, kind.name());
            Poll.until(
                    "the write shows", () -> kind.name().equals(cache.get(KEY).text()));
            assertFalse(assertThrows(QuorateException.class, () -> cache.get("secret/1"))
                    .retryable());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void shouldTellAHeldQuestionNothingWhenThePermissionIsRevoked(final NodeTransport kind) throws Exception {
        try (Transport transport = kind.create(PATIENT, tls, temp.resolve("reader"))) {
            // The hold may end before the node has read the file again. Such a round proves nothing.
            Poll.until(
                    "a question is held across the revocation",
                    () -> isDeniedWhileHeld(new FeedSubscriber(transport, node.address(), PREFIX)));
        }
    }

    private static boolean isDeniedWhileHeld(final FeedSubscriber subscriber) throws Exception {
        assertNull(subscriber.ask().join().failure());
        writer.put(KEY, "permitted");
        assertEquals(1, subscriber.ask().join().notices());
        final CompletableFuture<FeedSubscriber.Answer> held = subscriber.ask();
        assertTrue(subscriber.mayRead());
        try {
            permit("other/");
            Poll.until("the permission is revoked", () -> !subscriber.mayRead());
            final boolean wasHeld = !held.isDone();
            writer.put(KEY, "secret");

            assertEquals(0, held.join().notices());
            assertTrue(subscriber.ask().join().isDenied());
            return wasHeld && held.join().isDenied();
        } finally {
            permit(PREFIX);
            Poll.until("the permission is back", subscriber::mayRead);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void shouldKeepOtherWatchesFastWhenOneIsForbidden(final NodeTransport kind) throws Exception {
        try (QuorateClient reader = client(kind, "reader").connect()) {
            final BlockingQueue<GetResult> values = new LinkedBlockingQueue<>();
            reader.watch(KEY, values::add);
            values.take();
            for (int round = 0; round < 20; round++) {
                final CompletableFuture<QuorateException> refusal = new CompletableFuture<>();
                reader.watch("secret/" + round, new WatchListener<GetResult>() {
                    @Override
                    public void onValue(final GetResult value) {
                        refusal.completeExceptionally(new AssertionError("has read " + value));
                    }

                    @Override
                    public void onOutOfTouch(final QuorateException cause) {
                        refusal.complete(cause);
                    }
                });
                assertFalse(refusal.get().retryable());
                final long startNs = System.nanoTime();
                for (int i = 0; i < 4; i++) {
                    writer.put(KEY, "v" + i);
                    assertEquals("v" + i, values.take().text());
                }
                // Without a feed, each change takes a second.
                final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
                assertTrue(tookMs < 1_500, "round " + round + " took " + tookMs + " ms");
            }
        }
    }

    @Test
    @Tag("full")
    void shouldEndTheCommandWhenItMayNotReadItsKey() {
        for (final String kind : List.of("--atomic=false", "--atomic")) {
            final Cli.Result result = Cli.run(
                    "watch",
                    kind,
                    "secret/1",
                    "--target=" + NodeProcesses.url(node.address()),
                    "--tls-ca=" + tls.ca(),
                    "--token-file=" + temp.resolve("reader"),
                    "--read-quorum=1",
                    "--write-quorum=1",
                    "--dial-timeout=60s");

            assertEquals(1, result.exitCode(), result::toString);
            assertTrue(result.err().contains("reader may not"), result::toString);
        }
    }

    private static QuorateClientBuilder client(final NodeTransport kind, final String name) {
        return kind.client(node.address(), tls, temp.resolve(name))
                .replicationFactor(1)
                .readQuorum(1)
                .writeQuorum(1)
                .requestTimeout(PATIENT);
    }

    private static void permit(final String prefix) throws Exception {
        final Path next = Files.writeString(
                temp.resolve("next"),
                "writer write token=" + hashOf("writer") + "\nreader read prefix=" + prefix + " token="
                        + hashOf("reader"));
        Files.move(next, temp.resolve("access"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String hashOf(final String name) throws Exception {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(temp.resolve(name))));
    }
}
