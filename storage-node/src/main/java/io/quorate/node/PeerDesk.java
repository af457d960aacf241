package io.quorate.node;

import io.quorate.node.StoreRoster.Phase;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Answers what other members ask of a node.
 *
 * <p><b>Threads.</b> Thread-safe; may wait for the disk.
 */
final class PeerDesk {

    private final StorageNode node;
    private final StoreRoster roster;

    PeerDesk(final StorageNode node, final StoreRoster roster) {
        this.node = node;
        this.roster = roster;
    }

    PeerAnswer answer(final PeerCall call) {
        final StoreRecord from = call.from();
        final StoreRecord remembered = roster.of(from.member());
        if (call.fence()) {
            // Before the answer, and so before the first page is read.
            roster.fence(from);
        } else if (call.votes()) {
            roster.learn(List.of(from));
        }
        final ServedRing served = node.served();
        final Standing standing = served.hasLeft ? Standing.ASKING : served.standing;
        final boolean votes = standing == Standing.VOTES;
        final StoreRecord known = roster.of(from.member());
        final boolean knowsAsker = known != null && known.isSameStore(from);
        final long epoch = served.epoch;
        final List<PeerEntry> entries = new ArrayList<>();
        // In an older ring, this node may still acknowledge writes that the asking one would miss.
        final boolean serves = call.ringEpoch() == 0 || call.ringEpoch() == epoch;
        final boolean asksForKeys = call.limitCount() > 0;
        // What it pulls may be older than what it would tell or forget.
        final boolean isHelped = votes
                && knowsAsker
                && serves
                && (call.keys().isEmpty() || !node.pulls().isPulling());
        final byte[] next =
                isHelped && asksForKeys ? node.page(call.start(), call.end(), call.limitCount(), true, entries) : null;
        if (isHelped && call.forgets()) {
            final List<PeerEntry> old = call.keys().stream()
                    .filter(key -> node.isPastGrace(key.timestamp()))
                    .toList();
            // Whether they are gone shows when they are looked for again.
            node.forget(old, gone -> {});
        } else if (isHelped) {
            node.lookUp(call.keys(), entries);
        }
        final RangeDigests digests = call.digests();
        final OptionalLong equalParts = isHelped && digests != null ? compare(digests, call) : OptionalLong.of(0);
        final Phase phase = roster.phase();
        return new PeerAnswer(
                roster.self(),
                standing,
                phase == Phase.NEW,
                phase == Phase.VOTED,
                remembered,
                knowsAsker,
                asksForKeys || digests != null || !call.keys().isEmpty() ? List.of() : roster.others(),
                epoch,
                isHelped && equalParts.isPresent(),
                entries,
                next,
                PeerAnswer.checksumOf(entries),
                equalParts.orElse(0),
                node.config().tombstoneGraceMs());
    }

    /** Empty if the digests are of a tree, and this store has none. */
    private OptionalLong compare(final RangeDigests digests, final PeerCall call) {
        if (!digests.ofTree()) {
            return OptionalLong.of(digests.equalIn(node, call.start(), call.end()));
        }
        final HashTree tree = node.engine().hashTree();
        return tree == null ? OptionalLong.empty() : OptionalLong.of(digests.equalIn(tree, call.start(), call.end()));
    }
}
