package io.quorate.load.internal.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.counter.CounterViolation.Kind;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Creates that take effect in any order, on more keys than the check follows. */
class CreateCheckTest {

    private static final int FOLLOWED_KEYS = 100;
    private static final int TRIES = 1_000;

    private final Workload workload = new Workload(1, Mix.parse("create=1"), 1, 40);
    private final CreateCheck check = new CreateCheck(workload, violation -> {}, FOLLOWED_KEYS);
    private final Map<ByteBuffer, byte[]> values = new HashMap<>();

    private record Try(PlannedOperation operation, long token) {}

    private Try begin() {
        final PlannedOperation operation = workload.newOperation();
        workload.plan(0, operation);
        return new Try(operation, check.begin(operation, 0));
    }

    private boolean apply(final Try sent) {
        final PlannedOperation create = sent.operation();
        return values.putIfAbsent(ByteBuffer.wrap(create.key()), Arrays.copyOf(create.value(), create.valueLength()))
                == null;
    }

    private void answer(final Try sent, final boolean isWinner) {
        check.onCreate(sent.operation(), sent.token(), isWinner, 0);
        check.onEnd(sent.operation(), sent.token(), Outcome.OK, 0);
    }

    private void readBack() {
        for (int index = 0; index < check.keyCount(); index++) {
            if (check.isWritten(index)) {
                final byte[] value = values.getOrDefault(ByteBuffer.wrap(check.keyOf(index)), new byte[0]);
                check.onReadBack(index, ByteBuffer.wrap(value), 0, value.length);
            }
        }
    }

    @Test
    void shouldFindNothingWhenTriesOvertakeEachOtherAndTimeOut() {
        final long seed = System.nanoTime();
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final List<Try> open = new ArrayList<>();
        for (int sent = 0; sent < TRIES || !open.isEmpty(); ) {
            if (sent < TRIES && (open.size() < 30 || random.nextBoolean())) {
                open.add(begin());
                sent++;
                continue;
            }
            final Try next = open.remove(random.nextInt(open.size()));
            final boolean isWinner = apply(next);
            if (random.nextInt(5) == 0) {
                check.onEnd(next.operation(), next.token(), Outcome.TIMEOUT, 0);
            } else {
                answer(next, isWinner);
            }
        }
        readBack();

        assertEquals(List.of(), check.findings().first());
        assertEquals(TRIES * 9 / 10, values.size());
        assertEquals(values.size() - FOLLOWED_KEYS, check.gaps().get(0).count());
    }

    @Test
    void shouldFindALostDocumentWhenTheLoserHasOverwrittenIt() {
        for (int i = 0; i < 20; i++) {
            final Try sent = begin();
            final boolean isWinner =
                    values.remove(ByteBuffer.wrap(sent.operation().key())) == null;
            assertTrue(apply(sent));
            answer(sent, isWinner);
        }
        readBack();

        assertEquals(Map.of(Kind.LOST, 2L), check.findings().counts());
    }
}
