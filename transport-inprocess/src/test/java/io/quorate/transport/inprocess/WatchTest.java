package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.Lease;
import io.quorate.LeaseInfo;
import io.quorate.QuorateClient;
import io.quorate.Watch;
import io.quorate.WatchListener;
import io.quorate.error.ClientClosedException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.testkit.internal.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class WatchTest {
    private static final Duration PATIENT = Duration.ofSeconds(30);
    private static final String ABSENT = "absent";
    private static final String OUT_OF_TOUCH = "out of touch";
    private static final String REFUSED = "refused";
    private static final String RESUMED = "resumed";

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(PATIENT).connect();
    private final QuorateClient writer =
            cluster.clientBuilder().requestTimeout(PATIENT).connect();
    private final Heard<GetResult> plain = new Heard<>(GetResult::text);
    private final Heard<AtomicValue> atomic = new Heard<>(AtomicValue::text);

    @AfterEach
    void stop() {
        client.close(Duration.ZERO);
        writer.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void shouldTellEachKindApartWhenKeysAreWrittenAndDeleted() throws Exception {
        writer.put("key", "present");
        client.watch("key", plain);
        client.atomic().watch("key", atomic);
        plain.expect("present");
        atomic.expect(ABSENT);

        writer.atomic().put("key", "atomic");
        atomic.expect("atomic");
        writer.delete("key");
        plain.expect(ABSENT);
        client.put("key", "own");
        plain.expect("own");
        writer.atomic().delete("key");
        atomic.expect(ABSENT);
    }

    @Test
    void shouldTellOfAbsenceWhenAValueExpires() throws Exception {
        writer.atomic().set("key", "lasting");
        client.atomic().watch("key", atomic);
        atomic.expect("lasting");

        writer.atomic().set("key", "brief", Duration.ofMillis(300));

        // A busy machine may skip the brief value.
        Poll.until("the expiry is told", () -> atomic.events.contains(ABSENT));
        assertFalse(writer.atomic().get("key").found());
    }

    @Test
    @Tag("slow")
    void shouldTellOnlyOfNewHoldersWhenALeaseIsRenewed() throws Exception {
        final Heard<Optional<LeaseInfo>> holders =
                new Heard<>(holder -> holder.map(LeaseInfo::text).orElse(null));
        client.atomic().watchHolder("leader", holders);
        holders.expect(ABSENT);

        try (Lease lease = writer.atomic()
                .withLeaseText("ada")
                .acquire("leader", Duration.ofSeconds(4), PATIENT)
                .orElseThrow()) {
            holders.expect("ada");
            client.atomic().watch("leader", atomic);
            Poll.until("two renewals are seen", () -> atomic.events.size() >= 3);
            assertTrue(lease.isHeld());
        }
        holders.expect(ABSENT);
    }

    @Test
    @Tag("slow")
    void shouldTellOnceAndResumeWhenTheQuorumIsLostForAWhile() throws Exception {
        client.watch("key", plain);
        plain.expect(ABSENT);

        failMajority(FaultPlan.NONE.withOverload(1));
        plain.expect(OUT_OF_TOUCH);
        final long gets = client.metrics().value(Counter.GETS);
        Poll.until("it has tried again", () -> client.metrics().value(Counter.GETS) >= gets + 2);
        failMajority(FaultPlan.NONE);
        plain.expect(RESUMED);
        writer.put("key", "later");
        plain.expect("later");
    }

    @Test
    void shouldTellAgainWhenAnOutageTurnsIntoARefusal() throws Exception {
        writer.put("key", "value");
        failMajority(FaultPlan.NONE.withOverload(1));
        client.watch("key", plain);
        plain.expect(OUT_OF_TOUCH);

        failMajority(FaultPlan.NONE.withRefuse(1));
        plain.expect(REFUSED);
        failMajority(FaultPlan.NONE);
        plain.expect("value");
        plain.expect(RESUMED);
    }

    @Test
    void shouldServeOthersAndSkipToTheLastValueWhenListenersBlock() throws Exception {
        final CompletableFuture<Boolean> released = new CompletableFuture<>();
        final List<Heard<GetResult>> slow =
                Stream.generate(() -> new Heard<>(GetResult::text)).limit(20).toList();
        try {
            for (final Heard<GetResult> heard : slow) {
                client.watch("key", result -> {
                    heard.onValue(result);
                    released.join();
                });
                heard.expect(ABSENT);
            }
            client.watch("key", plain);
            plain.expect(ABSENT);
            for (int i = 1; i <= 10; i++) {
                writer.put("key", "v" + i);
                plain.expect("v" + i);
            }
            slow.forEach(heard -> assertNull(heard.events.peek(), "calls overlap"));
        } finally {
            released.complete(true);
        }
        for (final Heard<GetResult> heard : slow) {
            Poll.until("the last value is told", () -> heard.events.contains("v10"));
            assertFalse(heard.events.contains("v1"), "values were queued");
        }
    }

    @Test
    void shouldGoOnWhenAListenerCallsTheClientAndThrows() throws Exception {
        client.watch("key", result -> {
            plain.onValue(client.get("key"));
            if (result.found()) {
                throw new AssertionError("planted");
            }
            throw new IllegalStateException("planted");
        });
        plain.expect(ABSENT);
        for (final String value : List.of("first", "second")) {
            writer.put("key", value);
            plain.expect(value);
        }
    }

    @Test
    void shouldServeAllAndRefuseOneMoreWhenTheLimitIsReached() throws Exception {
        final Set<String> found = ConcurrentHashMap.newKeySet();
        final List<String> keys =
                IntStream.range(0, 2_500).mapToObj(i -> "key" + i).toList();
        final List<Watch> watches = keys.stream()
                .map(key -> client.watch(key, result -> found.add(String.valueOf(result.text()))))
                .toList();
        keys.forEach(key -> writer.put(key, key));
        Poll.until("all have their value", () -> found.containsAll(keys));

        assertTrue(assertThrows(OverloadedException.class, () -> client.atomic().watch("more", atomic))
                .getMessage()
                .contains("2500 watches"));
        watches.get(0).close();
        watches.get(0).close();
        client.atomic().watch("more", atomic);
        atomic.expect(ABSENT);
        assertThrows(OverloadedException.class, () -> client.watch("more", plain));
    }

    @Test
    void shouldTellOnlyTheOtherWhenOneOfTwoWatchesIsClosed() throws Exception {
        final Heard<GetResult> closed = new Heard<>(GetResult::text);
        final Watch watch = client.watch("key", closed);
        client.watch("key", plain);
        closed.expect(ABSENT);
        plain.expect(ABSENT);

        watch.close();
        for (final String value : List.of("first", "second")) {
            writer.put("key", value);
            plain.expect(value);
        }
        assertNull(closed.events.peek());
    }

    @Test
    void shouldEndQuietlyWhenItsClientIsClosed() throws Exception {
        final Watch watch = client.watch("key", plain);
        plain.expect(ABSENT);

        client.close();
        writer.put("key", "unheard");

        assertThrows(ClientClosedException.class, () -> client.watch("key", plain));
        watch.close();
        assertNull(plain.events.peek());
    }

    @Test
    void shouldThrowAtOnceWhenTheKeyIsInvalid() {
        assertThrows(ValidationException.class, () -> client.watch("", plain));
        assertThrows(ValidationException.class, () -> client.atomic().watch("k".repeat(100_000), atomic));
    }

    private void failMajority(final FaultPlan plan) {
        cluster.node(0).faults().requests(plan);
        cluster.node(1).faults().requests(plan);
    }

    private static final class Heard<T> implements WatchListener<T> {
        private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
        private final Function<T, @Nullable String> text;

        Heard(final Function<T, @Nullable String> text) {
            this.text = text;
        }

        @Override
        public void onValue(final T value) {
            events.add(Objects.requireNonNullElse(text.apply(value), ABSENT));
        }

        @Override
        public void onOutOfTouch(final QuorateException cause) {
            events.add(cause.retryable() ? OUT_OF_TOUCH : REFUSED);
        }

        @Override
        public void onResumed() {
            events.add(RESUMED);
        }

        void expect(final String event) throws InterruptedException {
            assertEquals(event, events.poll(PATIENT.toSeconds(), TimeUnit.SECONDS));
        }
    }
}
