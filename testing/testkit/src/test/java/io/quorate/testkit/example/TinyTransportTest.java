package io.quorate.testkit.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.ValidationException;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.contract.GatedEngine;
import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.testkit.contract.ReplicaTransportContract;
import io.quorate.time.SystemEnv;
import io.quorate.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Uses only what the author of a transport can use. */
class TinyTransportTest extends ReplicaTransportContract {

    @Override
    protected ReplicaHarness newHarness() {
        return new Harness();
    }

    @Test
    void shouldServeAClientWhenItsBuilderHasNoUrl() {
        try (Harness harness = new Harness()) {
            final List<String> seeds = Stream.generate(harness::startNode)
                    .limit(3)
                    .map(NodeDescriptor::address)
                    .toList();
            try (QuorateClient client = QuorateClient.builder()
                    .seeds(seeds)
                    .transport(harness.newTransport())
                    .requestTimeout(Duration.ofSeconds(30))
                    .connect()) {
                final String longestKey = "[ë]".repeat(64);
                final String longestValue = "ë".repeat(1 << 19);

                client.put(longestKey, longestValue);

                assertEquals(longestValue, client.get(longestKey).text());
                assertEquals(1, client.atomic().increment("Zoë", 1).value().number());
                assertThrows(ValidationException.class, () -> client.put(longestKey + "k", "v"));
                assertThrows(ValidationException.class, () -> client.put("k", longestValue + "v"));
            }
        }
    }

    @Test
    void shouldStandInThePageWhenItIsCompiled() throws IOException {
        final String source = Files.readString(Path.of("src/test/java/io/quorate/testkit/example/TinyTransport.java"));
        final String shown = source.substring(source.indexOf("public final class"));
        final String page = Files.readString(Path.of("../../docs/writing-a-transport.md"));

        // The page has shorter lines.
        assertTrue(
                page.replaceAll("\\s", "").contains(shown.replaceAll("\\s", "") + "```"),
                "the page differs from " + shown);
    }

    private static final class Harness implements ReplicaHarness {
        private final SystemEnv env = new SystemEnv("tiny-nodes");
        private final List<NodeDescriptor> members = new ArrayList<>();
        private final Map<String, TinyTransport.Server> servers = new ConcurrentHashMap<>();
        private final Map<String, GatedEngine> engines = new ConcurrentHashMap<>();

        @Override
        public Transport newTransport() {
            return new TinyTransport(servers);
        }

        @Override
        public NodeDescriptor startNode() {
            final NodeDescriptor node = NodeDescriptor.of("tiny:" + (members.size() + 1));
            members.add(node);
            servers.forEach(
                    (name, server) -> server.node().updateRing(configOf(name).ringState(env.wallMs())));
            restart(node);
            return node;
        }

        @Override
        public void restart(final NodeDescriptor node) {
            final GatedEngine engine = new GatedEngine(new MemoryEngine(env));
            engines.put(node.name(), engine);
            servers.put(
                    node.name(),
                    new TinyTransport.Server(
                            new StorageNode(configOf(node.name()), engine, env), new CompletableFuture<>()));
        }

        @Override
        public void kill(final NodeDescriptor node) {
            final TinyTransport.Server server = servers.remove(node.name());
            server.stopped().complete(null);
            server.node().close();
        }

        private NodeConfig configOf(final String name) {
            return NodeConfig.of(name, members).withEpoch(ringEpoch());
        }

        @Override
        public GatedEngine engine(final NodeDescriptor node) {
            return engines.get(node.name());
        }

        @Override
        public long ringEpoch() {
            // Members change only with a higher epoch.
            return members.size() + 1L;
        }

        @Override
        public int maxKeyBytes() {
            return NodeConfig.DEFAULT_MAX_KEY_BYTES;
        }

        @Override
        public int maxValueBytes() {
            return NodeConfig.DEFAULT_MAX_VALUE_BYTES;
        }

        @Override
        public void close() {
            servers.values().forEach(server -> server.node().close());
            env.close();
        }
    }
}
