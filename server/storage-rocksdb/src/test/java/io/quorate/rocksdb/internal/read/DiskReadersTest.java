package io.quorate.rocksdb.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeReply;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.internal.Poll;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DiskReadersTest implements DiskReaders.Work {
    private final FakeEnv env = new FakeEnv();
    private final DiskPace pace = new DiskPace();
    private final DiskReaders readers = new DiskReaders(env, pace, this, Executors.defaultThreadFactory());
    private final List<Integer> answerSizes = new CopyOnWriteArrayList<>();
    private final AtomicInteger hangingCount = new AtomicInteger();
    private final CompletableFuture<Void> diskAnswers = new CompletableFuture<>();

    /** A miss with the token 1 hangs. */
    @Override
    public void lookUp(final Miss miss) {
        if (miss.token == 1) {
            hangingCount.incrementAndGet();
            diskAnswers.orTimeout(1, TimeUnit.MINUTES).join();
        }
    }

    @Override
    public void answer(final MissList misses) {
        if (!misses.isEmpty()) {
            answerSizes.add(misses.size());
            misses.removeAll();
        }
    }

    @AfterEach
    void stop() {
        diskAnswers.complete(null);
        readers.finish();
    }

    @Test
    void shouldAnswerAFrameAtOnceWhenTheDiskIsFast() {
        readers.submit(misses(0, 50));

        Poll.until("the misses are answered", () -> !answerSizes.isEmpty());
        assertEquals(List.of(50), answerSizes);
    }

    @Test
    void shouldUseAllReadersWhenTheDiskIsSlow() {
        while (!pace.isSlow()) {
            pace.note(200_000);
        }

        readers.submit(misses(1, 100));

        Poll.until("all readers wait", () -> hangingCount.get() == MissQueue.MAX_READERS);
        diskAnswers.complete(null);
        Poll.until("each miss is answered alone", () -> answerSizes.size() == 100);
    }

    @Test
    void shouldAnswerOtherMissesWhenALookupHangs() {
        readers.submit(misses(1, 1));
        Poll.until("the reader waits", () -> hangingCount.get() == 1);

        readers.submit(misses(0, 2));
        env.advanceNs(10_000_000);
        readers.startReaders();

        Poll.until("the later misses are answered", () -> answerSizes.equals(List.of(2)));
    }

    @Test
    void shouldTakeNoMoreMissesWhenTooManyWait() {
        final MissQueue queue = new MissQueue(env, pace);

        assertTrue(queue.tryAdd(misses(0, MissQueue.MAX_WAITING + 1)));
        assertFalse(queue.tryAdd(misses(0, 1)));
    }

    private static MissList misses(final long token, final int count) {
        final MissList misses = new MissList();
        for (int i = 0; i < count; i++) {
            misses.add(new Miss(token, new byte[0], 0, 0, true, new NodeReply()));
        }
        return misses;
    }
}
