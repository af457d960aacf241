package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespReply;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.ring.RingStateFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys by which a server is a member of a cluster, as they were when they were read.
 *
 * @param store the identity of its data, null for none
 * @param ring the ring, null for none
 * @param facts the cluster's facts; null for none, as in a cluster that a release without them has bootstrapped
 * @param marks how far its store and those of the others have come, null if nobody has made a mark yet
 * @param atomicVote whether its store votes on atomic keys
 * @param ledger what scripts count on the server
 */
public record Marker(
        @Nullable StoreId store,
        @Nullable RingState ring,
        @Nullable Facts facts,
        @Nullable Marks marks,
        AtomicVote atomicVote,
        Ledger ledger) {

    /** What the keys hold if they are not these, with the fix. */
    static final String FOREIGN = "its keys " + String.join(", ", Script.MARKER_KEYS)
            + " hold something else: delete them if the server belongs to no ring";

    static final String LATER_RELEASE = "a later release of Quorate has written its keys " + Script.FACTS_KEY + " and "
            + Script.MARKS_KEY + ": upgrade this program";

    private static final int LEDGER = 5;

    /** Reads the values of {@link Script#MARKER_KEYS}. An {@link IllegalArgumentException} says why they are no marker, and the fix. */
    static Marker decode(final RespReply reply) {
        if (reply.size() != Script.MARKER_KEYS.size() || (reply.length(0) != 0 && reply.length(0) != StoreId.BYTES)) {
            throw new IllegalArgumentException(FOREIGN);
        }
        final ByteBuffer buffer = reply.buffer();
        final StoreId store = reply.length(0) == 0 ? null : StoreId.read(buffer, reply.offset(0));
        try {
            return new Marker(
                    store,
                    reply.length(1) == 0 ? null : RingStateCodec.decode(buffer, reply.offset(1), reply.length(1)),
                    reply.length(2) == 0 ? null : Facts.parse(reply.text(2), store),
                    reply.length(3) == 0 ? null : Marks.read(buffer.slice(reply.offset(3), reply.length(3)), store),
                    AtomicVote.read(buffer, reply.offset(4), reply.length(4), store),
                    Ledger.read(
                            reply.length(LEDGER) == 0
                                    ? ByteBuffer.allocate(0)
                                    : buffer.slice(reply.offset(LEDGER), reply.length(LEDGER))));
        } catch (final RingStateFormatException e) {
            throw new IllegalArgumentException(FOREIGN, e);
        }
    }

    /** The store of a server that is known to have one. */
    public StoreId requireStore() {
        return Objects.requireNonNull(store, "no store");
    }

    /** The ring of a server that is known to have one. */
    public RingState requireRing() {
        return Objects.requireNonNull(ring, "no ring");
    }

    /** The ring with what a client's engine needs of the facts; null if there is no ring. */
    @Nullable
    RingState ringWithFacts() {
        return ring == null || facts == null
                ? ring
                : ring.withCluster(new ClusterFacts(facts.history(), facts.writeQuorum()));
    }

    /** Whether the server has this store, perhaps with another epoch. */
    boolean hasStore(final StoreId other) {
        return store != null && store.high() == other.high() && store.low() == other.low();
    }

    /**
     * Whether a change of members has given the store its epoch, but not its ring. Clients of every release then find
     * their requests refused as stale, and wait for the ring. A member that has left stays so.
     */
    public boolean isFenced() {
        return store != null && ring != null && store.epoch() > ring.epoch();
    }

    /** The server's name in its ring, null if it has none. */
    @Nullable
    public String name() {
        return ring == null ? null : ring.selfName();
    }

    public List<NodeDescriptor> members() {
        return ring == null ? List.of() : ring.nodes();
    }

    /** Where a member is, by this server's ring; null if it is none. */
    @Nullable
    public String addressOf(final @Nullable String member) {
        return members().stream()
                .filter(node -> node.name().equals(member))
                .map(NodeDescriptor::address)
                .findFirst()
                .orElse(null);
    }

    /** Whether the server has a ring of the same epoch and members, for clients with the same settings. */
    public boolean isOf(final RingState other) {
        return ring != null
                && ring.epoch() == other.epoch()
                && ring.nodes().equals(other.nodes())
                && Objects.equals(ring.fingerprintText(), other.fingerprintText());
    }

    /** Whether two servers are known to belong to different clusters. Without a history, only the names of the members can tell. */
    public boolean isForeignTo(final Marker other) {
        if (facts != null && other.facts != null) {
            return !facts.history().equals(other.facts.history());
        }
        return ring != null
                && other.ring != null
                && members().stream().allMatch(member -> other.addressOf(member.name()) == null);
    }

    /**
     * Whether another server's marker is evidence about this server's cluster. A server that knows its history ignores
     * those that do not.
     */
    boolean believes(final Marker other) {
        return other.ring != null && !isForeignTo(other) && (facts == null || other.facts != null);
    }

    /** The cluster, for people. */
    public String cluster() {
        return (facts == null ? "" : "history " + facts.history() + ", ") + "members "
                + members().stream().map(NodeDescriptor::name).toList();
    }

    /** Whether the other members were asked about this process of the server. */
    boolean isVouchedFor(final long process) {
        return marks != null && marks.process() == process && marks.vouched();
    }

    /** The number of marks in the files from which this process of the server started; 0 if it is not known to have been restarted. */
    long countAtStartOf(final long process) {
        return marks == null ? 0 : marks.countAtStartOf(process);
    }

    long markCount() {
        return marks == null ? 0 : marks.count();
    }

    /** The latest that this server knows of a member, which may be itself; null for nothing. */
    @Nullable
    public Sighting sightingOf(final String member) {
        if (marks == null || store == null) {
            return null;
        }
        return member.equals(name())
                ? new Sighting(member, store.epoch(), marks.count(), store.tag(), marks.process())
                : marks.others().get(member);
    }

    /** What other servers know of this one's fellow members, and it does not. */
    List<Sighting> newsFrom(final Collection<Marker> others) {
        final List<Marker> believed = others.stream().filter(this::believes).toList();
        final List<Sighting> news = new ArrayList<>();
        for (final NodeDescriptor member : members()) {
            Sighting latest = sightingOf(member.name());
            boolean isNews = false;
            for (final Marker other : believed) {
                final Sighting seen = other.sightingOf(member.name());
                // A store of epoch 0 has never voted, and displaces none.
                if (seen != null && seen.epoch() != 0 && (latest == null || seen.isLaterThan(latest))) {
                    latest = seen;
                    isNews = true;
                }
            }
            if (isNews && latest != null && !member.name().equals(name())) {
                news.add(latest);
            }
        }
        return news;
    }
}
