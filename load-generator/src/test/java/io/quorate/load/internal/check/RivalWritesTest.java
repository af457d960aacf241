package io.quorate.load.internal.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.load.internal.workload.OperationType;
import io.quorate.target.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The check of values, with two clients whose writer ids are 1 and 2. */
class RivalWritesTest {
    @ParameterizedTest
    @EnumSource(names = {"PUT", "DELETE"})
    void shouldAcceptTheEarlierValueWhenALaterWriteHasALowerVersion(final OperationType later) {
        assertEquals(List.of(), readsFirstValue(afterTwoWrites(CheckMode.REGULAR, later, 99)));
    }

    @Test
    void shouldDemandTheLaterValueWhenTheCheckIsAtomic() {
        assertEquals(
                List.of(ViolationKind.STALE), readsFirstValue(afterTwoWrites(CheckMode.ATOMIC, OperationType.PUT, 99)));
    }

    @Test
    void shouldNotBlameAStrangerWhenAStaleValueIsOfAnotherOwnClient() {
        final Script script = afterTwoWrites(CheckMode.REGULAR, OperationType.PUT, 101);
        // A write that ends during the read would excuse a stranger's value.
        script.begin(4, OperationType.PUT, 0, 51).version(4, 102, 2, false).end(4, Outcome.OK, 52);

        assertEquals(List.of(ViolationKind.STALE), readsFirstValue(script));
    }

    /** Read 3 has begun when it returns. */
    private static Script afterTwoWrites(final CheckMode mode, final OperationType second, final long itsTimestamp) {
        final Script script = new Script(mode).preloaded();
        script.check.clientsShareKeys();
        script.begin(1, OperationType.PUT, 0, 10).version(1, 100, 1, false).end(1, Outcome.OK, 20);
        script.begin(2, second, 0, 30).version(2, itsTimestamp, 2, false).end(2, Outcome.OK, 40);
        return script.begin(3, OperationType.GET, 0, 50);
    }

    private static List<ViolationKind> readsFirstValue(final Script script) {
        return script.version(3, 100, 1, false).found(3, 60, 1).kinds();
    }
}
