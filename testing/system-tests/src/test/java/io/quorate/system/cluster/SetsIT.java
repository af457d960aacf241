package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.KeyResult;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.metrics.Counter;
import io.quorate.system.NodeServers;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sets on healthy nodes, with default options. */
@Tag("slow")
final class SetsIT {

    private static final Duration TTL = Duration.ofMinutes(5);
    private static final int SETTERS = 16;
    private static final int SETS = 200;
    private static final String UNARY = "unary";

    private static NodeServers nodes;

    private final List<QuorateClient> clients = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @BeforeAll
    static void start() throws Exception {
        nodes = NodeServers.inMemory();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @AfterEach
    void closeClients() {
        threads.shutdownNow();
        clients.forEach(QuorateClient::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate://%s", "quorate+grpc://%s", UNARY})
    void shouldTakeOneRoundTripWhenTheKeyIsNewOrAnotherClientWroteIt(final String url) {
        final QuorateClient own = connect(url);
        final AtomicKeys other = connect(url).atomic();
        final List<String> keys =
                IntStream.range(0, 20).mapToObj(number -> url + number).toList();
        keys.subList(0, 5).forEach(key -> other.put(key, "old"));
        keys.subList(5, 10).forEach(key -> other.set(key, "old", TTL));

        keys.forEach(key -> own.atomic().set(key, "of " + key, TTL));

        assertEquals(keys.size(), own.metrics().value(Counter.ATOMIC_PHASES));
        final Map<String, KeyResult<AtomicValue>> found = other.getAll(keys);
        keys.forEach(
                key -> assertEquals("of " + key, found.get(key).orElseThrow().text()));
    }

    @Test
    void shouldFailNothingAndAgreeWhenSixteenClientsSetOneKey() throws Exception {
        final CyclicBarrier together = new CyclicBarrier(SETTERS);
        final List<Future<Version>> setters = new ArrayList<>();
        final AtomicKeys reader = connect("quorate://%s").atomic();
        while (setters.size() < SETTERS) {
            final AtomicKeys keys = connect("quorate://%s").atomic();
            final String name = "client " + setters.size();
            setters.add(threads.submit(() -> {
                together.await(1, TimeUnit.MINUTES);
                IntStream.range(1, SETS).forEach(number -> keys.set("hot", name + ", set " + number, TTL));
                return keys.set("hot", name, TTL);
            }));
        }

        final List<Version> last = new ArrayList<>();
        for (final Future<Version> setter : setters) {
            while (!setter.isDone()) {
                reader.get("hot");
            }
            last.add(setter.get());
        }

        for (final QuorateClient client : clients) {
            assertEquals(
                    "client " + last.indexOf(Collections.max(last)),
                    client.atomic().get("hot").text());
        }
    }

    @Test
    void shouldWriteAValueThatExpiresWhenTheCommandHasATtl() {
        final Cli.Result set = Cli.run(
                "atomic", "set", "--ttl=5m", "--timeout=30s", "code", "4711", "--target=quorate://" + nodes.target());

        assertEquals(0, set.exitCode(), set::toString);
        final AtomicValue code = connect("quorate://%s").atomic().get("code");
        assertEquals("4711", code.text());
        assertNotNull(code.expiresAt());
    }

    private QuorateClient connect(final String url) {
        final QuorateClient client = url.equals(UNARY)
                ? QuorateClient.builder()
                        .target(nodes.target())
                        .transport(GrpcTransport.create(GrpcTransportOptions.builder()
                                .wire(GrpcWire.UNARY)
                                .build()))
                        .connect()
                : QuorateClient.connect(url.formatted(nodes.target()));
        clients.add(client);
        return client;
    }
}
