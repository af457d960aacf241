package io.quorate.transport.redis.internal;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.scan.NameLister;
import io.quorate.error.ErrorDetails;
import io.quorate.error.RingMismatchException;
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
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names of records that may have a value, for scans. Only a get tells whether they have.
 *
 * <p><b>Guarantee.</b> It reads enough members to meet every write quorum, so it names each key that had a value throughout. Redis lists keys in
 * no order, so a name may come several times.
 *
 * <p><b>Threads.</b> One at a time; methods block. Clients may keep working.
 */
public final class RedisNames implements NameLister.Names {
    /** Each start lists all keys again, so servers that keep failing must not cause new ones for ever. */
    private static final int MOST_STARTS = 4;

    private final Replication replication;
    private final RedisTransportOptions options;
    private final Env env;
    private @Nullable Pass paused;
    private @Nullable Marker cluster;
    private int startCount;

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
     * Scans the members one after the other. If one fails, the next takes its place. If too few are left, it looks at all members anew and starts
     * over, since they may have restarted one by one, or have a new ring.
     *
     * @param seeds some members, which know the others
     * @throws IllegalArgumentException if the client's gets could miss a write
     */
    @Override
    public boolean resume(final List<NodeDescriptor> seeds, final NameLister.Visitor visitor)
            throws IOException, InterruptedException {
        Pass pass = paused;
        paused = null;
        startCount = pass == null ? 0 : startCount;
        while (true) {
            try (Operator operator = new Operator(options)) {
                if (pass == null) {
                    startCount++;
                    pass = new Pass(operator, seeds);
                }
                final boolean isComplete = pass.proceed(operator, visitor);
                paused = isComplete ? null : pass;
                return isComplete;
            } catch (final IOException e) {
                if (pass == null || pass.pageCount == 0 || startCount == MOST_STARTS) {
                    throw e;
                }
                pass = null;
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

    /** One reading of a quorum of the members, as a survey has found them. The survey's connections are not used again. */
    private final class Pass {
        private final Forwarding forwarding;
        private final RingState ring;
        private final Survey survey;
        private final List<String> problems;
        private final List<Server> voters = new ArrayList<>();
        private final @Nullable Facts facts;
        private final int needed;
        private final RingSnapshot placed;

        /** So many of the first voters have been read to the end. */
        private int scannedCount;

        private @Nullable Place place;
        private long pageCount;

        Pass(final Operator operator, final List<NodeDescriptor> seeds) throws IOException, InterruptedException {
            final Marker newest = Survey.newest(operator, seeds);
            // The servers may have restarted empty. Their keys are not the rest of this scan.
            if (cluster != null && newest.isForeignTo(cluster)) {
                throw new RingMismatchException(
                        "the scan has ended, since the servers now belong to another cluster: start it again",
                        ErrorDetails.PERMANENT);
            }
            cluster = newest;
            this.forwarding = operator.forwarding();
            this.ring = newest.requireRing();
            this.survey = Survey.of(operator, newest.members());
            survey.requireMembersOf(newest);
            this.problems = new ArrayList<>(survey.problems());
            for (final Server server : survey.servers()) {
                final String problem = problemOf(server, survey, ring);
                if (problem == null) {
                    voters.add(server);
                } else {
                    problems.add(server.address() + ": " + problem);
                }
            }
            this.facts = Survey.facts(voters);
            this.needed = sourcesNeeded(Placement.replicaCount(ring), facts);
            this.placed = RingSnapshot.build(ring.nodes(), replication.ring(), ring.epoch());
            Placement.requireSettings(ring, replication.ring());
            requireQuorum(placed, voters, needed, problems);
            // Of no server, so this only checks a prefix that is recorded. A wrong one is no lack of a quorum.
            Survey.keyPrefix(facts, List.of(), options, env);
        }

        /** Returns false at a pause. */
        boolean proceed(final Operator operator, final NameLister.Visitor visitor)
                throws IOException, InterruptedException {
            operator.use(forwarding);
            while (!cover(placed, voters.subList(0, scannedCount), needed)) {
                final Server voter = voters.get(scannedCount);
                final long pagesBefore = pageCount;
                final OperatorLink link = operator.dial(voter.node());
                try {
                    if (!scanOne(voter, new Server(link), visitor)) {
                        return false;
                    }
                    scannedCount++;
                    place = null;
                } catch (final IOException e) {
                    // A connection that has worked may only have been lost, so the server gets another.
                    if (pageCount == pagesBefore || place == null) {
                        place = null;
                        problems.add(String.valueOf(e.getMessage()));
                        voters.remove(scannedCount);
                        requireQuorum(placed, voters, needed, problems);
                    }
                } finally {
                    link.close();
                }
            }
            return true;
        }

        /** Reads on from the place, which it moves. Returns false at a pause. */
        private boolean scanOne(final Server surveyed, final Server server, final NameLister.Visitor visitor)
                throws IOException, InterruptedException {
            server.refuseIf(problemOf(server, survey, ring));
            final boolean isUnchanged =
                    server.marker().hasStore(surveyed.marker().requireStore())
                            && ServerChecks.process(server.info()) == ServerChecks.process(surveyed.info());
            server.refuseIf(isUnchanged ? null : "it has restarted, or lost its data");
            // A cursor of Redis is valid in one process only. If that cannot be told, it is trusted on one connection.
            final boolean mayResume = server.info().field("run_id") != null;
            Place at = place != null
                    ? place
                    : new Place(Survey.keyPrefix(facts, List.of(server), options, env), StoreFiller.FIRST_PAGE, false);
            while (!at.isAtEnd) {
                at = readPage(server, at, visitor);
                pageCount++;
                place = mayResume ? at : null;
                if (!visitor.endPage(server.address()) && mayResume) {
                    return false;
                }
            }
            // It may have evicted keys meanwhile.
            server.refresh();
            server.refuseIf(problemOf(server, survey, ring));
            return true;
        }
    }

    /** How far a server has been read. */
    private record Place(String keyPrefix, String cursor, boolean isAtEnd) {}

    private static Place readPage(final Server server, final Place at, final NameLister.Visitor visitor)
            throws IOException, InterruptedException {
        final byte[] prefix = at.keyPrefix.getBytes(StandardCharsets.US_ASCII);
        final StoreFiller.Page page = StoreFiller.Page.pull(
                server.link(), server.marker().requireStore(), at.cursor, RecordNames.ALL.pattern(prefix));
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
        return new Place(at.keyPrefix, page.cursor(), page.cursor().equals(StoreFiller.FIRST_PAGE));
    }
}
