package io.quorate.cli.internal.restore;

import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import io.quorate.server.grpc.internal.calls.RestoreCalls.Description;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The cluster that receives the records. Each record goes to all replicas of its key, so that no repair is needed
 * afterwards. Not thread-safe.
 */
final class Destination implements AutoCloseable {

    private static final int MAX_CONCURRENT_CALLS = 32;
    private static final long INIT_PAUSE_MS = 100;
    private static final String COMPLETE = "-complete";

    private final RestoreCounts counts = new RestoreCounts();
    private final RingState state;
    private final RingSnapshot ring;
    private final long connectedMs = System.currentTimeMillis();
    private final Duration timeout;
    private boolean wasUnused = true;
    private boolean awaitsInit = true;
    private boolean isRestoring;

    /** Whether another run had marked a member when this one began. That run may still be writing. */
    private boolean wasMarked;

    /** What the members' marks say of earlier runs: whose records they have written, and whether all of them. */
    private final Set<String> labels = new HashSet<>();

    /** The members that have been written to, and do not refuse clients. */
    private int usedCount;

    /** By node index. */
    private final List<Member> members = new ArrayList<>();

    private final ExecutorService callers = Executors.newFixedThreadPool(MAX_CONCURRENT_CALLS, task -> {
        final Thread thread = new Thread(task, "quorate-restore");
        thread.setDaemon(true);
        return thread;
    });

    /** Connects to all members, and waits until they accept records, unless all wait for a first start. */
    Destination(final MemberFinder nodes, final RingState state, final Placements placements) {
        if (!state.former().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the members of the cluster are changing: let 'quorate cluster resume' end that, then restore");
        }
        this.state = state;
        this.timeout = nodes.timeout();
        this.ring = placements.of(state, "the cluster to restore into");
        final Map<String, MemberAnswer> answers = nodes.find(ring.nodes());
        final Map<String, RestoreCalls> found = new LinkedHashMap<>();
        for (final NodeDescriptor node : ring.nodes()) {
            try {
                final RestoreCalls calls = Objects.requireNonNull(answers.get(node.name()))
                        .orElseThrow()
                        .calls();
                awaitsInit &= calls.awaitsInit();
                found.put(node.name(), calls);
            } catch (final IOException e) {
                throw unfit(node.name(), e);
            }
        }
        found.forEach(this::addMember);
    }

    private void addMember(final String name, final RestoreCalls calls) {
        try {
            if (!awaitsInit) {
                calls.write(state, List.of());
            }
            members.add(new Member(name, calls, calls.describe()));
            final boolean isUnused = calls.isUnused();
            final boolean isMarked = calls.isRestoring();
            wasUnused &= isUnused;
            isRestoring |= isMarked;
            wasMarked |= isMarked;
            labels.add(calls.restoreLabel());
            usedCount += isUnused || isMarked ? 0 : 1;
        } catch (final IOException e) {
            throw unfit(name, e);
        }
    }

    private static CommandFailure unfit(final String name, final IOException cause) {
        return new CommandFailure(
                ExitCode.CANNOT_CONNECT,
                name + " takes no records: " + cause.getMessage()
                        + "; a restore needs all members up and voting, and nothing was written",
                cause);
    }

    /**
     * Whether the cluster may have served clients since it got its first record. An unfinished restore rules that out, unless so many members
     * do not refuse clients that they make a quorum. A member that was rebuilt meanwhile is one of them.
     */
    boolean mayHaveServedClients() {
        return isRestoring ? usedCount > ring.replicaCount() / 2 : !wasUnused;
    }

    /** Whether an unfinished restore has written the records of other sources. Those may include keys that these have deleted. */
    boolean hasRecordsOfOtherThan(final String sources) {
        return !wasUnused && labels.stream().anyMatch(label -> !label.isEmpty() && !label.startsWith(sources));
    }

    /** Whether an earlier run has written all records of these sources, so that only some marks are left of it. */
    boolean hasAllRecordsOf(final String sources) {
        return labels.contains(sources + COMPLETE);
    }

    /** Whether a client has slipped in before {@link #refuseClientsIfNew} took effect. If so, the members serve clients again. */
    boolean yieldToEarlyClient() throws IOException {
        for (final Member member : members) {
            if (wasUnused && !member.calls.isUnused()) {
                if (!wasMarked) {
                    serveClients();
                }
                return true;
            }
        }
        return false;
    }

    /** Bootstraps a cluster that waits for it, and returns when all members vote. They must refuse clients by now. */
    void initIfWaiting() throws IOException, InterruptedException {
        if (!awaitsInit) {
            return;
        }
        final RestoreCalls first = members.get(0).calls;
        final long startNs = System.nanoTime();
        while (first.awaitsInit()) {
            if (System.nanoTime() - startNs >= timeout.toNanos()) {
                throw new IOException(
                        "the members cannot start their cluster, and 'quorate ring' tells what they wait for");
            }
            first.initCluster();
            TimeUnit.MILLISECONDS.sleep(INIT_PAUSE_MS);
        }
        for (final Member member : members) {
            member.calls.write(state, List.of());
        }
    }

    /**
     * Makes the members refuse clients if the cluster has nothing of its own to serve: it is unused, or an earlier restore has not ended.
     *
     * @return whether they refuse them
     */
    boolean refuseClientsIfNew(final String sources) throws IOException {
        if (wasUnused || isRestoring) {
            setRestoring(true, sources);
        }
        return isRestoring;
    }

    /** After a restore that has written nothing. What an earlier one has left incomplete stays hidden. */
    void serveClientsIfEmpty() throws IOException {
        boolean isEmpty = wasUnused;
        for (final Member member : members) {
            isEmpty = isEmpty && member.calls.isUnused();
        }
        if (isEmpty) {
            serveClients();
        }
    }

    /** Notes on all members that every record is written, before any serves clients. So a run that is stopped in between can be finished. */
    void finish(final String sources) throws IOException {
        if (isRestoring) {
            setRestoring(true, sources + COMPLETE);
        }
        serveClients();
    }

    void serveClients() throws IOException {
        if (isRestoring) {
            setRestoring(false, "");
        }
    }

    private void setRestoring(final boolean value, final String label) throws IOException {
        for (final Member member : members) {
            try {
                member.calls.setRestoring(value, label);
            } catch (final IOException e) {
                throw new IOException(member.name + " cannot note the state of the restore: " + e.getMessage(), e);
            }
        }
        isRestoring = value;
    }

    /** {@return each member's description of itself} */
    List<Description> descriptions() {
        return members.stream().map(member -> member.description).toList();
    }

    boolean isOriginOf(final Source source) {
        return descriptions().stream().anyMatch(node -> source.isOf(node.history()));
    }

    /** When the oldest backup of this very cluster in a source was made: 0 if there is none, and 1 if one may be of any age. */
    long oldestOwnBackupMs(final Source source) {
        return source.copies().stream()
                .filter(copy -> !copy.age().equals(Copy.Age.LIVE))
                .filter(copy -> descriptions().stream().anyMatch(node -> copy.mayBeOf(node.history(), names())))
                .mapToLong(copy -> copy.age().isExact() ? copy.age().timeMs() : 1)
                .min()
                .orElse(0);
    }

    /** Tells which records of a source this cluster may have deleted without a trace. */
    Predicate<PeerEntry> forgottenOf(final Source source) {
        final boolean isOrigin = isOriginOf(source);
        final long purgedUpTo = descriptions().stream()
                .map(Description::atomicPurgedUpTo)
                .max(Long::compareUnsigned)
                .orElseThrow();
        return record -> isOrigin
                && RecordImport.mayBeDeleted(record, purgedUpTo, connectedMs - HybridLogicalClock.DEFAULT_MAX_AHEAD_MS);
    }

    RestoreCounts counts() {
        return counts;
    }

    List<String> names() {
        return members.stream().map(member -> member.name).toList();
    }

    /** {@return an identity that changes with the ring, and when a member loses its store} */
    String identity() {
        return state.epoch() + " " + state.fingerprintText() + " "
                + descriptions().stream().map(Description::store).toList();
    }

    /** Whether a record can be added before the next {@link #flush}. */
    boolean hasCapacityFor(final PeerEntry record) {
        return replicasOf(record).stream().allMatch(member -> member.batch.hasCapacityFor(record));
    }

    /** Buffers a record for the next {@link #flush}. */
    void add(final PeerEntry record) throws IOException {
        for (final Member member : replicasOf(record)) {
            member.add(record);
        }
    }

    /**
     * Returns when every added record is durable on all its replicas. Each call to a member has its own deadline.
     *
     * @param refusesDeleted whether to fail if the cluster has forgotten more than {@link #forgottenOf} knows
     * @param backupMs fail once the cluster has purged the tombstones of deletes since this time; 0 not to
     */
    void flush(final boolean refusesDeleted, final long backupMs) throws IOException, InterruptedException {
        final List<Callable<Member>> calls = members.stream()
                .filter(member -> !member.batch.isEmpty())
                .<Callable<Member>>map(member -> () -> member.send(state, refusesDeleted, backupMs, counts))
                .toList();
        for (final Future<Member> call : callers.invokeAll(calls)) {
            try {
                call.get();
            } catch (final ExecutionException e) {
                throw new IOException(
                        e.getCause() == null ? e.getMessage() : e.getCause().getMessage(), e);
            }
        }
        counts.endBatch();
    }

    private List<Member> replicasOf(final PeerEntry record) {
        final int slot = ring.slotOf(ring.hash(record.key(), 0, record.key().length));
        final List<Member> replicas = new ArrayList<>(ring.replicaCount());
        for (int rank = 0; rank < ring.replicaCount(); rank++) {
            replicas.add(members.get(ring.replica(slot, rank)));
        }
        return replicas;
    }

    @Override
    public void close() {
        callers.shutdownNow();
    }

    /** A member, and its batch of unsent records. */
    private static final class Member {
        private final String name;
        private final RestoreCalls calls;
        private final Description description;
        private final RecordBatch batch;

        Member(final String name, final RestoreCalls calls, final Description description) {
            this.name = name;
            this.calls = calls;
            this.description = description;
            this.batch = new RecordBatch(description.maxValueBytes());
        }

        void add(final PeerEntry record) throws IOException {
            // The node checks this too, but gRPC would refuse an oversized message first, with an unhelpful error.
            final String problem =
                    RecordImport.problemOf(record, description.maxKeyBytes(), description.maxValueBytes());
            if (problem != null) {
                throw new IOException(name + " needs the limits of the old cluster's nodes: " + problem);
            }
            batch.add(record);
        }

        Member send(final RingState ring, final boolean refusesDeleted, final long backupMs, final RestoreCounts counts)
                throws IOException {
            final List<PeerEntry> records = batch.take();
            try {
                counts.add(records, calls.importRecords(ring, records, refusesDeleted, backupMs));
            } catch (final IOException e) {
                throw new IOException(name + " takes no records: " + e.getMessage(), e);
            }

            return this;
        }
    }
}
