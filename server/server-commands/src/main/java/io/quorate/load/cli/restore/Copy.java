package io.quorate.load.cli.restore;

import io.quorate.node.NodeConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingSnapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What one member held at one time: a backup, or a running node. */
final class Copy {

    /**
     * Whose data it is.
     *
     * @param history null if its release knows none
     * @param isComplete whether it had all its keys of that ring
     */
    record Origin(
            String member,
            @Nullable UUID history,
            RingFingerprint fingerprint,
            RingSnapshot ring,
            boolean isComplete) {}

    /**
     * When it was made.
     *
     * @param isExact false if it may be older
     * @param graceMs after how long its cluster may have forgotten a deleted key
     */
    record Age(long timeMs, boolean isExact, long graceMs) {
        /** Of a running node: a tombstone goes only when no replica has anything older. */
        static final Age LIVE = new Age(0, true, NodeConfig.KEEP_TOMBSTONES);
    }

    private final String name;
    private final String identity;
    private final Origin origin;
    private final Age age;
    private final Records records;
    private final int memberIndex;
    private final Map<TokenRange, String> damage = new LinkedHashMap<>();

    /**
     * Describes a copy.
     *
     * @param name what the operator calls it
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

    /** The member's rank among the replicas of a token; -1 if it was none. What it holds of such tokens may have been deleted long ago. */
    int rankAt(final long token) {
        final RingSnapshot ring = origin.ring();
        return ring.rankOf(ring.slotOf(token), memberIndex);
    }

    /** Whether it has all that its member had acknowledged for a token, so that a missing key means something. */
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

    /** Whether nothing says that the two are of different clusters. */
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
