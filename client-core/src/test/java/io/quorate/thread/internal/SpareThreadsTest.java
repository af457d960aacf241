package io.quorate.thread.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class SpareThreadsTest {

    private static final int TASKS = 100;
    private static final int LIMIT = 6;

    private final SpareThreads spare = new SpareThreads(LIMIT);
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore mayEnd = new Semaphore(0);

    @BeforeEach
    void queueTasks() {
        for (int i = 0; i < TASKS; i++) {
            spare.execute(() -> {
                threads.add(Thread.currentThread());
                begun.release();
                mayEnd.acquireUninterruptibly();
            });
        }
    }

    @Test
    void shouldKeepOneThreadWhenTasksAreOnlySlow() throws InterruptedException {
        begun.acquire();
        for (int i = 1; i < TASKS; i++) {
            mayEnd.release();
            begun.acquire();
            assertFalse(spare.growIfStalled());
        }
        mayEnd.release();

        assertEquals(1, threads.size());
    }

    @Test
    void shouldGrowToItsLimitAndLoseNoTaskWhenAllBlock() throws InterruptedException {
        for (int i = 0; i < 10; i++) {
            assertTrue(spare.growIfStalled());
        }
        begun.acquire(LIMIT);

        mayEnd.release(TASKS);

        begun.acquire(TASKS - LIMIT);
        assertEquals(LIMIT, threads.size());
    }
}
