package io.quorate.node.internal;

import static io.quorate.node.StorageEngine.FLAG_FORGET;
import static io.quorate.node.StorageEngine.FLAG_IF_HELD;
import static io.quorate.node.StorageEngine.FLAG_REDATE;
import static io.quorate.node.internal.WriteOutcome.EQUAL;
import static io.quorate.node.internal.WriteOutcome.FORGET;
import static io.quorate.node.internal.WriteOutcome.KEEP;
import static io.quorate.node.internal.WriteOutcome.PURGE_HELD;
import static io.quorate.node.internal.WriteOutcome.PURGE_OTHER;
import static io.quorate.node.internal.WriteOutcome.REPLACE;
import static io.quorate.node.internal.WriteOutcome.TOO_LATE;
import static io.quorate.transport.ReplicaReply.ABSENT;
import static io.quorate.transport.ReplicaReply.TOMBSTONE;
import static io.quorate.transport.ReplicaReply.VALUE;
import static io.quorate.transport.ReplicaRequest.FLAG_PURGE;
import static io.quorate.transport.ReplicaRequest.FLAG_TOMBSTONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.version.Version;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WriteOutcomeTest {
    private static final Version OLDER = new Version(9, 5);
    private static final Version HELD = new Version(10, 5);
    private static final Version NEWER = new Version(11, 5);

    @Test
    void shouldLetTheHigherVersionWinWhenValuesAndTombstonesMeet() {
        for (final int flags : new int[] {0, FLAG_TOMBSTONE}) {
            assertEquals(List.of(KEEP, EQUAL, REPLACE), ofOlderSameAndNewer(flags, VALUE));
            assertEquals(List.of(KEEP, EQUAL, REPLACE), ofOlderSameAndNewer(flags, TOMBSTONE));
        }
    }

    @Test
    void shouldCompareWritersWhenTimestampsAreEqual() {
        assertEquals(KEEP, of(0, new Version(10, 4), false, VALUE));
        assertEquals(REPLACE, of(0, new Version(10, 6), false, VALUE));
    }

    @Test
    void shouldCompareWithoutSignWhenTheHighestBitIsSet() {
        assertEquals(REPLACE, of(0, new Version(-1, 0), false, VALUE));
        assertEquals(REPLACE, of(0, new Version(10, -1), false, VALUE));
    }

    @Test
    void shouldTakeTheLowestVersionWhenTheKeyIsAbsent() {
        assertEquals(REPLACE, WriteOutcome.of(0, 0, 0, false, ABSENT, 0, 0));
    }

    @Test
    void shouldNotTakeAVersionWhenItWasPurged() {
        assertEquals(KEEP, of(0, NEWER, true, VALUE));
        assertEquals(KEEP, of(0, NEWER, true, ABSENT));
        assertEquals(KEEP, of(FLAG_REDATE, OLDER, true, VALUE));
    }

    @Test
    void shouldDropOnlyTheNamedVersionWhenItPurges() {
        assertEquals(List.of(PURGE_OTHER, PURGE_HELD, PURGE_OTHER), ofOlderSameAndNewer(FLAG_PURGE, VALUE));
        assertEquals(PURGE_HELD, of(FLAG_PURGE, HELD, false, TOMBSTONE));
        assertEquals(PURGE_OTHER, of(FLAG_PURGE, HELD, true, ABSENT));
    }

    @Test
    void shouldDropOnlyTheNamedVersionWhenItForgets() {
        assertEquals(List.of(KEEP, FORGET, KEEP), ofOlderSameAndNewer(FLAG_FORGET, VALUE));
        assertEquals(List.of(KEEP, FORGET, KEEP), ofOlderSameAndNewer(FLAG_FORGET, TOMBSTONE));
        assertEquals(List.of(KEEP, KEEP, KEEP), ofOlderSameAndNewer(FLAG_FORGET, ABSENT));
    }

    @Test
    void shouldRefuseALateValueWhenItWouldBringAKeyBack() {
        assertEquals(List.of(TOO_LATE, TOO_LATE, TOO_LATE), ofOlderSameAndNewer(FLAG_IF_HELD, ABSENT));
        assertEquals(List.of(KEEP, EQUAL, TOO_LATE), ofOlderSameAndNewer(FLAG_IF_HELD, TOMBSTONE));
        assertEquals(TOO_LATE, of(FLAG_IF_HELD, NEWER, true, ABSENT));
    }

    @Test
    void shouldTreatALateValueLikeAnyOtherWhenTheKeyHasAValue() {
        assertEquals(List.of(KEEP, EQUAL, REPLACE), ofOlderSameAndNewer(FLAG_IF_HELD, VALUE));
    }

    @Test
    void shouldReplaceAHigherVersionOnlyOfTheSameWriterWhenItRedates() {
        assertEquals(List.of(REPLACE, REPLACE, REPLACE), ofOlderSameAndNewer(FLAG_REDATE, VALUE));
        assertEquals(KEEP, of(FLAG_REDATE, new Version(9, 6), false, VALUE));
        assertEquals(REPLACE, of(FLAG_REDATE, new Version(11, 6), false, VALUE));
    }

    private static List<WriteOutcome> ofOlderSameAndNewer(final int flags, final int heldState) {
        return Stream.of(OLDER, HELD, NEWER)
                .map(sent -> of(flags, sent, false, heldState))
                .toList();
    }

    private static WriteOutcome of(final int flags, final Version sent, final boolean isPurged, final int heldState) {
        return WriteOutcome.of(
                flags, sent.timestamp(), sent.writerId(), isPurged, heldState, HELD.timestamp(), HELD.writerId());
    }
}
