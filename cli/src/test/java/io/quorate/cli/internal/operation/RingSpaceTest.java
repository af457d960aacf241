package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.engine.NodeStatus;
import io.quorate.metrics.LatencySnapshot;
import io.quorate.ring.NodeSpace;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.internal.Poll;
import io.quorate.version.Version;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RingSpaceTest {
    @ParameterizedTest
    @ValueSource(strings = {"quorate://%s", "quorate+grpc://%s"})
    void shouldShowTheSpaceAndSucceedWhenTheClusterIsFull(final String url) throws IOException {
        try (TestNodes nodes = TestNodes.faulty(3, engine -> new ForwardingEngine(engine) {
            @Override
            public long usedBytes() {
                return 4 << 20;
            }

            @Override
            public long allowedBytes() {
                return 4 << 20;
            }
        })) {
            nodes.plant(0, "key", "value", new Version(1, 1));

            final Cli.Result ring = Cli.run(
                    "ring", "--dial-timeout=60s", "--wait-healthy=60s", "--target=" + url.formatted(nodes.target()));

            assertEquals(0, ring.exitCode(), ring.toString());
            assertTrue(
                    ring.out()
                            .matches(
                                    "epoch    1\nmembers  3\n(  \\S+  up\n){3}(space .*\n){3}(clock .*\n){3}(release .*\n){3}(commit .*\n){3}(repair .*\n){3}stop     no: .* is full\n"),
                    ring.out());
            assertTrue(
                    ring.out()
                            .contains(
                                    nodes.address(0)
                                            + "  4.0 MiB of 4.0 MiB (100%)  1 live and 0 dead records  full: see docs/capacity.md\n"),
                    ring.out());
        }
    }

    @Test
    void shouldShowTheObstacleButNoNumbersWhenFiguresAreUnknown() {
        final NodeSpace space =
                new NodeSpace(1024, NodeSpace.UNKNOWN, NodeSpace.UNKNOWN, NodeSpace.UNKNOWN, "b:1 does not answer");
        final StringWriter out = new StringWriter();

        SpaceLines.print(
                new PrintWriter(out),
                new MemberView(List.of(status("a:1", space), status("b:1", null)), Map.of(), Map.of(), false));

        assertEquals(
                List.of(
                        "space    a:1  1.0 KiB of an unknown limit  records not counted",
                        "space    b:1  unknown",
                        "purge    a:1  blocked: b:1 does not answer"),
                out.toString().lines().toList());
    }

    @Test
    void shouldWarnFromSeventyPercentWhenRateLimitersUseTheNodes() throws IOException {
        try (TestNodes nodes = TestNodes.faulty(3, engine -> new ForwardingEngine(engine) {
            @Override
            public long usedBytes() {
                return 70 << 20;
            }

            @Override
            public long allowedBytes() {
                return 100 << 20;
            }
        })) {
            final String url = "quorate://" + nodes.target() + "?timeout=60s&dial-timeout=60s";
            try (QuorateClient client =
                    QuorateClient.connect(url + "&ring-refresh-interval=100ms&ring-refresh-gap=50ms")) {
                assertNull(client.ringHealth().warning());
                assertTrue(client.atomic()
                        .rateLimiter("logins", 5, Duration.ofHours(1))
                        .tryAcquire("ada")
                        .allowed());
                Poll.until("it warns", () -> String.valueOf(client.ringHealth().warning())
                        .contains("rate limits from 75%"));
            }

            final Cli.Result ring = Cli.run("ring", "--target=" + url);

            assertTrue(ring.exitCode() == 0 && ring.out().contains("\nlimits   "), ring::toString);
        }
    }

    private static NodeStatus status(final String name, final @Nullable NodeSpace space) {
        return new NodeStatus(
                name, name, true, false, false, 0, 0, null, null, LatencySnapshot.empty(), space, OptionalLong.empty());
    }
}
