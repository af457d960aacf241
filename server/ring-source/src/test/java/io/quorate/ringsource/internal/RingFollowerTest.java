package io.quorate.ringsource.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.HistoryRecord;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingState;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RingFollowerTest {

    private static final long LIMIT_S = 60;
    private static final NodeDescriptor A = NodeDescriptor.of("a:1");
    private static final NodeDescriptor B = NodeDescriptor.of("b:1");
    private static final NodeConfig SETTINGS = NodeConfig.of("a:1", List.of(A)).withPlacement(RingConfig.DEFAULT, true);

    private final Memory source = new Memory();

    /** Keeps the ring in memory, and can be away. */
    private static final class Memory implements RingSource {
        private @Nullable RingState ring;
        private boolean away;
        private Runnable hint = () -> {};

        @Override
        public synchronized @Nullable RingState read() throws IOException {
            if (away) {
                throw new IOException("away");
            }
            return ring;
        }

        @Override
        public boolean publish(final RingState next) {
            synchronized (this) {
                ring = next;
            }
            hint.run();
            return true;
        }

        synchronized void away(final boolean isAway) {
            away = isAway;
        }

        @Override
        public HistoryRecord readHistory() {
            return HistoryRecord.EMPTY;
        }

        @Override
        public HistoryRecord rememberHistory(final HistoryRecord more) {
            return HistoryRecord.EMPTY;
        }

        @Override
        public void forgetHistory() {
            // It keeps none.
        }

        @Override
        public String historyLocation() {
            return "nowhere";
        }

        @Override
        public @Nullable RingState readWaiting() {
            return null;
        }

        @Override
        public void writeWaiting(final @Nullable RingState waiting) throws IOException {
            throw new IOException("it keeps no waiting change");
        }

        @Override
        public void watch(final Runnable newHint) {
            hint = newHint;
        }

        @Override
        public void close() {}

        @Override
        public String toString() {
            return "memory";
        }
    }

    @Test
    void shouldWaitUntilTheNodeIsAMemberAndSayForWhat() throws Exception {
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        source.away(true);
        try (RingFollower follower = new RingFollower(source)) {
            final Thread operator = new Thread(() -> {
                try {
                    assertEquals("memory cannot be read: away", told.poll(LIMIT_S, TimeUnit.SECONDS));
                    source.away(false);
                    assertEquals("there is no ring in memory yet", told.poll(LIMIT_S, TimeUnit.SECONDS));
                    source.publish(RingSourceContract.ring(1, List.of(B), List.of()));
                    assertEquals("a:1 is not a member of the ring in memory", told.poll(LIMIT_S, TimeUnit.SECONDS));
                } catch (final InterruptedException e) {
                    throw new AssertionError(e);
                } finally {
                    source.publish(RingSourceContract.ring(2, List.of(A, B), List.of(B)));
                }
            });
            operator.start();

            final NodeConfig config = follower.awaitMembership(SETTINGS, told::add);

            operator.join();
            assertTrue(told.isEmpty(), told::toString);
            assertEquals(2, config.epoch());
            assertEquals(List.of(A, B), config.members());
            assertEquals(List.of(B), config.former());
        }
    }

    @Test
    void shouldRefuseARingWithOtherSettings() {
        source.publish(RingSourceContract.ring(1, List.of(A), List.of()));
        try (RingFollower follower = new RingFollower(source)) {
            final NodeConfig other = SETTINGS.withPlacement(RingConfig.DEFAULT.withReplicationFactor(5), true);
            assertEquals(
                    "the ring in memory has other settings than this node: replicationFactor: node 5, ring 3",
                    assertThrows(IllegalArgumentException.class, () -> follower.awaitMembership(other, told -> {}))
                            .getMessage());
        }
    }

    @Test
    void shouldServeTheLastRingWhileTheSourceIsAway() throws Exception {
        source.publish(RingSourceContract.ring(1, List.of(A), List.of()));
        final FakeEnv env = new FakeEnv();
        try (RingFollower follower = new RingFollower(source);
                StorageNode node = new StorageNode(
                        follower.awaitMembership(SETTINGS, told -> {}),
                        new MemoryEngine(env, RingConfig.DEFAULT.hash()),
                        env)) {
            follower.follow(node);
            source.publish(RingSourceContract.ring(2, List.of(A, B), List.of(A)));
            awaitEpoch(node, 2);
            assertEquals("a:1", node.ringState().selfName());

            source.away(true);
            source.publish(RingSourceContract.ring(3, List.of(A, B), List.of()));
            source.away(false);
            awaitEpoch(node, 3);
        }
    }

    private static void awaitEpoch(final StorageNode node, final long epoch) throws InterruptedException {
        Poll.until(
                () -> "the epoch is " + epoch + ": " + node.ringState(),
                () -> node.ringState().epoch() == epoch);
    }
}
