package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoteWatchTest {
    private final VoteWatch watch = new VoteWatch("a:1", roster(Standing.VOTES, 1, 1));

    private static Roster roster(final Standing standing, final int ownStart, final int otherStart) {
        return new Roster(
                1,
                standing,
                "",
                1,
                List.of(new StoreRecord("a:1", 1, 1, 1, ownStart, 7), new StoreRecord("b:1", 2, 2, 1, otherStart, 7)));
    }

    @Test
    void shouldAcceptAPageWhenOnlyAnotherMemberHasRestarted() {
        assertTrue(watch.hasVotedSinceLastLook(roster(Standing.VOTES, 1, 2)));
    }

    @Test
    void shouldRefuseAPageWhenTheNodeGetsItsVoteOnlyAfterIt() {
        assertFalse(watch.hasVotedSinceLastLook(roster(Standing.JOINING, 1, 1)));
        assertFalse(watch.hasVotedSinceLastLook(roster(Standing.VOTES, 1, 1)));
        assertTrue(watch.hasVotedSinceLastLook(roster(Standing.VOTES, 1, 1)));
    }

    @Test
    void shouldRefuseAPageWhenTheNodeHasRestartedBetweenTwoLooks() {
        assertFalse(watch.hasVotedSinceLastLook(roster(Standing.VOTES, 2, 1)));
        assertTrue(watch.hasVotedSinceLastLook(roster(Standing.VOTES, 2, 1)));
    }

    @Test
    void shouldAcceptAPageWhenTheReleaseHasNoRoster() {
        assertTrue(new VoteWatch("a:1", null).hasVotedSinceLastLook(null));
    }
}
