package io.quorate.engine.internal.slot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.Node;
import io.quorate.transport.ReplicaReply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SlotPoolTest {

    private static final int CAPACITY = 6;

    @Test
    void shouldMakeSlotsUpToItsCapacity() {
        final SlotPool<IdleSlot> pool = newPool(CAPACITY);
        assertEquals(0, pool.size());
        for (int i = 0; i < CAPACITY; i++) {
            final IdleSlot slot = pool.acquire();
            assertEquals(i, slot.index);
            assertSame(slot, pool.get(i));
            assertSame(slot, pool.find(i));
            assertEquals(i + 1, pool.size());
        }
        assertNull(pool.acquire());
        assertNull(pool.find(CAPACITY), "no slot has an index that large");
    }

    @Test
    void shouldHandOutTheWarmestFirst() {
        final SlotPool<IdleSlot> pool = newPool(CAPACITY);
        final IdleSlot first = pool.acquire();
        final IdleSlot second = pool.acquire();
        pool.release(first);
        pool.release(second);
        assertSame(second, pool.acquire());
        assertSame(first, pool.acquire());
        assertEquals(2, pool.size(), "none was made while some were free");
    }

    @Test
    void shouldRefuseMoreSlotsThanCorrelationIdsCanName() {
        final IllegalArgumentException error =
                assertThrows(IllegalArgumentException.class, () -> newPool(Correlation.MAX_SLOTS + 1));
        assertTrue(error.getMessage().contains("maxInFlight"), error.getMessage());
    }

    /** True acquires, false releases the one that was acquired first. */
    @Property(tries = 200)
    void shouldNeverHandOutASlotThatIsInUse(@ForAll final List<Boolean> steps) {
        final SlotPool<IdleSlot> pool = newPool(CAPACITY);
        final List<IdleSlot> used = new ArrayList<>();
        for (final boolean acquire : steps) {
            if (acquire) {
                final IdleSlot slot = pool.acquire();
                assertEquals(used.size() == CAPACITY, slot == null);
                if (slot != null) {
                    assertTrue(!used.contains(slot), "handed out twice");
                    used.add(slot);
                }
            } else if (!used.isEmpty()) {
                pool.release(used.remove(0));
            }
        }
    }

    @Test
    void shouldNeverHandOutASlotTwiceWhateverThreadsDo() throws Exception {
        final int threads = 4;
        final SlotPool<IdleSlot> pool = newPool(threads);
        final AtomicIntegerArray users = new AtomicIntegerArray(threads);
        final ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            final CyclicBarrier start = new CyclicBarrier(threads);
            final List<Future<Integer>> results = new ArrayList<>();
            for (int t = 0; t < threads; t++) {
                results.add(executor.submit(() -> {
                    start.await(30, TimeUnit.SECONDS);
                    int shared = 0;
                    for (int i = 0; i < 50_000; i++) {
                        final IdleSlot slot = pool.acquire();
                        assertNotNull(slot, "there are as many slots as threads");
                        shared += users.incrementAndGet(slot.index) == 1 ? 0 : 1;
                        users.decrementAndGet(slot.index);
                        pool.release(slot);
                    }
                    return shared;
                }));
            }
            for (final Future<Integer> result : results) {
                assertEquals(0, result.get(60, TimeUnit.SECONDS), "slots that two threads had at a time");
            }
        } finally {
            executor.shutdownNow();
        }
    }

    private static SlotPool<IdleSlot> newPool(final int capacity) {
        final SlotPool<IdleSlot> made = new SlotPool<>(capacity);
        made.makeSlotsWith(IdleSlot::new);
        return made;
    }

    /** A slot that never has an operation. */
    private static final class IdleSlot extends Slot {
        IdleSlot(final int index) {
            super(index);
        }

        @Override
        protected void onStart(final Shard shard, final int verdict) {}

        @Override
        protected void onReply(final long correlationId, final ReplicaReply reply) {}

        @Override
        protected void onFailure(
                final long correlationId, final int fate, final int code, final @Nullable String detail) {}

        @Override
        protected void onTick() {}

        @Override
        protected boolean onCheckedReply(final long correlationId, final Node node, final ReplicaReply reply) {
            return false;
        }

        @Override
        protected void onRingChanged() {}

        @Override
        protected void onAbandon(final int decision) {}

        @Override
        protected void onDisown() {}

        @Override
        protected void answerFromOutside(
                final long operationId,
                final int decision,
                final String cause,
                final Executor executor,
                final Executor standIn) {}

        @Override
        protected boolean claim(final long correlationId) {
            return false;
        }

        @Override
        protected void noteNotApplied(final long correlationId) {}

        @Override
        protected void noteLost(final long correlationId) {}
    }
}
