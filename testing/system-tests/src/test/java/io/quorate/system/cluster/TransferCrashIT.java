package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Codec;
import io.quorate.MapEntry;
import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import io.quorate.cli.Program;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.scan.internal.FoundKey;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import io.quorate.transactions.internal.Cell;
import io.quorate.transactions.internal.CellFormat;
import io.quorate.transactions.internal.Key;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Transfers from eight processes, while these and the servers are killed. {@code testing/long-suite transfers} runs it for many kills. */
@Tag("slow")
@Tag("full")
@Timeout(value = 120, unit = TimeUnit.MINUTES)
final class TransferCrashIT {
    private static final int KILLS = Integer.getInteger("quorate.crash.kills", 6);
    private static final long SEED = Long.getLong("quorate.crash.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final Logger OWN_LOG = Logger.getLogger("io.quorate");
    private static final int TELLERS = 8;

    /** Nine optimising compilers would leave a small machine no time for the transfers. */
    private static final String QUICK_START = Jvm.SHORT_LIVED + " -XX:+UseSerialGC";

    private static final String PATIENT = "?dial-timeout=60s";

    private final SeededRandom random = new SeededRandom(SEED);
    private final List<Program> tellers = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private int startCount;

    @TempDir
    private Path temp;

    @BeforeEach
    void start() {
        System.out.println("seed " + SEED);
        OWN_LOG.setLevel(Level.OFF);
    }

    @AfterEach
    void close() {
        tellers.forEach(Program::close);
        OWN_LOG.setLevel(null);
    }

    @Test
    void shouldKeepTheSumAndFailNothingWhenClientsAndDurableNodesAreKilled() throws Throwable {
        try (Crashes nodes = new Crashes(temp, null, "always", random.split("crashes"), 0)) {
            check("quorate://" + nodes.target() + PATIENT, nodes::crash);
        }
    }

    @Test
    void shouldKeepTheSumAndFailNothingWhenClientsAndRedisServersAreKilled() throws Throwable {
        final String[] durable = {"--appendonly", "yes", "--appendfsync", "always"};
        try (TestRedis a = TestRedis.start(durable);
                TestRedis b = TestRedis.start(durable);
                TestRedis c = TestRedis.start(durable);
                Env env = new SystemEnv("transfers")) {
            final List<TestRedis> servers = List.of(a, b, c);
            final List<NodeDescriptor> members = servers.stream()
                    .map(server -> NodeDescriptor.of(server.address()))
                    .toList();
            new RedisRing(members, RingConfig.DEFAULT, false, 1, env)
                    .write(members, RedisDurability.CHECKED, RedisTransportOptions.DEFAULT, env);

            check("quorate+redis://" + a.address() + "," + b.address() + "," + c.address() + PATIENT, () -> {
                final TestRedis server = servers.get(random.below(servers.size()));
                server.kill();
                server.restart();
            });
        }
    }

    private void check(final String url, final Executable killAServer) throws Throwable {
        try (QuorateClient client = QuorateClient.connect(url)) {
            final Transactions store = Transactions.on(client);
            final TransactionalMap<Long> accounts = store.map("accounts", Codec.LONG);
            store.execute(
                    tx -> Teller.ACCOUNTS.forEach(name -> tx.put(accounts, name, Teller.SUM / Teller.ACCOUNTS.size())));
            while (tellers.size() < TELLERS) {
                startTeller(url);
            }
            for (int kill = 0; kill < KILLS; kill++) {
                awaitProgress();
                if (kill % 2 == 0) {
                    kill(tellers.remove(random.below(TELLERS)));
                    startTeller(url);
                } else {
                    killAServer.execute();
                }
                assertEquals(Teller.SUM, Teller.sumOf(store), "seed " + SEED);
            }
            while (!tellers.isEmpty()) {
                kill(tellers.remove(0));
            }

            System.out.println(KILLS + " kills: " + counts);
            assertEquals(Set.of("moved", "read"), counts.keySet(), "seed " + SEED);
            assertEquals(Teller.SUM, scan(accounts));
            // A teller that is killed may not have told of its last commit.
            final long untold = scan(store.map("counts", Codec.LONG)) - counts.get("moved");
            assertTrue(untold >= 0 && untold <= startCount, untold + " commits were not told, seed " + SEED);
            assertSettled(client);
        }
    }

    private void startTeller(final String url) throws IOException {
        final Path folder = Files.createDirectory(temp.resolve("teller-" + ++startCount));
        tellers.add(Program.startClass(
                folder,
                Map.of("JDK_JAVA_OPTIONS", QUICK_START),
                "-Xmx128m",
                Teller.class,
                url,
                Long.toString(SEED + startCount)));
    }

    /** Each teller has committed again. */
    private void awaitProgress() throws IOException {
        for (final Program teller : tellers) {
            final int before = teller.out().length();
            assertTrue(
                    Poll.withinSeconds(
                            120,
                            () -> !Program.isAlive(teller.pid()) || teller.out().indexOf("moved", before) >= 0),
                    "a teller does not get on, seed " + SEED);
        }
    }

    private void kill(final Program teller) throws IOException, InterruptedException {
        try (teller) {
            assertTrue(Program.isAlive(teller.pid()), "seed " + SEED + ": " + teller.err());
            teller.kill();
            teller.out().lines().forEach(line -> counts.merge(line, 1L, Long::sum));
        }
    }

    private static long scan(final TransactionalMap<Long> map) {
        try (Stream<MapEntry<Long>> entries = map.entries()) {
            return entries.mapToLong(MapEntry::value).sum();
        }
    }

    private static void assertSettled(final QuorateClient client) throws Exception {
        final ScanQuery all =
                new ScanQuery(new byte[0], PageTerms.ATOMIC | PageTerms.VALUES, TimeUnit.SECONDS.toNanos(10));
        try (Walk walk = Walk.start(ClientAccess.callsOf(client), all, TokenSpan.ALL)) {
            Walk.Step step;
            do {
                step = walk.next().get(60, TimeUnit.SECONDS);
                for (final FoundKey found : step.keys()) {
                    final Key key = new Key(found.key());
                    final Cell cell = CellFormat.decode(key, found.value());
                    assertTrue(cell.claim() == null && cell.commits().isEmpty(), key + " is not settled, seed " + SEED);
                }
            } while (!step.isLast());
        }
    }
}
