package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hurried clients 1 ms from the nodes share a key with patient ones, which have the default timeout. */
@ExtendWith(QuietLogs.class)
final class UnequalRivalsTest {
    private static final Change INCREMENT = Changes.increment(1, Ttl.NONE);
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    @Test
    void shouldServeBothWhenDistantClientsFillTheQueue() {
        shouldServeBothWhenTheQueueOutlastsTheShorterTimeout(8, 70, 4, 500, 0, 0);
    }

    @Test
    void shouldServeACallWhenItsClientHasNotMetTheQueueBefore() {
        final Crowd crowd = new Crowd(11, 1, 0);
        startPatient(crowd, 10, 70, crowd.world.nowNs() + 4 * Crowd.SECOND_NS);
        crowd.run(3 * Crowd.SECOND_NS);

        assertDoesNotThrow(() -> crowd.await(crowd.call(10, INCREMENT, 500 * MS)), crowd::toString);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "8, 70, 4, 500, 0, 300",
        "8, 70, 4, 200, 0, 0",
        "8, 70, 16, 500, 50, 0",
        "7, 70, 4, 500, 0, 0",
        "3, 70, 4, 200, 0, 0",
        "16, 70, 4, 500, 0, 0",
        "16, 0, 1, 16, 0, 0",
        "16, 0, 1, 16, 300, 0",
        "16, 0, 2, 20, 0, 5",
        "32, 0, 8, 20, 0, 0",
        "64, 0, 4, 50, 0, 0"
    })
    @Tag("full")
    void shouldServeBothWhenTheQueueOutlastsTheShorterTimeout(
            final int patientCount,
            final int distanceMs,
            final int hurriedCount,
            final int timeoutMs,
            final int pauseMs,
            final int skewMs) {
        final Crowd crowd = new Crowd(patientCount + hurriedCount, 1, skewMs);
        final long roundNs = patientCount * (distanceMs + 1L) * MS;
        final long untilNs = crowd.world.nowNs() + 30 * roundNs + 10L * pauseMs * MS;
        final List<Object> patient = startPatient(crowd, patientCount, distanceMs, untilNs);
        final List<Object> hurried = new ArrayList<>();
        crowd.run(4 * roundNs);
        for (int client = patientCount; client < crowd.clients.size(); client++) {
            crowd.repeat(client, INCREMENT, timeoutMs * MS, pauseMs * MS + MS / 100, untilNs, hurried);
        }
        crowd.world.runUntil(untilNs + 2 * Crowd.TIMEOUT_NS);

        final String report = crowd + ": " + failures(hurried) + " of " + hurried.size()
                + " hurried calls have failed, and " + failures(patient) + " of " + patient.size() + " patient ones";
        System.out.println(report);
        assertTrue(10 * failures(hurried) <= hurried.size(), report);
        assertEquals(0, failures(patient), report);
        assertTrue(patient.size() >= 10 * patientCount, report);
    }

    private static List<Object> startPatient(
            final Crowd crowd, final int count, final int distanceMs, final long untilNs) {
        final List<Object> ends = new ArrayList<>();
        for (int client = 0; client < count; client++) {
            crowd.cluster.network().setDistance(client, distanceMs * MS);
            crowd.repeat(client, INCREMENT, Crowd.TIMEOUT_NS, untilNs, ends);
        }
        return ends;
    }

    private static long failures(final List<Object> ends) {
        return ends.stream().filter(Throwable.class::isInstance).count();
    }
}
