package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Previous;
import io.quorate.PutResult;
import io.quorate.QuorateClient;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeReply;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The value that a put of a large value replaces. */
final class LargePutsTest {
    private static final String PADDING = "v".repeat(4_000);
    private static final int PUTS = 300;

    private final AtomicInteger storeCount = new AtomicInteger();
    private final AtomicInteger askedCount = new AtomicInteger();
    private final EmbeddedCluster cluster = EmbeddedCluster.builder()
            .nodes(3)
            .engines((config, env) -> new ForwardingEngine(new MemoryEngine(env)) {
                @Override
                public void store(final ReplicaRequest request, final NodeReply reply) {
                    askedCount.addAndGet((request.flags() & ReplicaRequest.FLAG_WANT_PREVIOUS) == 0 ? 0 : 1);
                    super.store(request, reply);
                    storeCount.incrementAndGet();
                }
            })
            .start();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldAskTwoOfThreeReplicasWhenTheyAgree() {
        try (QuorateClient client = cluster.client()) {
            for (int put = 1; put <= PUTS; put++) {
                final Previous previous = client.put("k", put + PADDING).previous();
                assertEquals(put == 1 ? null : (put - 1) + PADDING, previous.text());
                final int stores = 3 * put;
                Poll.until("all replicas have the put", () -> storeCount.get() >= stores);
            }
        }
        assertEquals(2 * PUTS, askedCount.get());
    }

    @Test
    void shouldGiveEachReplacedValueToOnePutWhenPutsRace() throws Exception {
        final List<CompletableFuture<PutResult>> puts = new ArrayList<>();
        final Map<Version, String> written = new HashMap<>();
        try (QuorateClient one = cluster.client();
                QuorateClient other = cluster.client()) {
            for (int put = 0; put < PUTS; put++) {
                puts.add((put % 2 == 0 ? one : other).async().put("k", put + PADDING));
                if (put % 3 == 0) {
                    puts.get(put).get(1, TimeUnit.MINUTES);
                }
            }
            for (int put = 0; put < PUTS; put++) {
                written.put(puts.get(put).get(1, TimeUnit.MINUTES).version(), put + PADDING);
            }
        }
        final Set<Version> replaced = new HashSet<>();
        for (final CompletableFuture<PutResult> put : puts) {
            final Previous previous = put.join().previous();
            if (previous.known()) {
                assertEquals(written.get(previous.version()), previous.text());
                assertTrue(put.join().superseded() || replaced.add(previous.version()), previous::toString);
            }
        }
        assertTrue(replaced.size() > PUTS / 4, replaced.size() + " values were replaced");
    }
}
