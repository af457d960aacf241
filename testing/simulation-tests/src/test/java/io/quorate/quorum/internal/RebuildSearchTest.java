package io.quorate.quorum.internal;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.quorum.internal.ModelOperation.Kind;
import io.quorate.quorum.internal.RebuildSearch.Bug;
import io.quorate.quorum.internal.RebuildSearch.Found;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One store is lost and rebuilt while operations are under way, in every order. The large ones: {@code testing/long-suite orders}. */
class RebuildSearchTest {

    @ParameterizedTest
    @EnumSource(names = {"PUT", "STAMPED_PUT"})
    void shouldLoseNothingWhenAStoreIsRebuiltDuringAPut(final Kind put) {
        report(put);
    }

    /** These need no get to be seen. */
    @ParameterizedTest
    @EnumSource(names = {"NO_FENCE", "FENCE_AFTER_PULL", "OLD_ACKS_COUNT"})
    void shouldFindWhatBreaksTheFence(final Bug bug) {
        assertFound(bug, Kind.STAMPED_PUT);
    }

    @Tag("exhaustive")
    @Test
    void shouldFindAStoreThatVotesWhileItJoins() {
        assertFound(Bug.VOTE_WHILE_JOINING, Kind.STAMPED_PUT, Kind.GET);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @EnumSource(names = {"PUT", "STAMPED_PUT"})
    void shouldStayLinearizableWhenAStoreIsRebuiltDuringAPutAndAGet(final Kind put) {
        report(put, Kind.GET);
    }

    private static void assertFound(final Bug bug, final Kind... kinds) {
        final Found found = assertThrows(Found.class, () -> new RebuildSearch(bug, kinds).run());
        System.out.println(found.getMessage());
    }

    private static void report(final Kind... kinds) {
        final long states = new RebuildSearch(Bug.NONE, kinds).run();
        System.out.printf("%,d states%n", states);
        assertTrue(states > 500, "the search saw hardly anything");
    }
}
