package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.quorate.AsyncQuorateClient;
import io.quorate.CallOptions;
import io.quorate.KeyResult;
import io.quorate.call.internal.ClientAccess;
import io.quorate.error.BatchFailedException;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.MetricsView;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.WriteOrder;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.FakeReplica;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A batch must mean the same as a call for each of its keys. Both get the same random replies and failures in the same
 * order, and must have the same results, requests, counters and events.
 */
@ExtendWith(QuietLogs.class)
final class BatchAsSinglesTest {

    private static final long FIRST = Long.getLong("quorate.seed", 0);
    private static final int SEEDS = 400;
    private static final List<String> KEYS = List.of("a", "b", "c", "d");

    /** Before any retry is due, whatever its jitter. */
    private static final CallOptions OPTIONS = CallOptions.DEFAULT.withTimeout(Duration.ofNanos(2));

    private static final List<Counter> COUNTERS = List.of(
            Counter.GETS,
            Counter.PUTS,
            Counter.DELETES,
            Counter.REPLIES,
            Counter.LATE_REPLIES,
            Counter.FOREIGN_REPLIES,
            Counter.REPAIRS_QUEUED,
            Counter.WRITE_BACKS,
            Counter.SUPERSEDED_WRITES,
            Counter.FAILED_DEADLINE,
            Counter.FAILED_REPLICAS,
            Counter.HANDLER_FAULTS);

    private static final int[][] FAILURES = {
        {ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DISCONNECTED},
        {ReplicaListener.NOT_SENT, ReplicaListener.CODE_DISCONNECTED},
        {ReplicaListener.REFUSED, ReplicaListener.CODE_INVALID},
        {ReplicaListener.OVERLOADED, ReplicaListener.CODE_NO_VOTE},
        {ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_EPOCH}
    };

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldActLikeSingleCallsWhenRepliesAreTheSame() {
        System.out.println("BatchAsSinglesTest: -Dquorate.seed=" + FIRST);
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            compare(seed);
        }
    }

    void compare(final long seed) {
        assertIterableEquals(
                new Run(seed).story(BatchAsSinglesTest::singles),
                new Run(seed).story(BatchAsSinglesTest::batch),
                "seed " + seed);
    }

    private static List<CompletableFuture<?>> singles(final AsyncQuorateClient client, final OperationKind kind) {
        return KEYS.stream()
                .<CompletableFuture<?>>map(key -> switch (kind) {
                    case GET -> client.get(key, OPTIONS);
                    case PUT -> client.put(key, "new " + key, OPTIONS);
                    default -> client.delete(key, OPTIONS);
                })
                .toList();
    }

    private static List<CompletableFuture<?>> batch(final AsyncQuorateClient client, final OperationKind kind) {
        final Map<String, String> entries = new LinkedHashMap<>();
        KEYS.forEach(key -> entries.put(key, "new " + key));
        final CompletableFuture<? extends Map<String, ? extends KeyResult<?>>> all =
                switch (kind) {
                    case GET -> client.getAll(KEYS, OPTIONS);
                    case PUT -> client.putAll(entries, OPTIONS);
                    default -> client.deleteAll(KEYS, OPTIONS);
                };
        return KEYS.stream()
                .<CompletableFuture<?>>map(
                        key -> all.handle((results, error) -> (error instanceof BatchFailedException failed
                                        ? KeyResult.mapOf(failed, Object.class)
                                        : all.join())
                                .get(key)
                                .orElseThrow()))
                .toList();
    }

    /** The choices of one seed. */
    private static final class Run {

        private final Random random;
        private final int count;
        private final double oddShare;
        private final double failureShare;
        private final ScriptedClient scripted;

        Run(final long seed) {
            random = new Random(new SplittableRandom(seed).nextLong());
            count = random.nextInt(4) == 0 ? 5 : 3;
            oddShare = random.nextDouble() / 5;
            failureShare = Math.pow(random.nextDouble(), 3);
            final int readQuorum = 1 + random.nextInt(count);
            scripted = new ScriptedClient(count, replica -> replica + 1, builder -> builder.readQuorum(readQuorum)
                    .writeQuorum(count + 1 - readQuorum)
                    .consistency(random.nextInt(4) == 0 ? Consistency.EVENTUAL : Consistency.QUORUM)
                    // A key whose first phase fails in a batch begins anew, so only the stores are alike.
                    .writeOrder(WriteOrder.CLOCK)
                    .largeValueBytes(random.nextInt(3) == 0 ? 1 : 512)
                    .failuresUntilSick(1));
        }

        List<String> story(final BiFunction<AsyncQuorateClient, OperationKind, List<CompletableFuture<?>>> call) {
            try (scripted) {
                // So that the client knows the sizes of the values.
                singles(scripted.client.async(), OperationKind.PUT);
                scripted.endAllSends();
                ClientAccess.callsOf(scripted.client)
                        .engine()
                        .budgets()
                        .writes()
                        .noteReplies(1, 0);
                final OperationKind kind = List.of(
                                OperationKind.GET, OperationKind.GET, OperationKind.PUT, OperationKind.DELETE)
                        .get(random.nextInt(4));
                final List<CompletableFuture<?>> results = call.apply(scripted.client.async(), kind);
                endFirstSends();
                scripted.env.advanceNs(2);
                final List<String> story = new ArrayList<>();
                results.forEach(result -> story.add(result.handle(Run::describe).getNow("open")));
                scripted.endAllSends();
                scripted.endAllSends();
                KEYS.forEach(key -> story.add(requestsOf(key)));
                final MetricsView metrics = scripted.client.metrics();
                COUNTERS.forEach(counter -> story.add(counter + " " + metrics.value(counter)));
                story.add(metrics.gauges().inFlight() + " " + metrics.gauges().inFlightBytes() + " "
                        + metrics.gauges().lingering());
                story.addAll(scripted.events.stream().sorted().toList());
                return story;
            }
        }

        /** Without repairs, whose rate limit lets only the first one leave. */
        private String requestsOf(final String key) {
            return IntStream.range(0, count)
                    .mapToObj(replica -> scripted.sends(replica, key))
                    .flatMap(List::stream)
                    .map(FakeReplica.Sent::request)
                    .filter(request -> request.kind() != ReplicaRequest.REPAIR)
                    .map(request -> request.kind() + "/" + request.flags() + " " + request.version() + " "
                            + Arrays.hashCode(request.value()))
                    .toList()
                    .toString();
        }

        private static String describe(final Object result, final Throwable fault) {
            if (fault == null) {
                return result + " " + result.hashCode();
            }
            final QuorateException error =
                    (QuorateException) (fault instanceof CompletionException ? fault.getCause() : fault);
            return error + " " + error.outcome() + " " + error.version() + " " + error.retryable();
        }

        private void endFirstSends() {
            final List<Runnable> ends = new ArrayList<>();
            for (final String key : KEYS) {
                final int usual = random.nextInt(6);
                for (int i = 0; i < count; i++) {
                    final int replica = i;
                    final FakeReplica.Sent sent = scripted.sends(replica, key).get(1);
                    ends.add(() -> end(replica, sent, usual));
                }
            }
            Collections.shuffle(ends, random);
            ends.stream().filter(end -> !isOdd()).forEach(Runnable::run);
        }

        private boolean isOdd() {
            return random.nextDouble() < oddShare;
        }

        private void end(final int replica, final FakeReplica.Sent sent, final int usual) {
            if (random.nextDouble() < failureShare) {
                final int[] failure = FAILURES[random.nextInt(FAILURES.length)];
                scripted.replicas.get(replica).fail(sent, failure[0], failure[1], "failure " + failure[0]);
            } else {
                final long store = random.nextDouble() < oddShare * oddShare ? 99 : replica + 1;
                scripted.replicas
                        .get(replica)
                        .reply(
                                sent,
                                replyTo(sent.request(), isOdd() ? random.nextInt(6) : usual)
                                        .withIncarnation(0, store));
            }
        }

        /** States 2 and 3 differ only in their writer, and 2 and 4 only in their timestamp. */
        private TestReply replyTo(final TestRequest request, final int state) {
            final int held =
                    state == 0 ? ReplicaReply.ABSENT : state == 1 ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE;
            final Version version = state == 0 ? Version.NONE : new Version(1 + state / 2, state % 2);
            final boolean hasValue = held == ReplicaReply.VALUE && request.kind() != ReplicaRequest.READ_VERSION;
            final byte[] value = (request.key()[0] + " in " + state)
                    .repeat(!hasValue ? 0 : state == 5 ? 500 : 1)
                    .getBytes(StandardCharsets.UTF_8);
            if (request.kind() != ReplicaRequest.STORE) {
                return TestReply.of(held, version, value);
            }
            final int result = isOdd() ? ReplicaReply.KEPT_NEWER + random.nextInt(2) : ReplicaReply.STORED;
            return TestReply.of(result, request.version(), value).withPrevious(held, version);
        }
    }
}
