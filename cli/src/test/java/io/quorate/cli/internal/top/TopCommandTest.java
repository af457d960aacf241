package io.quorate.cli.internal.top;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.AsyncAtomicKeys;
import io.quorate.AsyncQuorateClient;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.quorum.ReadFanOut;
import io.quorate.testkit.internal.Ports;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.validation.KeyValuePolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command against real nodes, whose clients call at known rates. */
@Tag("slow")
class TopCommandTest {
    private static final int TICKS_PER_SECOND = 100;

    private final long seed = Long.getLong("quorate.seed", System.nanoTime());
    private final List<QuorateClient> clients = new ArrayList<>();
    private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    private TestNodes nodes;

    @BeforeEach
    void start() throws IOException {
        System.out.println("seed " + seed);
        nodes = TestNodes.start(3);
    }

    @AfterEach
    void stop() throws InterruptedException {
        load.shutdownNow();
        assertTrue(load.awaitTermination(30, TimeUnit.SECONDS));
        clients.forEach(QuorateClient::close);
        nodes.close();
    }

    private QuorateClient client(
            final String scheme, final String name, final UnaryOperator<QuorateClientBuilder> options) {
        final QuorateClient client = options.apply(
                        QuorateClient.builder(scheme + "://" + nodes.target() + "?timeout=20s")
                                .name(name))
                .connect();
        clients.add(client);
        return client;
    }

    /** Returns when it has kept its pace for two seconds, and so no longer catches up. */
    private void pace(final Supplier<List<CompletableFuture<?>>> tick) throws InterruptedException {
        final CountDownLatch settled = new CountDownLatch(2 * TICKS_PER_SECOND);
        final var unused = load.scheduleAtFixedRate(
                () -> {
                    final var unusedEnd = CompletableFuture.allOf(tick.get().toArray(CompletableFuture[]::new))
                            .thenRun(settled::countDown);
                },
                0,
                1_000 / TICKS_PER_SECOND,
                TimeUnit.MILLISECONDS);
        assertTrue(settled.await(60, TimeUnit.SECONDS));
    }

    private Cli.Result top(final String... options) {
        return Cli.run(Stream.concat(Stream.of("top", "--target", "quorate://" + nodes.address(0)), Stream.of(options))
                .toArray(String[]::new));
    }

    private JsonObject json(final String... options) {
        return JsonParser.parseString(top(options).expect(0, "seconds").out()).getAsJsonObject();
    }

    private static JsonObject at(final JsonObject top, final String list, final int index) {
        return top.getAsJsonArray(list).get(index).getAsJsonObject();
    }

    private static void assertWithinAFifth(final double truth, final JsonObject row, final String rate) {
        assertEquals(truth, row.get(rate + "PerSecond").getAsDouble(), truth / 5, row::toString);
    }

    @Test
    @Tag("full")
    void shouldShowItsOwnNameWhenAKeyIsTransactional() throws InterruptedException {
        final Transactions store = Transactions.on(client("quorate", "bank", options -> options));
        final TransactionalMap<Long> coins = store.map("coins", Codec.LONG);
        pace(() -> {
            store.execute(tx -> tx.put(coins, "ada", 1L));
            return List.of();
        });

        final JsonObject hottest = at(json("--duration", "1s", "--json"), "keysByCalls", 0);

        assertEquals("coins/ada", hottest.get("key").getAsString());
        assertTrue(hottest.get("transactional").getAsBoolean());
        top("--duration", "1s").expect(0, "coins/ada  \\(transactional\\)");
        top("--duration", "1s", "--key", "coins/ada", "--transactional").expect(0, "bank");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate", "quorate+grpc"})
    @Tag("full")
    void shouldNameTheHottestKeysAndTheBusiestClientWhenEightClientsDrawFromAMillionKeys(final String scheme)
            throws InterruptedException {
        final SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < 8; i++) {
            final ReadFanOut fanOut = i % 2 == 0 ? ReadFanOut.ALL : ReadFanOut.QUORUM;
            client(scheme, "app-" + i, options -> options.readFanOut(fanOut));
        }
        // The last client makes 30 calls of each 100, and a tenth of all calls are puts.
        pace(() -> IntStream.range(0, 100)
                .<CompletableFuture<?>>mapToObj(i -> {
                    final AsyncQuorateClient client =
                            clients.get(Math.min(i / 10, 7)).async();
                    final String key = Zipf.keyOf(Zipf.drawRank(random));
                    return i % 10 == 0 ? client.put(key, "v") : client.get(key);
                })
                .toList());

        final JsonObject top = json("--duration", "10s", "--json", "--limit", "5");

        final double rate = 100 * TICKS_PER_SECOND;
        assertWithinAFifth(rate, top, "calls");
        for (int rank = 1; rank <= 5; rank++) {
            assertEquals(
                    Zipf.keyOf(rank),
                    at(top, "keysByCalls", rank - 1).get("key").getAsString(),
                    top::toString);
            assertWithinAFifth(rate * Zipf.shareOf(rank), at(top, "keysByCalls", rank - 1), "calls");
        }
        assertEquals(8, top.getAsJsonArray("clients").size(), top::toString);
        final JsonObject busiest = at(top, "clients", 0);
        assertEquals("app-7", busiest.get("name").getAsString());
        assertEquals(ReleaseNumber.CURRENT, busiest.get("release").getAsInt());
        assertWithinAFifth(0.3 * rate, busiest, "calls");
        assertWithinAFifth(0.03 * rate, busiest, "writes");
    }

    @Test
    @Tag("full")
    void shouldShowTextWhenNamesAndKeysHaveEscapes() throws InterruptedException {
        final String key = "a\u001b[2J\u202e\n/ü";
        client("quorate", "x\u001b]0;y\u0007", options -> options);
        client("quorate+grpc", "ü\u009b\r", options -> options);
        pace(() -> clients.stream()
                .<CompletableFuture<?>>map(client -> client.async().get(key))
                .toList());

        final String all = top("--duration", "1s").expect(0, "KEY").out();
        final String ofKey =
                top("--duration", "1s", "--key", key).expect(0, "of key").out();

        for (final String out : List.of(all, ofKey)) {
            assertTrue(
                    out.contains("a\\x1b[2J\\xe2\\x80\\xae\\x0a/ü")
                            && out.contains("x\\x1b]0;y\\x07")
                            && out.contains("ü\\xc2\\x9b\\x0d"),
                    out);
        }
        assertFalse(Pattern.compile("[\\p{C}&&[^\\n]]")
                .matcher(all + ofKey + top("--duration", "1s", "--json").out())
                .find());
    }

    @Test
    @Tag("full")
    void shouldShowOnlyItsUsersWhenAKeyIsGiven() throws InterruptedException {
        final GrpcTransport unary = GrpcTransport.create(
                GrpcTransportOptions.builder().wire(GrpcWire.UNARY).build());
        final QuorateClient writer = client("quorate+grpc", "writer", options -> options.transport(unary));
        final QuorateClient other = client("quorate", "other", options -> options);
        pace(() -> List.of(
                writer.async().put("wanted", "v".repeat(994)), other.async().get("wantee")));

        final JsonObject top = json("--duration", "3s", "--json", "--key", "wanted");

        assertEquals(1, top.getAsJsonArray("clients").size(), top::toString);
        assertEquals("writer", at(top, "clients", 0).get("name").getAsString());
        assertWithinAFifth(TICKS_PER_SECOND, at(top, "clients", 0), "writes");
        assertWithinAFifth(1_000 * TICKS_PER_SECOND, at(top, "clients", 0), "bytes");
    }

    @Test
    void shouldCountRivalsAndRefusalsWhenClientsCompeteOrAreTurnedAway() throws InterruptedException {
        final List<AsyncAtomicKeys> rivals = Stream.generate(() ->
                        client("quorate", "rival", options -> options).atomic().async())
                .limit(3)
                .toList();
        final QuorateClient refused =
                client("quorate", "refused", options -> options.policy(KeyValuePolicy.binary(1_000, 10)));
        pace(() -> List.of(
                rivals.get(0).increment("hot", 1),
                rivals.get(1).increment("hot", 1),
                rivals.get(2).increment("hot", 1),
                rivals.get(0).increment("own", 1),
                refused.async().get("k".repeat(300)).exceptionally(error -> null)));

        final JsonObject top = json("--duration", "2s", "--json");

        assertEquals(1, top.getAsJsonArray("keysByRivals").size(), top::toString);
        assertEquals("hot", at(top, "keysByRivals", 0).get("key").getAsString());
        assertEquals(3, at(top, "keysByRivals", 0).get("rivals").getAsInt());
        assertEquals(4, top.getAsJsonArray("clients").size(), top::toString);
        assertWithinAFifth(
                3 * TICKS_PER_SECOND,
                top.getAsJsonArray("clients").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .filter(client -> client.get("name").getAsString().equals("refused"))
                        .findAny()
                        .orElseThrow(),
                "refusals");
    }

    @Test
    @Tag("full")
    void shouldNameTheNodeAndCountTheOthersWhenOneIsDown() throws InterruptedException {
        final QuorateClient client = client("quorate", "app", options -> options);
        nodes.stop(2);
        pace(() -> List.of(client.async().get("k")));

        top("--duration", "100ms").expect(0, "2 of 3 nodes.*missing  " + nodes.address(2));
        final JsonObject top = json("--duration", "3s", "--json");

        assertEquals(Set.of(nodes.address(2)), top.getAsJsonObject("problems").keySet());
        assertWithinAFifth(TICKS_PER_SECOND, top, "calls");
    }

    @Test
    void shouldSayWhatToDoWhenItCannotWatch() {
        Cli.run("top", "--target", "127.0.0.1:" + Ports.take(1).get(0))
                .expect(3, "If these are Redis replicas, .*redis-cli client list");
        assertTrue(assertThrows(CommandFailure.class, () -> Cli.run("top", "--target", "quorate+redis://127.0.0.1:1"))
                .getMessage()
                .contains("redis-cli --hotkeys"));
        top("--duration", "2h").expect(2, "at most 1h");
        top("--key", "").expect(2, "the key is empty");
        top("--key-hex", "7").expect(2, "two hexadecimal digits");
        top("--limit", "0").expect(2, "1 or more");
    }
}
