package io.quorate.load.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.target.NoOpTarget;
import io.quorate.load.internal.workload.ArrivalProcess;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.RateProfile;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.ValueStamp;
import io.quorate.load.internal.workload.Workload;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class WarmingTest {

    private static final int KEYS = 1_000;
    private static final Workload WORKLOAD =
            new Workload(7, Mix.parse("get=40,put=20,insert=20,delete=10,rmw=10"), KEYS, 64);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "USER|100|100",
                "USER|100:10s,50k|100",
                "USER|50k|50000",
                "RUN|100|5000",
                "RUN|0-100:1s,100|5000",
                "RUN|50k|50000"
            })
    void shouldRaiseTheRateOnlyWhenTheRunOwnsTheTarget(final Warming.Owner owner, final String steps, final int rate) {
        final Warming warming = Warming.before(load(steps), owner, Duration.ofHours(1));

        assertNotNull(warming);
        assertEquals(rate, warming.plan().schedule().ratePerSecond());
        assertEquals(Warming.LIMIT.toNanos(), warming.plan().totalNs());
    }

    @Test
    void shouldSendNothingWhenAUsersLoadRampsUpOrThereIsNoTime() {
        assertNull(Warming.before(load("0-100:1s,100"), Warming.Owner.USER, Warming.LIMIT));
        assertNull(Warming.before(load("100"), Warming.Owner.RUN, Duration.ZERO));
    }

    @Test
    void shouldEndAtItsLimitWhenTheCompilersStayBusy() {
        final Warming warming = Warming.before(load("100"), Warming.Owner.USER, Duration.ofSeconds(2));
        assertNotNull(warming);

        final Warmed warmed = warming.run(List.of(new NoOpTarget()), OperationCheck.NONE, System::nanoTime, stop -> {});

        assertFalse(warmed.isSteady());
        assertEquals(200, warmed.operations());
        assertEquals(200, warmed.writeIds());
    }

    @Test
    void shouldNeitherAddNorRemoveKeysNorForetellTheLoad() {
        final PlannedOperation warming = WORKLOAD.newOperation();
        final PlannedOperation measured = WORKLOAD.newOperation();
        int sameKeys = 0;
        for (int i = 0; i < 1_000; i++) {
            WORKLOAD.forWarming().plan(i, warming);
            WORKLOAD.plan(i, measured);
            assertEquals(i, warming.index());
            assertTrue(warming.keyIndex() < KEYS && warming.type() != OperationType.DELETE, "operation " + i);
            sameKeys += warming.keyIndex() == measured.keyIndex() ? 1 : 0;
        }
        assertTrue(sameKeys < 10, sameKeys + " times the same key");
    }

    @Test
    void shouldChangeOnlyTheWriteIdsOfTheLoadThatFollows() {
        final PlannedOperation alone = WORKLOAD.newOperation();
        final PlannedOperation after = WORKLOAD.newOperation();
        for (int i = 0; i < 1_000; i++) {
            WORKLOAD.plan(i, alone);
            load("100").after(12_345).workload().plan(i, after);
            assertEquals(12_345 + i, after.index());
            assertEquals(alone.type(), after.type());
            assertArrayEquals(alone.key(), after.key());
            assertArrayEquals(behindStamp(alone), behindStamp(after));
        }
    }

    private static byte[] behindStamp(final PlannedOperation operation) {
        return Arrays.copyOfRange(operation.value(), ValueStamp.BYTES, operation.value().length);
    }

    private static LoadPlan load(final String steps) {
        return LoadPlan.builder(WORKLOAD, Schedule.of(ArrivalProcess.CONSTANT, 1, RateProfile.parseSteps(steps)))
                .durationNs(1_000_000_000)
                .drainNs(5_000_000_000L)
                .build();
    }
}
