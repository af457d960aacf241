package io.quorate.engine.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.quorate.error.ErrorDetails;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.quorum.internal.Decision;
import io.quorate.version.Version;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WaitedTimeTest {

    private static final long OWN_NS = 486_000_000L;
    private static final long WAITED_NS = 2_000_000_000L;
    private static final Version SENT = new Version(1, 2);

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REPAIR")
    void shouldChangeOnlyTheTimeWhenAnErrorComesFromOutside(final OperationType operation) {
        for (final int decision : List.of(Decision.DEADLINE, Decision.CANCELLED)) {
            final QuorateException expected = Failures.fromOutside(operation, decision, SENT, WAITED_NS, "it is stuck");

            final QuorateException restated = WaitedTime.restate(
                    Failures.fromOutside(operation, decision, SENT, OWN_NS, "it is stuck"), WAITED_NS);

            assertEquals(expected.toString(), restated.toString());
            assertEquals(expected.outcome(), restated.outcome());
            assertEquals(expected.version(), restated.version());
            assertEquals(expected.retryable(), restated.retryable());
        }
    }

    @Test
    void shouldLeaveOtherTimesAloneWhenAKeyOrANodeNamesThem() {
        final String text = "get of key \"(DEADLINE) after 1 ms\" did not reach its quorum: needed 2 of 3 replicas,"
                + " got 1 (REPLICAS) after 486 ms: a:1 FAILED (connection timed out after 300 ms)";
        final QuorateException error =
                new QuorumNotMetException(text, QuorumNotMetException.Reason.REPLICAS, 2, 1, ErrorDetails.TRANSIENT);

        final QuorumNotMetException restated =
                assertInstanceOf(QuorumNotMetException.class, WaitedTime.restate(error, WAITED_NS));

        assertEquals(text.replace("486", "2000"), restated.getMessage());
        assertEquals(QuorumNotMetException.Reason.REPLICAS, restated.reason());
        assertEquals(List.of(2, 1), List.of(restated.needed(), restated.got()));
    }

    @Test
    void shouldKeepTheAttemptsAndRestateTheCauseWhenAChangeIsInDoubt() {
        final QuorateException cause = timeoutAfter(OWN_NS);
        final QuorateException error = new InDoubtException("in doubt: " + cause.getMessage(), List.of(SENT), cause);

        final InDoubtException restated =
                assertInstanceOf(InDoubtException.class, WaitedTime.restate(error, WAITED_NS));

        assertEquals("in doubt: " + timeoutAfter(WAITED_NS).getMessage(), restated.getMessage());
        assertEquals(timeoutAfter(WAITED_NS).toString(), String.valueOf(restated.getCause()));
        assertEquals(List.of(SENT), restated.attempts());
    }

    @Test
    void shouldMakeNoCopyWhenAnErrorNamesTheRightTimeOrNone() {
        for (final QuorateException error :
                List.of(timeoutAfter(WAITED_NS), Failures.dropped(OperationType.PUT, SENT))) {
            assertSame(error, WaitedTime.restate(error, WAITED_NS));
        }
    }

    private static QuorateException timeoutAfter(final long ns) {
        return Failures.fromOutside(OperationType.ATOMIC_WRITE, Decision.DEADLINE, null, ns, "it is stuck");
    }
}
