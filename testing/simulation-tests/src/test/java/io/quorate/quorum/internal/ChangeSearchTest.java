package io.quorate.quorum.internal;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.quorum.internal.ChangeSearch.Bug;
import io.quorate.quorum.internal.ChangeSearch.Found;
import io.quorate.quorum.internal.ModelOperation.Kind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One of three replicas is replaced while operations are under way, in every order. */
class ChangeSearchTest {

    @Test
    void shouldLoseNothingWhenAReplicaIsReplacedDuringAPut() {
        report(Kind.STAMPED_PUT);
        report(Kind.PUT);
    }

    @ParameterizedTest
    @EnumSource(value = Bug.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("slow")
    @Tag("full")
    void shouldFindWhatBreaksTheProtocol(final Bug bug) {
        final Found found = assertThrows(Found.class, () -> new ChangeSearch(bug, Kind.STAMPED_PUT, Kind.GET).run());
        System.out.println(found.getMessage());
    }

    @Tag("exhaustive")
    @Test
    void shouldStayLinearizableWhenAReplicaIsReplacedDuringAPutAndAGet() {
        report(Kind.STAMPED_PUT, Kind.GET);
        report(Kind.PUT, Kind.GET);
    }

    private static void report(final Kind... kinds) {
        final long states = new ChangeSearch(Bug.NONE, kinds).run();
        System.out.printf("%s: %,d states%n", List.of(kinds), states);
        assertTrue(states > 1_000, "the search saw hardly anything");
    }
}
