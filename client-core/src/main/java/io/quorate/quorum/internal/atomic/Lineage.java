package io.quorate.quorum.internal.atomic;

import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Which attempts a state was built from. By it, a client that has lost a round learns whether another client has
 * adopted its change, so that the change applies at most once.
 *
 * @param attempts the version of each writer's latest attempt that changed the key, in ascending order
 * @param floor the lineage says nothing of attempts up to this version
 */
public record Lineage(List<Version> attempts, Version floor) {

    static final int MAX_ATTEMPTS = 128;

    /** About what one attempt takes on the heap. */
    static final int BYTES_IN_MEMORY = 40;

    /** How long a state remembers an attempt, in milliseconds. */
    static final long MEMORY_MS = 60_000;

    /** The floor above every attempt. It is never stored. */
    static final Version KNOWS_NOTHING = new Version(-1, -1);

    /** Whether the state was built from one of an operation's attempts. */
    public boolean listsAny(final List<Version> asked) {
        return !Collections.disjoint(attempts, asked);
    }

    /**
     * Whether one of these attempts is at or below the floor, so that the state may be built from it without listing
     * it.
     */
    public boolean mayHaveDroppedAny(final List<Version> asked) {
        return !asked.isEmpty() && Collections.min(asked).compareTo(floor) <= 0;
    }

    boolean lists(final Version attempt) {
        return attempts.contains(attempt);
    }

    /**
     * Adds an attempt, and drops the oldest ones.
     *
     * @param replacesOwn whether nobody will ask for the earlier attempts of its writer
     */
    Lineage with(final Version attempt, final boolean replacesOwn) {
        if (attempts.isEmpty()
                || (attempts.size() == 1
                        && replacesOwn
                        && Ballots.writerOf(attempts.get(0)) == Ballots.writerOf(attempt))) {
            return new Lineage(List.of(attempt), floor);
        }
        final List<Version> next = new ArrayList<>(attempts.size() + 1);
        for (int i = 0; i < attempts.size(); i++) {
            final Version earlier = attempts.get(i);
            if (!replacesOwn || Ballots.writerOf(earlier) != Ballots.writerOf(attempt)) {
                next.add(earlier);
            }
        }
        next.add(attempt);
        Version nextFloor = floor;
        while (next.size() > MAX_ATTEMPTS || Ballots.wallMsOf(attempt) - Ballots.wallMsOf(next.get(0)) > MEMORY_MS) {
            nextFloor = Ballots.max(nextFloor, next.remove(0));
        }
        return new Lineage(next, nextFloor);
    }
}
