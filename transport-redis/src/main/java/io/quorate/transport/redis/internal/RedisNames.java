package io.quorate.transport.redis.internal;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.scan.NameLister;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names of records that may have a value, for scans. Only a get tells whether they have.
 *
 * <p><b>Guarantee.</b> It reads enough members to meet every write quorum, so it names each key that had a value throughout. Redis lists keys in
 * no order, so a name may come several times.
 *
 * <p><b>Threads.</b> Immutable; methods block. Clients may keep working.
 */
public final class RedisNames {
    private final Replication replication;
    private final RedisTransportOptions options;
    private final Env env;

    /**
     * Prepares to scan.
     *
     * @param replication of the client that will get the keys
     * @param options how clients connect to the servers
     * @param env provides the time by which records are told from other programs' keys
     */
    public RedisNames(final Replication replication, final RedisTransportOptions options, final Env env) {
        this.replication = replication;
        this.options = options;
        this.env = env;
    }

    /**
     * Scans the members one after the other. If one fails, the next takes its place.
     *
     * @param seeds some members, which know the others
     * @param visitor gets the name of each record, as in {@code AtomicNames}, and whether it may hold a value
     * @throws IOException if too few members can be read to the end
     * @throws InterruptedException if the thread is interrupted
     * @throws IllegalArgumentException if the client's gets could miss a write
     */
    public void scan(final Collection<NodeDescriptor> seeds, final NameLister.Visitor visitor)
            throws IOException, InterruptedException {
        try (Operator operator = new Operator(options)) {
            final Marker newest = Survey.newest(operator, seeds);
            final RingState ring = newest.requireRing();
            final Survey survey = Survey.of(operator, newest.members());
            survey.requireMembersOf(newest);
            final List<String> problems = new ArrayList<>(survey.problems());
            final List<Server> voters = new ArrayList<>();
            for (final Server server : survey.servers()) {
                final String problem = problemOf(server, survey, ring);
                if (problem == null) {
                    voters.add(server);
                } else {
                    problems.add(server.address() + ": " + problem);
                }
            }
            final Facts facts = Survey.facts(voters);
            final int replicas = Placement.replicaCount(ring);
            final int needed = sourcesNeeded(replicas, facts);
            final RingSnapshot placed = RingSnapshot.build(ring.nodes(), replication.ring(), ring.epoch());
            Placement.requireSettings(ring, replication.ring());
            requireQuorum(placed, voters, needed, problems);
            // Of no server, so this only checks a prefix that is recorded. A wrong one is no lack of a quorum.
            Survey.keyPrefix(facts, List.of(), options, env);
            for (int scanned = 0; !cover(placed, voters.subList(0, scanned), needed); ) {
                final Server server = voters.get(scanned);
                try {
                    final String prefix = Survey.keyPrefix(facts, List.of(server), options, env);
                    scanOne(server, prefix.getBytes(StandardCharsets.US_ASCII), visitor);
                    // It may have evicted keys meanwhile.
                    server.refresh();
                    server.refuseIf(problemOf(server, survey, ring));
                    scanned++;
                } catch (final IOException e) {
                    problems.add(String.valueOf(e.getMessage()));
                    voters.remove(server);
                    requireQuorum(placed, voters, needed, problems);
                }
            }
        }
    }

    /** Whether every key has so many replicas among these servers. With zones, that may hold without a whole zone. */
    private static boolean cover(final RingSnapshot ring, final List<Server> servers, final int needed) {
        final int[] indices = servers.stream()
                .mapToInt(server -> ring.indexOf(server.node().name()))
                .toArray();
        return IntStream.range(0, ring.tokenCount())
                .allMatch(slot -> IntStream.of(indices)
                                .filter(index -> ring.rankOf(slot, index) >= 0)
                                .count()
                        >= needed);
    }

    private static void requireQuorum(
            final RingSnapshot ring, final List<Server> usable, final int needed, final List<String> problems)
            throws IOException {
        if (!cover(ring, usable, needed)) {
            throw new IOException("there is no quorum: " + needed + " members must be read for each key ("
                    + String.join("; ", problems) + ")");
        }
    }

    private int sourcesNeeded(final int replicas, final @Nullable Facts facts) {
        final int declared = facts == null ? Facts.UNKNOWN_QUORUM : facts.writeQuorum();
        final int needed = Math.max(
                Facts.sourcesNeeded(replicas, declared), Facts.sourcesNeeded(replicas, replication.writeQuorum()));
        if (replication.readQuorum() < needed) {
            throw new IllegalArgumentException("readQuorum=" + replication.readQuorum()
                    + " could miss keys of this cluster: raise it to " + needed);
        }
        return needed;
    }

    private static @Nullable String problemOf(final Server server, final Survey survey, final RingState ring) {
        final NoVote why = server.noVote(survey.markers());
        if (why != null) {
            return why.text();
        }
        if (server.marker().isFenced() || !server.marker().isOf(ring)) {
            return "it is amid a change of members";
        }
        return AtomicVote.isInUse(survey.servers()) && server.atomicVote() != AtomicVote.VOTING
                ? "it has no vote on atomic keys"
                : null;
    }

    private static void scanOne(final Server server, final byte[] prefix, final NameLister.Visitor visitor)
            throws IOException, InterruptedException {
        String cursor = StoreFiller.FIRST_PAGE;
        do {
            final StoreFiller.Page page = StoreFiller.Page.pull(
                    server.link(), server.marker().requireStore(), cursor, RecordNames.ALL.pattern(prefix));
            final ByteBuffer records = page.records();
            while (records.hasRemaining()) {
                final byte[] name = new byte[records.getInt()];
                // Negative if the page had no room for the record.
                final int length = records.getInt();
                records.get(name);
                if (RecordNames.ALL.includes(name)) {
                    visitor.visit(
                            Arrays.copyOfRange(name, prefix.length, name.length),
                            length < 0 || Records.state(records, records.position(), length) == ReplicaReply.VALUE);
                }
                records.position(records.position() + Math.max(0, length));
            }
            cursor = page.cursor();
        } while (!cursor.equals(StoreFiller.FIRST_PAGE));
    }
}
