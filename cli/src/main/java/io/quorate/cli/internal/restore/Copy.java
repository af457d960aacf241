package io.quorate.cli.internal.restore;

import io.quorate.node.NodeConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingSnapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One member's data at one point in time: a backup, or a running node. */
final class Copy {

    /**
     * Where the data comes from.
     *
     * @param history the id of the cluster's history; null if the release that wrote the data has none
     * @param isComplete whether the store had all the keys that it owns in that ring; false in a cluster whose restore has not ended
     */
    record Origin(
            String member,
            @Nullable UUID history,
            RingFingerprint fingerprint,
            RingSnapshot ring,
            boolean isComplete) {}

    /**
     * When the copy was made.
     *
     * @param isExact false if the copy may be older than {@code timeMs}
     * @param graceMs the time after which its cluster may have purged a tombstone
     * @param atomicPurgedUpTo its cluster had purged no record of an atomic key with a higher timestamp
     * @param clockReset the number of the latest reset of its cluster's clock, or 0
     */
    record Age(long timeMs, boolean isExact, long graceMs, long atomicPurgedUpTo, long clockReset) {
        /** The age of a running node. Its cluster purges a tombstone only when no replica has an older version. */
        static final Age LIVE = new Age(0, true, NodeConfig.KEEP_TOMBSTONES);

        Age(final long timeMs, final boolean isExact, final long graceMs) {
            this(timeMs, isExact, graceMs, 0);
        }

        Age(final long timeMs, final boolean isExact, final long graceMs, final long atomicPurgedUpTo) {
            this(timeMs, isExact, graceMs, atomicPurgedUpTo, 0);
        }
    }

    private final String name;
    private final String identity;
    private final Origin origin;
    private final Age age;
    private final Records records;
    private final int memberIndex;
    private final Map<TokenRange, String> damage = new LinkedHashMap<>();
    private boolean hasOnlyFormerRanges;

    /**
     * Describes a copy.
     *
     * @param name the name shown to the operator
     * @param identity differs between any two copies with different records
     */
    Copy(final String name, final String identity, final Origin origin, final Age age, final Records records) {
        this.name = name;
        this.identity = identity;
        this.origin = origin;
        this.age = age;
        this.records = records;
        this.memberIndex = origin.ring().indexOf(origin.member());
    }

    String name() {
        return name;
    }

    String identity() {
        return identity;
    }

    Origin origin() {
        return origin;
    }

    Age age() {
        return age;
    }

    Records records() {
        return records;
    }

    /**
     * Returns the member's rank among the replicas of a token, or -1 if it was not a replica. Keys that it holds
     * without being a replica may have been deleted long ago.
     */
    int rankAt(final long token) {
        final RingSnapshot ring = origin.ring();
        final int slot = ring.slotOf(token);
        final int rank = ring.rankOf(slot, memberIndex);
        final int formerRanks = ring.formerReplicas(slot);
        return hasOnlyFormerRanges && rank >= 0 && formerRanks != 0 && (formerRanks & (1 << rank)) == 0 ? -1 : rank;
    }

    /** {@return the same data, as a copy that vouches for no key} */
    Copy asIncomplete() {
        final Copy copy = new Copy(
                name,
                identity,
                new Origin(origin.member(), origin.history(), origin.fingerprint(), origin.ring(), false),
                age,
                records);
        copy.hasOnlyFormerRanges = hasOnlyFormerRanges;
        return copy;
    }

    /** For a member that still pulls the ranges that a change gives it. It counts only for those that it had before. */
    void limitToFormerRanges() {
        hasOnlyFormerRanges = true;
    }

    /**
     * Whether the copy has every write that its member acknowledged for a token. Only then is a missing key evidence.
     */
    boolean vouchesFor(final long token) {
        return origin.isComplete()
                && rankAt(token) >= 0
                && damage.keySet().stream().noneMatch(range -> range.has(token));
    }

    void noteDamage(final long firstToken, final long lastToken, final String problem) {
        damage.putIfAbsent(new TokenRange(firstToken, lastToken), problem);
    }

    /** {@return the ranges that could not be read so far, and why} */
    Map<TokenRange, String> damage() {
        return damage;
    }

    /**
     * Whether the copy may be of the cluster with this history and these members. Without history IDs, only the member
     * names can be compared. A new cluster may reuse the names, but it has rarely purged anything yet.
     */
    boolean mayBeOf(final @Nullable UUID history, final List<String> members) {
        return (origin.history() != null && history != null)
                ? history.equals(origin.history())
                : members.stream().anyMatch(member -> origin.ring().indexOf(member) >= 0);
    }

    /** Whether the two copies may come from the same cluster: true unless there is evidence against it. */
    boolean mayShareClusterWith(final Copy other) {
        final Origin theirs = other.origin;
        if (!settingsOf(origin).equals(settingsOf(theirs))) {
            return false;
        }
        if (origin.history() != null && theirs.history() != null) {
            return origin.history().equals(theirs.history());
        }
        return origin.ring().epoch() == theirs.ring().epoch()
                ? origin.fingerprint().equals(theirs.fingerprint())
                : origin.ring().nodes().stream().anyMatch(node -> theirs.ring().indexOf(node.name()) >= 0);
    }

    private static RingFingerprint settingsOf(final Origin origin) {
        return origin.fingerprint().withMembers(List.of(), List.of());
    }
}
