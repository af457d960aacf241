package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.Fate;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.engine.Replication;
import io.quorate.error.NoNodesException;
import io.quorate.error.Outcome;
import io.quorate.error.RingMismatchException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.ClientListener;
import io.quorate.quorum.Consistency;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that has a URL, and leaves the rest to its cluster. */
@Timeout(120)
class UrlClientTest {

    private static final RingConfig FIVE = new RingConfig(KeyHash.MURMUR3_32, 32, 5);

    private static QuorateClientBuilder builder(final EmbeddedCluster cluster, final String parameters) {
        return QuorateClient.builder("quorate://" + String.join(",", cluster.addresses()) + "?" + parameters)
                .transport(cluster.transport());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "?nodes=1",
                "?nodes=2&timeout=30s",
                "?nodes=1&consistency=linearizable",
                "?replication-factor=5"
            })
    void shouldStoreOrdinaryValuesWhenThereIsOnlyAUrl(final String parameters) {
        try (QuorateClient client = QuorateClient.connect("quorate+embedded://" + parameters)) {
            for (final String value : List.of("Zoë", "{\n  \"a\": [1]\n}", "x".repeat(10_000), "")) {
                client.put("naïve[0]", value);
                client.atomic().put("naïve[0]", value);

                assertEquals(value, client.get("naïve[0]").text());
                assertEquals(value, client.atomic().get("naïve[0]").text());
            }
            client.put(new byte[256], new byte[1 << 20]);
            assertThrows(ValidationException.class, () -> client.put(new byte[1], new byte[(1 << 20) + 1]));
        }
    }

    @Test
    void shouldAdoptTheSettingsWhenTheClusterAnnouncesThem() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().nodes(6).placement(FIVE, true).start();
                QuorateClient client = builder(cluster, "").connect();
                QuorateClient writer = builder(cluster, "write-quorum=5").connect()) {
            assertEquals(new Replication(FIVE, 3, 3, Consistency.LINEARIZABLE), client.replication());
            assertEquals(new Replication(FIVE, 3, 5, Consistency.LINEARIZABLE), writer.replication());

            writer.put("k", "v");
            cluster.node(0).crash();
            cluster.node(1).crash();
            assertEquals("v", client.get("k").text());
            assertEquals(5, client.explain("k").replicas().size());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "replication-factor=3, 'replicationFactor: client 3, cluster 5'",
        "consistency=quorum, 'linearizablePuts: client false, cluster true'",
        "read-quorum=6, readQuorum=6 > replicationFactor=5",
        "read-quorum=1, needs readQuorum=1 + writeQuorum=3 > replicationFactor=5"
    })
    void shouldRefuseWhenTheUrlContradictsTheCluster(final String parameters, final String cause) {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().nodes(5).placement(FIVE, true).start()) {
            final String message = assertThrows(RingMismatchException.class, builder(cluster, parameters)::connect)
                    .getMessage();

            assertTrue(message.contains(cause), message);
        }
    }

    @Test
    void shouldFitTheClientWhenTheClusterHasOneNodeOrItsOwnRules() {
        final List<String> warnings = new CopyOnWriteArrayList<>();
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .nodes(1)
                        .placement(new RingConfig(KeyHash.keyed(new byte[16]), 8, 3), false)
                        .limits(1_000, 2 << 20)
                        .start();
                QuorateClient client = cluster.clientBuilder()
                        .listener(new ClientListener() {
                            @Override
                            public void onConfigurationWarning(final String text) {
                                warnings.add(text);
                            }
                        })
                        .connect()) {
            client.put(new byte[1_000], new byte[2 << 20]);

            assertEquals(2 << 20, client.get(new byte[1_000]).value().length);
            assertEquals(1, client.atomic().increment("n", 1).value().number());
            assertEquals(List.of(), warnings);
        }
    }

    @Test
    void shouldSayWhyAndThenServeWhenTheClusterStartsAfterTheClient() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().nodes(5).placement(FIVE, true).start()) {
            cluster.nodes().forEach(EmbeddedNode::crash);
            try (QuorateClient client = builder(cluster, "connect-in-background&dial-timeout=60s&timeout=60s")
                    .connect()) {
                final CallOptions brief = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(100));
                final NoNodesException error = assertThrows(NoNodesException.class, () -> client.put("k", "v", brief));
                assertThrows(
                        NoNodesException.class,
                        () -> client.atomic().with(brief).get("k"));
                assertTrue(client.async().get("k").isCompletedExceptionally());
                assertEquals(Outcome.NOT_APPLIED, error.outcome());
                assertTrue(error.retryable() && error.getMessage().contains("embedded-0:7000 ("), error.getMessage());
                assertTrue(client.ringHealth().problem().startsWith("not connected yet: no server could be reached"));

                cluster.nodes().forEach(EmbeddedNode::restart);
                assertFalse(client.getAll(List.of("k")).get("k").orElseThrow().found());
                assertEquals(new Replication(FIVE, 3, 3, Consistency.LINEARIZABLE), client.replication());
                assertTrue(client.ringHealth().healthy());
            }
        }
    }

    @Test
    void shouldGoOnDiallingWhenTheDialTimeoutHasPassed() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(1)) {
            cluster.node(0).crash();
            try (QuorateClient client = cluster.clientBuilder()
                    .connectInBackground(true)
                    .dialTimeout(Duration.ofMillis(10))
                    .connect()) {
                assertThrows(
                        NoNodesException.class,
                        () -> client.get("k", CallOptions.DEFAULT.withTimeout(Duration.ofMillis(200))));

                cluster.node(0).restart();

                assertFalse(client.get("k", CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(60)))
                        .found());
            }
        }
    }

    @Test
    void shouldShowTheMismatchWhenItConnectsInTheBackground() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = builder(cluster, "connect-in-background&replication-factor=2&timeout=50ms")
                        .connect()) {
            final String message =
                    assertThrows(NoNodesException.class, () -> client.get("k")).getMessage();

            assertTrue(message.contains("replicationFactor: client 2, cluster 3"), message);
        }
    }

    @Test
    void shouldGiveDialsTheClientsTimeUnlessTheTransportHasItsOwn() {
        for (final long ownSeconds : new long[] {5, 1}) {
            try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                    .dialTimeout(Duration.ofSeconds(ownSeconds))
                    .start()) {
                final InProcessTransport transport = cluster.transport();
                QuorateClient.builder()
                        .transport(transport)
                        .dialTimeout(Duration.ofSeconds(30))
                        .connect()
                        .close();

                assertEquals(
                        Duration.ofSeconds(ownSeconds == 5 ? 30 : 1).toNanos(),
                        transport.dialTimeout().ns());
            }
        }
    }

    @Test
    void shouldWinWhenADeleteBeginsAfterAnotherClientsPutHasReturned() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient one = cluster.client();
                QuorateClient other = cluster.client()) {
            for (int i = 0; i < 20_000; i++) {
                final String key = "k" + i;
                (i % 2 == 0 ? one : other).put(key, "v");

                assertFalse((i % 2 == 0 ? other : one).delete(key).superseded(), key);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWriteUnderALoggedVersionWhenAnotherClientResumes(final boolean isLinearizable) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .placement(RingConfig.DEFAULT, isLinearizable)
                        .start();
                QuorateClient client = cluster.client();
                QuorateClient other = cluster.client()) {
            // Only a linearizable client must get above a writer whose clock is ahead.
            final long aheadMs = System.currentTimeMillis() + (isLinearizable ? 5_000 : -1);
            other.resume("k", "old", new Version(HybridLogicalClock.of(aheadMs, 0), 1), CallOptions.DEFAULT);

            final Version version = client.newVersion("k");
            assertNotEquals(version, client.newVersion("k"));
            assertEquals(Fate.OPEN, other.fateOf("k", version, CallOptions.DEFAULT));
            other.resume("k", "new", version, CallOptions.DEFAULT);

            assertEquals(version, client.get("k").version());
            assertEquals("new", client.get("k").text());
        }
    }

    @Test
    void shouldBlameNoTimeoutWhenTheHandshakeIsStillUnderWay() {
        try (EmbeddedCluster paused = EmbeddedCluster.start(3)) {
            paused.nodes().forEach(EmbeddedNode::pause);
            try (QuorateClient client = paused.clientBuilder()
                    .dialTimeout(Duration.ofHours(1))
                    .connectInBackground(true)
                    .connect()) {
                final String said = assertThrows(
                                CompletionException.class, client.async().get("k")::join)
                        .getMessage();

                assertTrue(said.contains("still connecting") && !said.contains("dialTimeout"), said);
            }
        }
    }
}
