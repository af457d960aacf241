package io.quorate.cli.internal.restore;

import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a node has had its vote all the time between two looks at its roster. A node also answers scans without its vote, as after
 * a restart on an older folder, and such a page may lack keys.
 */
final class VoteWatch {
    private final String member;

    /** The member's store and start at the last look, or null if it had no vote then. */
    private @Nullable List<StoreRecord> voter;

    /** The roster is null if the node's release has none. Such a node always votes. */
    VoteWatch(final String member, final @Nullable Roster first) {
        this.member = member;
        this.voter = voterIn(first);
    }

    boolean hasVotedSinceLastLook(final @Nullable Roster roster) {
        final List<StoreRecord> before = voter;
        voter = voterIn(roster);
        return before != null && before.equals(voter);
    }

    private @Nullable List<StoreRecord> voterIn(final @Nullable Roster roster) {
        if (roster == null) {
            return List.of();
        }
        return roster.standing() == Standing.VOTES
                ? roster.stores().stream()
                        .filter(store -> store.member().equals(member))
                        .toList()
                : null;
    }
}
