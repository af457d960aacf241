package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.KeyResult;
import io.quorate.metrics.OperationKind;
import io.quorate.near.NearCache;
import io.quorate.near.NearCacheBuilder;
import io.quorate.near.NearView;
import io.quorate.near.SimulatedCaches;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Real near caches with default options, on simulated nodes that pause, restart and fall behind. Client 0 reads, and client 1 writes. */
@ExtendWith(QuietLogs.class)
final class NearOutageTest {
    private static final List<String> KEYS =
            IntStream.range(0, 1_000).mapToObj(i -> "k" + i).toList();

    private final Crowd crowd = new Crowd(2, 10, 0);
    private final NearCacheBuilder builder =
            SimulatedCaches.builder(crowd.clients.get(0).calls(128), "k");

    @Test
    void shouldKeepAllCopiesWhenAnyOneNodeIsSilent() {
        final List<NearView<?>> caches = List.of(filled(builder.build()), filled(builder.buildAtomic()));
        for (int node = 0; node < 3; node++) {
            crowd.cluster.network().route(0, node).hold(crowd.world.nowNs() + 3 * SECOND);
            readFor(4, caches);
        }

        caches.forEach(cache -> assertEquals(KEYS.size(), cache.stats().loads(), crowd::toString));
    }

    @Test
    void shouldMissNothingWhenDurableNodesRestartInTurn() {
        for (final SimulatedNode node : crowd.cluster.nodes()) {
            node.storage().makeDurable();
            node.lose(0);
            crowd.run(10 * SECOND);
        }
        final List<NearView<?>> caches = List.of(filled(builder.build()), filled(builder.buildAtomic()));
        for (final SimulatedNode node : crowd.cluster.nodes()) {
            node.restart(node.storage().folder(), SimulatedNode.Options.RIGHT, 2 * SECOND);
            readFor(12, caches);
        }

        caches.forEach(cache -> assertEquals(KEYS.size(), cache.stats().misses(), crowd::toString));
        caches.forEach(cache -> assertEquals(4L * KEYS.size(), cache.stats().loads(), crowd::toString));
    }

    @Test
    void shouldGainAWitnessWhenItWasSilentDuringTheGets() {
        final NearCache cache = builder.build();
        crowd.run(SECOND);
        crowd.cluster.network().route(0, 0).hold(crowd.world.nowNs() + 4 * SECOND);
        readFor(12, List.of(cache));
        crowd.cluster.network().route(0, 1).hold(crowd.world.nowNs() + 3 * SECOND);
        readFor(3, List.of(cache));

        assertEquals(KEYS.size(), cache.stats().misses(), crowd::toString);
    }

    @Test
    void shouldFindAChangeSoonWhenItKnowsOfAGap() {
        final NearCache cache =
                filled(builder.maxStaleness(Duration.ofMinutes(5)).build());
        final Version version = putInGap();
        readFor(1, List.of(cache));

        assertEquals(version, get(cache).version(), crowd::toString);
        assertEquals(KEYS.size(), cache.stats().misses(), crowd::toString);
    }

    @Test
    void shouldKeepServingAndTryRarelyWhenAnOutageFollowsAGap() {
        final NearCache cache =
                filled(builder.maxStaleness(Duration.ofMinutes(5)).build());
        putInGap();
        crowd.cut(0, 1);
        readFor(10, List.of(cache));

        assertEquals(KEYS.size(), cache.stats().misses(), crowd::toString);
        assertTrue(cache.stats().loads() < 2L * KEYS.size(), crowd::toString);
    }

    @Test
    void shouldReadNothingInTheBackgroundWhenCallsWaitForTheWindow() {
        final NearCache cache =
                filled(builder.maxStaleness(Duration.ofMinutes(5)).build());
        putInGap();
        crowd.cluster.nodes().forEach(node -> node.limitCapacity(new Bottleneck.Costs(MS, 0)));
        for (int i = 0; i < 2_500; i++) {
            final var unused = NearReader.write(crowd.clients.get(0), OperationKind.PUT, LoadedCluster.key(i));
        }
        readFor(1, List.of(cache));

        assertEquals(KEYS.size(), cache.stats().loads(), crowd::toString);
    }

    @Test
    void shouldNameTheTimeOfEachReaderWhenASharedGetFails() {
        final NearCache cache = builder.build();
        crowd.run(SECOND);
        for (int node = 0; node < 3; node++) {
            crowd.cluster.network().route(0, node).hold(crowd.world.nowNs() + 10 * SECOND);
        }
        final var first = cache.async().get(KEYS.get(0)).handle((none, error) -> error.getMessage());
        crowd.run(200 * MS);
        final var second = cache.async().get(KEYS.get(0)).handle((none, error) -> error.getMessage());

        final String ofFirst = crowd.await(first);
        final String ofSecond = crowd.await(second);

        assertTrue(ofFirst.matches(".* after 20\\d\\d ms.*"), ofFirst);
        assertTrue(ofSecond.matches(".* after 18\\d\\d ms.*"), ofSecond);
    }

    @Test
    void shouldGiveUpLikeABatchOfTheClientWhenNoQuorumAnswers() {
        crowd.cut(0, 1);
        final var all = builder.build().async().getAll(KEYS);
        crowd.run(3 * Crowd.TIMEOUT_NS + SECOND / 2);

        assertTrue(all.isDone() && all.join().values().stream().noneMatch(KeyResult::isOk), crowd::toString);
    }

    @Test
    void shouldNeverWaitAndReadRarelyWhenABusyKeyIsRefreshedAhead() {
        final NearCache cache = filled(builder.refreshAhead().build());
        final List<Version> written = new ArrayList<>();
        for (final long untilNs = crowd.world.nowNs() + 5 * SECOND; crowd.world.nowNs() < untilNs; ) {
            written.add(put());
            assertTrue(written.size() - written.indexOf(get(cache).version()) < 40, crowd::toString);
        }

        assertEquals(KEYS.size(), cache.stats().misses(), crowd::toString);
        assertTrue(cache.stats().loads() <= KEYS.size() + 5 * 4 + 1, crowd::toString);
    }

    @Test
    void shouldVoidAGetInTheBackgroundWhenItsKeyIsInvalidated() {
        final NearCache cache = filled(builder.refreshAhead().build());
        put();
        crowd.run(50 * MS);
        crowd.cluster.network().setDistance(0, 200 * MS);
        get(cache);
        crowd.run(130 * MS);
        final Version version = put();

        cache.invalidate(KEYS.get(0).getBytes(StandardCharsets.US_ASCII));
        crowd.run(100 * MS);

        assertEquals(version, get(cache).version(), crowd::toString);
    }

    @Test
    void shouldNotShareAGetWhenItsValueHasExpiredSinceItBegan() {
        final NearView<AtomicValue> cache = builder.buildAtomic();
        crowd.cluster.network().setDistance(0, 400 * MS);
        crowd.await(crowd.call(1, Changes.put(Crowd.KEY, Ttl.of(300)), Crowd.TIMEOUT_NS));
        final CompletableFuture<AtomicValue> early = cache.async().get("k");
        crowd.run(350 * MS);
        final CompletableFuture<AtomicValue> late = cache.async().get("k");
        final var inBatch = cache.async().getAll(List.of("k"));

        assertTrue(crowd.await(early).found(), crowd::toString);
        assertFalse(crowd.await(late).found(), crowd::toString);
        assertFalse(crowd.await(inBatch).get("k").orElseThrow().found(), crowd::toString);
    }

    private <C extends NearView<?>> C filled(final C cache) {
        crowd.run(SECOND);
        KEYS.subList(0, 20).forEach(key -> crowd.await(cache.async().get(key)));
        readFor(1, List.of(cache));
        return cache;
    }

    private void readFor(final int seconds, final List<NearView<?>> caches) {
        for (int i = 0; i < 2 * seconds; i++) {
            caches.forEach(
                    cache -> crowd.await(cache.async().getAll(KEYS)).values().forEach(KeyResult::orElseThrow));
            crowd.run(SECOND / 2);
        }
    }

    private Version putInGap() {
        crowd.clients.get(0).process().pause();
        crowd.run(8 * SECOND);
        final Version version = put();
        crowd.clients.get(0).process().resume();
        crowd.run(SECOND);
        return version;
    }

    private GetResult get(final NearCache cache) {
        return crowd.await(cache.async().get(KEYS.get(0)));
    }

    private Version put() {
        return crowd.await(NearReader.write(
                crowd.clients.get(1), OperationKind.PUT, KEYS.get(0).getBytes(StandardCharsets.US_ASCII)));
    }
}
