package io.quorate.node.internal.pull;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.StoreRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The pulls of one plan, one for each source. Only one runs at a time.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class Pulls {

    private final Puller puller;
    private final LocalStore store;
    private final Peers peers;
    private final long bytesPerSecond;
    private final Map<String, StorePull> byMember = new TreeMap<>();
    private final Set<String> ended = new LinkedHashSet<>();
    private @Nullable StorePull current;

    public Pulls(final Puller puller, final LocalStore store, final Peers peers, final long bytesPerSecond) {
        this.puller = puller;
        this.store = store;
        this.peers = peers;
        this.bytesPerSecond = bytesPerSecond;
    }

    public void clear() {
        byMember.clear();
        ended.clear();
        current = null;
    }

    /** Adds a source. If it still has the same store, what has been pulled from it so far counts. */
    public void add(final StoreRecord source, final List<Range> ranges) {
        final String member = source.member();
        final StorePull before = byMember.get(member);
        if (before == null || !before.isOf(source)) {
            ended.remove(member);
            byMember.put(member, new StorePull(puller, store, peers, source, ranges, bytesPerSecond));
        }
    }

    /**
     * Starts or resumes a pull from one of these members, unless one is running. Returns whether one is running now.
     */
    public boolean next(final Set<String> members) {
        for (final String member : members) {
            final StorePull next = byMember.get(member);
            if (current == null && next != null && !ended.contains(member)) {
                current = next;
                next.resume();
                return true;
            }
        }
        return current != null;
    }

    public void pause(final String member) {
        if (current != null && current.isFrom(member)) {
            current = null;
        }
    }

    public void end(final String member) {
        ended.add(member);
        current = null;
    }

    public boolean isCurrent(final StorePull pull) {
        return current == pull;
    }

    public boolean isIdle() {
        return current == null;
    }

    /** The members from which everything has been pulled. */
    public Set<String> ended() {
        return ended;
    }

    /** The ranges that finished sources could not read, by member. */
    public Map<String, List<Range>> gaps() {
        final Map<String, List<Range>> gaps = new TreeMap<>();
        byMember.forEach((member, pull) -> {
            if (ended.contains(member) && !pull.gaps().isEmpty()) {
                gaps.put(member, pull.gaps());
            }
        });
        return gaps;
    }

    /** Describes the damage at the sources; null if there is none. */
    @Nullable
    public String damage() {
        final List<String> parts = new ArrayList<>();
        gaps().forEach((member, ranges) -> parts.add(
                member + " cannot read its records with tokens " + ranges.get(0).text()
                        + (ranges.size() == 1 ? "" : " and in " + (ranges.size() - 1) + " more ranges")));
        return parts.isEmpty() ? null : String.join(", ", parts);
    }

    /** Drops the pull from a member, so that its ranges have to be pulled again. */
    public void drop(final String member) {
        pause(member);
        ended.remove(member);
        byMember.remove(member);
    }

    /** How far the running pull is; null if there is none. */
    @Nullable
    public String progress() {
        return current == null ? null : current.progress();
    }
}
