package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.ring.RingSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts, for each range of the ring, how many replicas have a copy. */
final class Coverage {

    private static final long LAST_TOKEN = -1;

    /** A range with the same number of copies throughout. */
    record Part(TokenRange range, int copyCount) {}

    private final int neededCount;
    private final int neededPlainCount;
    private final List<Part> parts = new ArrayList<>();
    private final SortedSet<String> missingMembers = new TreeSet<>();

    Coverage(final Source source) {
        this.neededCount = source.neededCopies();
        this.neededPlainCount = source.neededPlainCopies();
        final RingSnapshot newest = source.newestRing();
        long first = 0;
        for (final long last : endsOfRanges(source.copies())) {
            final Set<String> members = membersAt(source.copies(), last);
            if (members.size() < neededCount) {
                noteMissing(newest, last, members);
            }
            add(new TokenRange(first, last), members.size());
            first = last + 1;
        }
    }

    /** Returns the tokens after which the number of copies may change. */
    private static SortedSet<Long> endsOfRanges(final List<Copy> copies) {
        final SortedSet<Long> ends = new TreeSet<>(Long::compareUnsigned);
        ends.add(LAST_TOKEN);
        copies.stream().map(copy -> copy.origin().ring()).distinct().forEach(ring -> {
            for (int slot = 0; slot < ring.tokenCount(); slot++) {
                ends.add(ring.token(slot));
            }
        });
        for (final Copy copy : copies) {
            for (final TokenRange damaged : copy.damage().keySet()) {
                ends.add(damaged.first() - 1);
                ends.add(damaged.last());
            }
        }
        return ends;
    }

    /**
     * Returns the replicas of a token that have a copy. During a membership change, a write has a quorum in the old
     * placement and in the new one, but not in a mix of both.
     */
    static Set<String> membersAt(final List<Copy> copies, final long token) {
        final Set<String> present = new HashSet<>();
        final Set<String> former = new HashSet<>();
        for (final Copy copy : copies) {
            if (copy.vouchesFor(token)) {
                final RingSnapshot ring = copy.origin().ring();
                final int rank = copy.rankAt(token);
                final int formerRanks = ring.formerReplicas(ring.slotOf(token));
                if (rank < ring.replicaCount()) {
                    present.add(copy.origin().member());
                }
                if (formerRanks == 0 || (formerRanks & (1 << rank)) != 0) {
                    former.add(copy.origin().member());
                }
            }
        }
        return former.size() > present.size() ? former : present;
    }

    private void noteMissing(final RingSnapshot ring, final long token, final Set<String> covered) {
        final int slot = ring.slotOf(token);
        for (int rank = 0; rank < ring.replicaCount(slot); rank++) {
            final String member = ring.node(ring.replica(slot, rank)).name();
            if (!covered.contains(member)) {
                missingMembers.add(member);
            }
        }
    }

    private void add(final TokenRange range, final int copyCount) {
        final int lastIndex = parts.size() - 1;
        if (lastIndex >= 0 && parts.get(lastIndex).copyCount() == copyCount) {
            parts.set(
                    lastIndex,
                    new Part(new TokenRange(parts.get(lastIndex).range().first(), range.last()), copyCount));
        } else {
            parts.add(new Part(range, copyCount));
        }
    }

    /** {@return all ranges, in the order of the ring} */
    List<Part> parts() {
        return parts;
    }

    /** {@return the ranges in which acknowledged writes may be missing} */
    List<Part> gaps() {
        return parts.stream().filter(part -> part.copyCount() < neededCount).toList();
    }

    /** {@return the members whose copies would close the gaps} */
    SortedSet<String> missingMembers() {
        return missingMembers;
    }

    int neededCount() {
        return neededCount;
    }

    /** {@return a line for each number of copies} */
    List<String> summary() {
        final Map<Integer, List<Part>> byCount = new TreeMap<>(Comparator.reverseOrder());
        parts.forEach(part -> byCount.computeIfAbsent(part.copyCount(), count -> new ArrayList<>())
                .add(part));
        final List<String> lines = new ArrayList<>();
        byCount.forEach((count, same) -> lines.add(shareOf(same) + " of the ring is covered "
                + Numbers.counted(count, "time") + ", in " + Numbers.counted(same.size(), "range") + ": "
                + verdictOn(count)));
        return lines;
    }

    boolean hasAllPlainKeys() {
        return parts.stream().allMatch(part -> part.copyCount() >= neededPlainCount);
    }

    private String verdictOn(final int copyCount) {
        if (copyCount >= neededCount) {
            return "has every acknowledged write";
        }
        if (copyCount >= neededPlainCount) {
            return "may lack acknowledged writes of atomic keys, but of no others";
        }
        return copyCount == 0 ? "keys are missing" : "may lack acknowledged writes";
    }

    /** Formats the share of some ranges; never rounds to 0% or 100%. */
    static String shareOf(final List<Part> some) {
        final double percent =
                100 * some.stream().mapToDouble(part -> part.range().share()).sum();
        if (some.size() == 1 && some.get(0).range().equals(new TokenRange(0, LAST_TOKEN))) {
            return "100%";
        }
        return percent < 0.1 ? "under 0.1%" : String.format(Locale.ROOT, "%.1f%%", Math.min(percent, 99.9));
    }
}
