package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.KeyEntry;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.ScanOptions;
import io.quorate.ScanPage;
import io.quorate.call.internal.ClientAccess;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.internal.atomic.LeaseQueue;
import io.quorate.error.QuorumNotMetException;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.Reserve;
import io.quorate.node.StorageEngine.Visitor;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.SimulatedPurges;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.scan.internal.ScanCursor;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.internal.Poll;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.inprocess.Delay;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.FaultPlan;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each rule of a scan, on replicas whose records are planted. The third replica is mostly down, so that the other two decide. */
@ExtendWith(QuietLogs.class)
final class ScanScriptsTest {
    private final List<Engine> engines = new ArrayList<>();
    private final AtomicInteger readCount = new AtomicInteger();
    private final long now = System.currentTimeMillis() << Short.SIZE;
    private EmbeddedCluster cluster;
    private QuorateClient client;

    @Test
    void shouldWriteAValueBackWhenOnlyOneReplicaHasIt() {
        run(3, () -> {
            cluster.node(2).crash();
            engines.get(0).plant(bytes("k"), bytes("in doubt"), now);

            assertEquals(List.of("k"), keys(client.scan("")));

            assertEquals(1, engines.get(1).entryCount(), "a later get could miss what the scan has shown");
        });
    }

    @Test
    void shouldWriteADeleteBackWhenOnlyOneReplicaHasIt() {
        run(3, () -> {
            cluster.node(2).crash();
            engines.get(0).plant(bytes("k"), null, now);

            assertEquals(List.of(), keys(client.scan("")));

            assertEquals(1, engines.get(1).entryCount(), "a later get could find what the scan has left out");
        });
    }

    @Test
    void shouldFailWhenOnlyOneReplicaAnswers() {
        run(3, () -> {
            cluster.node(1).crash();
            cluster.node(2).crash();
            final ScanOptions brief = ScanOptions.DEFAULT.with(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(100)));

            assertThrows(QuorumNotMetException.class, () -> keys(client.scan("", brief)));
        });
    }

    @Test
    void shouldLeaveRecordsOutWhenTheirNodesAreNoReplicas() {
        run(5, () -> {
            for (int i = 0; i < 50; i++) {
                final List<String> replicas = client.explain("k" + i).replicas().stream()
                        .map(NodeStatus::name)
                        .toList();
                for (final Engine engine : engines) {
                    if (!replicas.contains(engine.config.selfName())) {
                        engine.plant(bytes("k" + i), bytes("stale"), now);
                    }
                }
            }

            assertEquals(List.of(), keys(client.scan("")));
        });
    }

    @Test
    void shouldShowEachKeyOnceWhenThePagesOfTheReplicasEndApart() {
        run(3, () -> {
            cluster.node(2).crash();
            final List<String> all =
                    IntStream.range(0, 2_000).mapToObj(i -> "k" + i).sorted().toList();
            for (int i = 0; i < all.size(); i++) {
                engines.get(0).plant(bytes(all.get(i)), new byte[100], now);
                if (i % 2 == 0) {
                    engines.get(1).plant(bytes(all.get(i)), new byte[100], now);
                }
            }

            final List<KeyEntry> found = new ArrayList<>();
            for (int part = 0; part < 2; part++) {
                String cursor = null;
                do {
                    final ScanPage<KeyEntry> page = client.async()
                            .scan("k", ScanOptions.DEFAULT.part(part, 2).after(cursor))
                            .join();
                    found.addAll(page.entries());
                    cursor = page.cursor();
                } while (cursor != null);
            }

            assertEquals(all, keys(found.stream()));
            assertEquals(all, keys(client.scan("k")));
        });
    }

    @Test
    void shouldNeedNoGetWhenTheReplicasAgree() {
        run(3, () -> {
            putAtomicKey();

            assertEquals(List.of("k"), keys(client.atomic().scan("")));

            assertEquals(0, readCount.get());
        });
    }

    @Test
    void shouldLetAGetDecideWhenAPromiseComesWhileTheStatesAreRead() {
        run(3, () -> {
            putAtomicKey();
            engines.get(0).afterScan =
                    () -> engines.get(0).plant(AtomicNames.promiseOf(bytes("k")), null, now + (5_000L << Short.SIZE));

            assertEquals(List.of("k"), keys(client.atomic().scan("")));

            assertTrue(readCount.get() > 0, "the state may not be chosen");
        });
    }

    @Test
    void shouldLetAGetDecideWhenAPromiseMayHaveBeenPurgedBetweenThePasses() {
        run(3, () -> {
            final Version version = putAtomicKey();
            engines.get(0).afterScan = () -> SimulatedPurges.note(
                    Nodes.partsOf(cluster.node(0).storage()).store().ballots(), version.timestamp());

            assertEquals(List.of("k"), keys(client.atomic().scan("")));

            assertTrue(readCount.get() > 0, "the state may not be chosen");
        });
    }

    @Test
    void shouldLeaveAKeyOutWhenItHasExpiredButIsStillStored() {
        run(3, () -> {
            final Version version = new Version(now, 1 << Short.SIZE);
            final byte[] state = new Envelope(
                            new Entry(bytes("v"), version, 1), new Lineage(List.of(version), Version.NONE), 1)
                    .encode();
            engines.forEach(engine -> engine.plant(AtomicNames.stateOf(bytes("k")), state, now));

            assertEquals(List.of(), keys(client.atomic().scan("")));
        });
    }

    @Test
    void shouldFetchAValueWhenItIsTooLargeForAPage() {
        run(3, () -> {
            final String large = "v".repeat(100_000);
            client.put("k", large);

            assertEquals(List.of(large), client.scan("").map(KeyEntry::text).toList());
        });
    }

    @Test
    void shouldShowALargeValueWhenTheQuorumsOfAGetDoNotOverlap() {
        run(3, () -> {
            engines.get(0).plant(bytes("k"), new byte[100_000], now);
            cluster.node(0).faults().replies(FaultPlan.NONE.withDelay(Delay.fixed(Duration.ofMillis(50))));
            try (QuorateClient weak = cluster.clientBuilder()
                    .consistency(Consistency.EVENTUAL)
                    .readQuorum(1)
                    .writeQuorum(1)
                    .connect()) {
                assertEquals(List.of("k"), keys(weak.scan("")));
            }
        });
    }

    @Test
    void shouldShowNoOtherKeyWhenAPrefixReachesIntoTheSuffixOfARecord() {
        run(3, () -> {
            putAtomicKey();

            assertEquals(List.of(), keys(client.atomic().scan(new byte[] {'k', (byte) 0xFF}, ScanOptions.DEFAULT)));
        });
    }

    @Test
    void shouldEndAPageAtTheSameCoarsePlaceWhenItsStartMovesPastForeignKeys() {
        run(3, () -> {
            for (int i = 0; i < 3 * PageTerms.MAX_VISITS; i++) {
                final byte[] secret = bytes("session/" + i);
                engines.forEach(engine -> engine.plant(secret, secret, now));
            }

            // These starts lie in the first 128th of the ring, with about a hundred keys between them.
            final Set<String> cursors = LongStream.range(0, 128)
                    .mapToObj(step -> new TokenSpan(step << 50, -1).cursor())
                    .map(start -> client.async()
                            .scan("own/", ScanOptions.DEFAULT.after(start))
                            .join()
                            .cursor())
                    .map(cursor -> new TokenSpan(ScanCursor.parse(cursor).token(), -1).cursor())
                    .collect(Collectors.toSet());

            assertEquals(1, cursors.size(), cursors::toString);
            // A part that ends just behind that place, before the next key, must not tell that no key lies between.
            final long end = TokenSpan.tokenOf(cursors.iterator().next());
            final ScanQuery query = new ScanQuery(bytes("own/"), PageTerms.PLAIN, Crowd.SECOND_NS);
            assertEquals(
                    cursors.iterator().next(),
                    Walk.start(ClientAccess.callsOf(client), query, new TokenSpan(0, end + 1))
                            .next()
                            .join()
                            .cursor());
            assertTrue(String.valueOf(cursors.iterator().next()).endsWith("00000000000000"), cursors::toString);
        });
    }

    @Test
    void shouldFailWhenOnlySomeKeysLackTheirQuorum() {
        run(5, () -> {
            final ScanOptions brief = ScanOptions.DEFAULT.with(CallOptions.DEFAULT.withTimeout(Duration.ofMillis(50)));
            cluster.node(0).crash();
            for (int other = 1; other < 5; other++) {
                cluster.node(other).pause();
                assertThrows(QuorumNotMetException.class, () -> keys(client.scan("", brief)));
                cluster.node(other).resume();
            }
        });
    }

    @Test
    void shouldListNeitherALeaseNorItsQueueWhenTheClientTakesOnlyText() {
        run(3, () -> {
            final QuorateClient binary = cluster.clientBuilder()
                    .policy(KeyValuePolicy.binary(256, 1 << 20))
                    .connect();
            try (binary;
                    QuorateClient strict = cluster.clientBuilder()
                            .policy(KeyValuePolicy.original())
                            .connect()) {
                binary.putBytes("zoë", new byte[100_000]);
                final Lease held = binary.atomic()
                        .acquire("job", Duration.ofMinutes(1), Duration.ZERO)
                        .orElseThrow();
                final var waiting =
                        strict.atomic().async().acquire("job", Duration.ofMinutes(1), Duration.ofMinutes(1));
                Poll.until("the queue is stored", () -> binary.atomic()
                        .get(LeaseQueue.keyOf(bytes("job")))
                        .found());

                assertEquals(List.of(), keys(strict.atomic().scan("")));
                assertEquals(List.of("zoë"), keys(strict.scan("")));

                waiting.cancel(false);
                held.close();
            }
        });
    }

    private Version putAtomicKey() {
        cluster.node(2).crash();
        final Version version = client.atomic().put("k", "v").value().version();
        readCount.set(0);
        return version;
    }

    /** Not by JUnit's callbacks, since planted bugs call the scripts themselves. */
    private void run(final int nodeCount, final Runnable script) {
        try (EmbeddedCluster started =
                EmbeddedCluster.builder().nodes(nodeCount).engines(Engine::new).start()) {
            cluster = started;
            client = started.client();
            script.run();
        }
    }

    private static List<String> keys(final Stream<KeyEntry> entries) {
        try (entries) {
            return entries.map(KeyEntry::key).sorted().toList();
        }
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private final class Engine extends ForwardingEngine implements ReplySink {
        private final NodeConfig config;
        private final StorageNode planter;

        /** Runs once, after the first pass of a page. */
        private volatile Runnable afterScan = () -> {};

        Engine(final NodeConfig config, final Env env) {
            this(config, env, new MemoryEngine(env));
        }

        private Engine(final NodeConfig config, final Env env, final MemoryEngine keys) {
            super(keys);
            this.config = config;
            this.planter = new StorageNode(config, keys, env);
            engines.add(this);
        }

        /** A null value is a tombstone. */
        void plant(final byte[] name, final byte[] value, final long timestamp) {
            Nodes.partsOf(planter)
                    .store()
                    .put(
                            new PeerEntry(
                                    name,
                                    value == null,
                                    timestamp,
                                    1 << Short.SIZE,
                                    value == null ? new byte[0] : value),
                            Reserve.NONE,
                            this);
        }

        @Override
        public void onReply(final NodeReply reply) {}

        @Override
        public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {
            throw new IllegalStateException(detail);
        }

        @Override
        public void read(final ReplicaRequest request, final NodeReply reply) {
            readCount.incrementAndGet();
            super.read(request, reply);
        }

        @Override
        public byte[] scan(
                final byte[] start,
                final byte[] end,
                final int limitCount,
                final boolean wantValues,
                final Visitor visitor) {
            final byte[] next = super.scan(start, end, limitCount, wantValues, visitor);
            if (limitCount == Integer.MAX_VALUE) {
                final Runnable once = afterScan;
                afterScan = () -> {};
                once.run();
            }
            return next;
        }
    }
}
