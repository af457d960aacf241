package io.quorate.cli.internal.top;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeRequest;
import io.quorate.serving.internal.traffic.ClientConnection;
import io.quorate.serving.internal.traffic.LoopTraffic;
import io.quorate.serving.internal.traffic.SeenRequest;
import io.quorate.serving.internal.traffic.TrafficSample;
import io.quorate.serving.internal.traffic.TrafficSampler;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.internal.Introduction;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The estimates, at rates where nodes keep only a small share of the calls. */
class TallyTest {
    private static final int ROUNDS = 10;
    private static final int CALLS_PER_ROUND = 150_000;
    private static final int LARGE_BYTES = 500_000;

    /** Lets the test be the event loop, and decide when a sample ends. */
    private static final class Loop extends ScheduledThreadPoolExecutor {
        private final List<Runnable> timed = new ArrayList<>();

        Loop() {
            super(0);
        }

        @Override
        public void execute(final Runnable task) {
            task.run();
        }

        @Override
        public @Nullable ScheduledFuture<?> schedule(final Runnable task, final long delay, final TimeUnit unit) {
            timed.add(task);
            return null;
        }

        void endSamples() {
            timed.forEach(Runnable::run);
            timed.clear();
        }
    }

    /** A node with two event loops, and a client on each. */
    private static final class Replica {
        final Loop loop = new Loop();
        final List<LoopTraffic> loops = List.of(new LoopTraffic(loop), new LoopTraffic(loop));
        final TrafficSampler sampler = new TrafficSampler(loops);
        final List<ClientConnection> clients =
                loops.stream().map(traffic -> traffic.connect(null)).toList();

        Replica() {
            clients.get(0).introduce(new Introduction("busy", 1), 10);
            clients.get(1).introduce(new Introduction("calm", 2), 10);
        }

        CompletableFuture<TrafficSample> begin() {
            return Objects.requireNonNull(sampler.sample(1, null, Runnable::run));
        }

        void get(final int client, final NodeRequest request, final int valueBytes) {
            final ReplyFields reply = new ReplyFields();
            reply.wrapValue(VALUES, 0, valueBytes);
            clients.get(client).offer(new SeenRequest().copyOf(request), reply);
        }
    }

    private static final ByteBuffer VALUES = ByteBuffer.allocate(LARGE_BYTES);

    private final long seed = Long.getLong("quorate.seed", System.nanoTime());
    private final SplittableRandom random = new SplittableRandom(seed);
    private final List<Replica> replicas = List.of(new Replica(), new Replica(), new Replica());
    private long requestId = random.nextLong();

    private NodeRequest get(final String key) {
        return new NodeRequest()
                .begin(ReplicaRequest.READ)
                .origin(++requestId, 0)
                .key(key.getBytes(StandardCharsets.UTF_8));
    }

    private Round round(final IntConsumer call) {
        final List<CompletableFuture<TrafficSample>> samples =
                replicas.stream().map(Replica::begin).toList();
        IntStream.range(0, CALLS_PER_ROUND).forEach(call);
        replicas.forEach(replica -> replica.loop.endSamples());
        return new Round(
                Map.of(
                        "a",
                        samples.get(0).join(),
                        "b",
                        samples.get(1).join(),
                        "c",
                        samples.get(2).join()),
                Map.of());
    }

    @Test
    void shouldCountEachCallOnceWhenItAsksOneTwoOrThreeReplicas() {
        System.out.println("seed " + seed);
        final Tally tally = new Tally();
        for (int i = 0; i < ROUNDS; i++) {
            tally.add(round(number -> {
                final boolean isLarge = number % 10_000 == 0;
                final NodeRequest request = get(isLarge ? "video:1" : Zipf.keyOf(Zipf.drawRank(random)));
                final int first = random.nextInt(3);
                for (int asked = random.nextInt(3); asked >= 0; asked--) {
                    replicas.get((first + asked) % 3).get(number % 4 == 3 ? 1 : 0, request, isLarge ? LARGE_BYTES : 10);
                }
            }));
        }

        final double all = ROUNDS * CALLS_PER_ROUND;
        assertEquals(all, tally.calls(), all / 20);
        assertEquals(0.75 * all, tally.clients().get(0).calls, all / 20);
        final List<Usage> hottest = tally.keys(3).byCalls();
        for (int rank = 1; rank <= hottest.size(); rank++) {
            assertEquals(Zipf.keyOf(rank), hottest.get(rank - 1).subject.text());
            assertEquals(all * Zipf.shareOf(rank), hottest.get(rank - 1).calls, all * Zipf.shareOf(rank) / 5);
        }
        final Usage largest = tally.keys(1).byBytes().get(0);
        assertEquals("video:1", largest.subject.text());
        assertEquals(all / 10_000 * LARGE_BYTES, largest.bytes, largest.bytes / 5);
        assertEquals(
                List.of("user/", "user/1/", "video:"),
                Stream.concat(tally.prefixes(2).byCalls().stream(), tally.prefixes(1).byBytes().stream())
                        .map(usage -> usage.subject.text())
                        .distinct()
                        .toList());
    }

    @Test
    void shouldStayBoundedAndNameNoKeyWhenEachLongKeyIsUsedOnce() {
        final Round round = round(number -> replicas.get(0).get(0, get(number + "x".repeat(1_000)), 0));
        final Tally tally = new Tally();
        tally.add(round);

        final List<TrafficSample.Call> kept = round.samples().get("a").calls();
        assertTrue(kept.size() <= TrafficSampler.MAX_CALLS);
        assertTrue(kept.stream().mapToInt(call -> call.key().length).sum() <= 1 << 20);
        assertEquals(CALLS_PER_ROUND, tally.calls(), CALLS_PER_ROUND / 5.0);
        assertTrue(TopText.of(tally, 5).contains("no key stands out"));
    }

    @Test
    void shouldShowFewerRowsWhenTheTerminalIsLow() {
        final Tally tally = new Tally();
        tally.add(round(number -> replicas.get(0).get(number % 2, get("user/" + number % 20 + "/cart"), 0)));

        final List<String> screen =
                Screen.draw(rows -> TopText.of(tally, rows), 10, 24).lines().toList();

        assertTrue(screen.size() <= 24 && screen.size() > 18, screen::toString);
        assertTrue(screen.get(0).contains("3 of 3 nodes") && screen.toString().contains("calm"), screen::toString);
    }

    @Test
    void shouldKeepEveryCallAgainWhenAHighLoadHasEnded() {
        round(number -> replicas.get(0).get(0, get("busy"), 0));
        final IntConsumer calm = number -> {
            if (number < 100) {
                replicas.get(0).get(0, get("calm"), 0);
            }
        };
        round(calm);

        assertEquals(100, round(calm).samples().get("a").calls().size());
    }

    @Test
    void shouldLeaveASampleOutWhenItIsOfALaterTime() {
        final Round round = round(number -> {}).withoutLate(Map.of("a", 1_010L, "b", 1_700L, "c", 1_090L));

        assertEquals(Set.of("a", "c"), round.samples().keySet());
        assertEquals(Map.of("b", "its sample came 610 ms after the others, and is left out"), round.problems());
    }

    @Test
    void shouldRefuseAFurtherSampleWhenTooManyAreUnderWay() {
        final Replica replica = replicas.get(0);
        Stream.generate(replica::begin)
                .limit(TrafficSampler.MAX_SAMPLES)
                .forEach(sample -> assertFalse(sample.isDone()));

        assertNull(replica.sampler.sample(1, null, Runnable::run));
        replica.loop.endSamples();
        assertFalse(replica.clients.get(0).isSampled());
        assertNotNull(replica.sampler.sample(1, null, Runnable::run));
    }
}
