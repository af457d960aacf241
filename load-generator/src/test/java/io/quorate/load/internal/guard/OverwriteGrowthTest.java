package io.quorate.load.internal.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.ValueSizes;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Capabilities;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Long values on a server whose free space seems not to change, as between two looks. */
final class OverwriteGrowthTest {

    private static final int LONG = 1_000_000;

    /** For one long value, with its request and a reply. */
    private static final long ROOM_FOR_ONE = 4_000_000;

    private final Workload workload = Workload.builder()
            .seed(1)
            .mix(Mix.parse("get=1,put=1,lock=1"))
            .keyCount(200)
            .valueSizes(ValueSizes.parse("list:1000*9,1000000*1", LONG))
            .build();
    private final PlannedOperation operation = workload.newOutline();
    private ServerWatch watch;
    private OperationCheck check;
    private long index;
    private int connections = 1;

    @AfterEach
    void close() {
        watch.close();
    }

    @Test
    void shouldKeepCountingWhenTheWarmUpEnds() {
        start(ROOM_FOR_ONE, 1, 1, true);
        assertTrue(putsLong(0));
        check = watch.counting(OperationCheck.NONE, workload, true);
        assertFalse(putsLong(1));
    }

    @Test
    void shouldKeepCountingWhenALockOfTheSameIndexIsReleased() {
        start(ROOM_FOR_ONE, 1, 1, true);
        assertTrue(putsLong(0));
        final int key = operation.keyIndex();
        draw(next -> next.type() == OperationType.LOCK && next.keyIndex() == key);
        operation.unlockNext();
        assertTrue(operation.nextStep());
        check.begin(operation, 0);
        assertFalse(putsLong(1));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldFreeALongFirstValueOnlyWhenItWasWritten(final boolean isPreloaded) {
        start(ROOM_FOR_ONE, 1, 1, isPreloaded);
        draw(next -> next.valueLength() == 1000 && workload.preloadLength(next.keyIndex()) == LONG);
        assertTrue(check.admitsPut(operation));
        assertTrue(putsLong(0));
        assertEquals(isPreloaded, putsLong(1));
    }

    @Test
    void shouldStopWhenTwoValuesMayLandOnOneOfSeveralServers() {
        start(ROOM_FOR_ONE, 1.0 / 3, 1, true);
        assertTrue(putsLong(0));
        assertFalse(putsLong(1));
    }

    @ParameterizedTest
    @CsvSource({"4000000, 1", "12000000, 4"})
    void shouldGoOnWhenALookShowsThatValuesHaveExpired(final long free, final int generators) {
        start(free, 1, generators, true);
        for (int i = 0; i < 20; i++) {
            assertTrue(putsLong(i), watch::problem);
            check.onEnd(operation, 0, Outcome.OK, 0);
            watch.look();
        }
    }

    @Test
    void shouldStopWhenALookPrecedesTheAcknowledgement() {
        start(ROOM_FOR_ONE, 1, 1, true);
        assertTrue(putsLong(0));
        watch.look();
        assertFalse(putsLong(1));
    }

    @ParameterizedTest
    @CsvSource({"1, 9", "8, 5"})
    void shouldAdmitFewerWhenEachConnectionKeepsABuffer(final int count, final int admitted) {
        connections = count;
        start(12_000_000, 1, 1, true);
        assertEquals(admitted, IntStream.range(0, 20).takeWhile(this::putsLong).count());
    }

    private void start(final long free, final double share, final int generators, final boolean isPreloaded) {
        watch = ServerWatch.start(
                new Server(new ServerSpace("redis", free, 1, share)),
                new ServerWatch.Traffic(workload, ServerWatch.Use.WRITES, generators),
                true,
                line -> {});
        watch.limit(
                LoadPlan.builder(workload, Schedule.poisson(1, 100))
                        .durationNs(1_000_000_000)
                        .build(),
                isPreloaded,
                connections);
        check = watch.counting(OperationCheck.NONE, workload, isPreloaded);
    }

    /** Overwrites the nth of the keys whose first value is short. */
    private boolean putsLong(final int nth) {
        final int key = IntStream.range(0, workload.keyCount())
                .filter(each -> workload.preloadLength(each) < LONG)
                .toArray()[nth];
        draw(next -> next.valueLength() == LONG && next.keyIndex() == key);
        check.begin(operation, 0);
        return check.admitsPut(operation);
    }

    private void draw(final Predicate<PlannedOperation> isWanted) {
        do {
            workload.outline(index++, operation);
        } while (!isWanted.test(operation));
    }

    private record Server(ServerSpace room) implements Target {

        @Override
        public List<ServerState> states() {
            return List.of(new ServerState(room.server(), room, ServerState.Accounting.DATA_AND_BUFFERS, 0, List.of()));
        }

        @Override
        public Capabilities capabilities() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Promise promise() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Call newCall(final Completion completion) {
            throw new UnsupportedOperationException();
        }
    }
}
