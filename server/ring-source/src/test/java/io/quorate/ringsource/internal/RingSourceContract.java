package io.quorate.ringsource.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.ring.StoreRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What every {@link RingSource} must do. */
public abstract class RingSourceContract {

    private static final NodeDescriptor A = new NodeDescriptor("a:1", "10.0.0.1:1", 2, "east");
    private static final NodeDescriptor B = NodeDescriptor.of("b:1");
    private static final NodeDescriptor C = NodeDescriptor.of("c:1");

    /** Opens a source; all of one test share the same place, which is empty at first. */
    protected abstract RingSource open() throws Exception;

    /** A ring of Quorate nodes. */
    protected static RingState ring(
            final long epoch, final List<NodeDescriptor> members, final List<NodeDescriptor> former) {
        final List<RingMember> active =
                members.stream().map(node -> new RingMember(node, true)).toList();
        final RingState bare = new RingState(false, epoch, null, active, former, null, 1_000 + epoch, null);
        return new RingState(
                false,
                epoch,
                null,
                active,
                former,
                bare.fingerprintWith(RingConfig.DEFAULT, true).text(),
                bare.updatedAtMs(),
                null);
    }

    @Test
    void shouldGiveBackWhatWasPublished() throws Exception {
        try (RingSource source = open();
                RingSource other = open()) {
            assertNull(source.read());

            final RingState first = ring(7, List.of(A, B), List.of());
            assertTrue(source.publish(first));
            assertEquals(first, other.read());

            final RingState changing = ring(8, List.of(A, B, C), List.of(A, B));
            assertTrue(other.publish(changing));
            assertEquals(changing, source.read());
        }
    }

    @Test
    void shouldKeepTheRingInForceWhenAnotherWaits() throws Exception {
        try (RingSource source = open();
                RingSource other = open()) {
            final RingState first = ring(7, List.of(A, B), List.of());
            final RingState waiting = ring(8, List.of(A, B, C), List.of(A, B));
            assertTrue(source.publish(first));
            source.writeWaiting(null);

            source.writeWaiting(waiting);
            assertEquals(waiting, other.readWaiting());
            assertEquals(first, other.read());

            other.writeWaiting(null);
            assertNull(source.readWaiting());
        }
    }

    @Test
    void shouldKeepTheFirstHistoryWhenSeveralAreRecordedAtOnce() throws Exception {
        final ExecutorService threads = Executors.newFixedThreadPool(4);
        try (RingSource source = open()) {
            assertEquals(HistoryRecord.EMPTY, source.readHistory());
            source.rememberHistory(new HistoryRecord(ClusterHistory.UNKNOWN.withWriteQuorum(1), List.of()));
            final List<Future<HistoryRecord>> results = new ArrayList<>();
            for (int i = 1; i <= 4; i++) {
                final HistoryRecord founding = new HistoryRecord(
                        new ClusterHistory(new UUID(i, i), ClusterHistory.Origin.FOUNDED, 0, 0, 0, false, 0, 0, 0),
                        List.of(new StoreRecord("a:1", i, i, 1, 1, i)));
                results.add(threads.submit(() -> {
                    try (RingSource own = open()) {
                        return own.rememberHistory(founding);
                    }
                }));
            }
            for (final Future<HistoryRecord> result : results) {
                assertEquals(result.get(60, TimeUnit.SECONDS), source.readHistory());
            }
            assertTrue(source.readHistory().history().isSettled());
            assertEquals(1, source.readHistory().history().writeQuorum());
            assertNull(source.read(), "the ring is a document of its own");

            source.forgetHistory();
            assertEquals(HistoryRecord.EMPTY, source.readHistory());
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void shouldTakeOnlyTheFollowingEpoch() throws Exception {
        try (RingSource source = open()) {
            final RingState first = ring(1, List.of(A, B), List.of());
            assertTrue(source.publish(first));

            assertFalse(source.publish(ring(1, List.of(A, B, C), List.of())));
            assertFalse(source.publish(ring(3, List.of(A, B, C), List.of())));
            assertEquals(first, source.read());
            assertTrue(source.publish(first), "it is in force, whoever asks for it again");
        }
    }

    @Test
    void shouldLetOneOfManySuccessorsWin() throws Exception {
        final int rivals = 4;
        final int rounds = 10;
        final ExecutorService threads = Executors.newFixedThreadPool(rivals);
        final List<RingSource> sources = new ArrayList<>();
        try {
            for (int i = 0; i < rivals; i++) {
                sources.add(open());
            }
            for (int round = 1; round <= rounds; round++) {
                final List<Future<Boolean>> wins = new ArrayList<>();
                for (int i = 0; i < rivals; i++) {
                    final RingSource source = sources.get(i);
                    final RingState mine = ring(round, List.of(NodeDescriptor.of("n:" + (i + 1))), List.of());
                    wins.add(threads.submit(() -> source.publish(mine)));
                }
                int won = 0;
                for (int i = 0; i < rivals; i++) {
                    if (wins.get(i).get()) {
                        won++;
                        assertEquals(
                                "n:" + (i + 1),
                                sources.get(0).read().nodes().get(0).name());
                    }
                }
                assertEquals(1, won, "winners of epoch " + round);
            }
        } finally {
            threads.shutdownNow();
            sources.forEach(RingSource::close);
        }
    }

    @Test
    void shouldHintWhenSomebodyElsePublishes() throws Exception {
        try (RingSource source = open();
                RingSource other = open()) {
            other.publish(ring(1, List.of(A), List.of()));
            source.read();
            final Semaphore hints = new Semaphore(0);
            source.watch(hints::release);
            long epoch = 1;
            // A watch may take a moment to begin; then each change is heard of.
            do {
                epoch++;
                assertTrue(epoch < 100, "no hint came");
                hints.drainPermits();
                other.publish(ring(epoch, List.of(A), List.of()));
            } while (!hints.tryAcquire(1, TimeUnit.SECONDS));
            assertEquals(epoch, epochOf(source));
        }
    }

    /** The epoch in force. */
    protected static long epochOf(final RingSource source) throws IOException {
        final RingState ring = source.read();
        return ring == null ? 0 : ring.epoch();
    }
}
