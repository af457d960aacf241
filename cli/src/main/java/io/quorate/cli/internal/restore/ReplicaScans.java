package io.quorate.cli.internal.restore;

import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.scan.PageAnswer;
import io.quorate.engine.internal.scan.PageSource;
import io.quorate.node.RingPlace;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.transport.internal.fields.PageWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the pages of a scan from {@code Replica.Scan}, for members that cannot send them. An export is the only backup of nodes in memory, so it
 * must work before an upgrade and during it. It needs the role admin, and leaves every atomic key to a get.
 *
 * <p><b>Threads.</b> Thread-safe. Each member has a thread, which waits for its calls.
 */
public final class ReplicaScans implements PageSource, AutoCloseable {
    /** A page of {@code Replica.Scan} fits, so that no part of it is read twice. */
    private static final int PAGE_BYTES = 8 << 20;

    private final MemberFinder nodes;
    private final KeyHash hash;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        final Thread thread = new Thread(task, "quorate-replica-scan");
        thread.setDaemon(true);
        return thread;
    });

    private volatile Map<String, Member> members = Map.of();

    /** Takes ownership of the finder. */
    public ReplicaScans(final MemberFinder nodes, final KeyHash hash) {
        this.nodes = nodes;
        this.hash = hash;
    }

    /** Finds the members anew. Call it at the start, and after each failure. */
    public void connect(final RingSnapshot ring) {
        nodes.disconnect();
        final Map<String, Member> found = new HashMap<>();
        nodes.find(ring.nodes()).forEach((name, answer) -> found.put(name, new Member(name, answer)));
        // One member's word counts for all: a member that was rebuilt meanwhile lacks the same keys, but has no mark.
        if (found.values().stream().anyMatch(Member::isRestoring)) {
            throw new CommandFailure(ExitCode.FAILED, RecordImport.RESTORE_REFUSAL);
        }
        members = found;
    }

    @Override
    public int maxBytes() {
        return PAGE_BYTES;
    }

    @Override
    public void read(
            final Topology ring,
            final Node node,
            final byte[] prefix,
            final PageTerms asked,
            final long timeoutNs,
            final Consumer<PageAnswer> onAnswer) {
        final Member member = members.get(node.name());
        // Nobody waits for the slowest member, so it must not fall behind without a limit.
        if (member == null || !member.places.tryAcquire()) {
            onAnswer.accept(PageAnswer.Failed.unavailable(
                    member == null ? "it is a new member" : "it has not answered the last pages"));
            return;
        }
        final PageTerms terms = new PageTerms(asked.firstToken(), asked.lastToken(), asked.wants(), PAGE_BYTES);
        threads.execute(() -> {
            PageAnswer answer;
            try {
                answer = member.read(ring.ring().epoch(), node, new PageWriter(prefix, terms), terms);
            } catch (final IOException | RuntimeException | OutOfMemoryError e) {
                answer = PageAnswer.Failed.unavailable(e.getMessage());
            } finally {
                member.places.release();
            }
            onAnswer.accept(answer);
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
        nodes.close();
    }

    private final class Member {
        private final Semaphore places = new Semaphore(2);
        private final MemberAnswer answer;
        private final VoteWatch vote;
        private int keyCount;

        Member(final String name, final MemberAnswer answer) {
            this.answer = answer;
            this.vote = new VoteWatch(
                    name,
                    answer instanceof MemberAnswer.Found found ? found.ring().roster() : null);
        }

        boolean isRestoring() {
            try {
                return answer.orElseThrow().calls().isRestoring();
            } catch (final IOException e) {
                // Its pages will fail too, and tell why.
                return false;
            }
        }

        synchronized PageAnswer read(final long epoch, final Node node, final PageWriter page, final PageTerms terms)
                throws IOException {
            final RestoreCalls calls = answer.orElseThrow().calls();
            keyCount = 0;
            for (byte[] start = RingPlace.of(terms.firstToken()); start != null; ) {
                final RestoreCalls.Page read = calls.scan(start, 0);
                // The node makes none of a get's checks for this call.
                final RingState own = calls.ring();
                final boolean hasVoted = vote.hasVotedSinceLastLook(own.roster());
                if (read.ringEpoch() != epoch || own.epoch() != epoch) {
                    node.knowsNewerRing();
                    throw new IOException("it serves another ring, of epoch " + own.epoch());
                }
                if (!hasVoted || RunningCluster.lacksDataOf(own, epoch - 1) || hasYetToJoin(own)) {
                    throw new IOException("it lacks keys");
                }
                if (!node.isServing()
                        || !node.isItsStore(
                                read.store().getMostSignificantBits(),
                                read.store().getLeastSignificantBits())) {
                    throw new IOException(Objects.requireNonNullElse(
                            node.lastProblem(), "it has another store than the cluster knows"));
                }
                start = pack(read, page, terms);
            }
            final ByteBuffer packed = page.records();
            final byte[] records = new byte[packed.remaining()];
            packed.get(records);
            final double share = PageTerms.shareOfRing(terms.firstToken(), page.reach());
            return new PageAnswer.Page(records, page.reach(), 0, (long) (keyCount / share));
        }

        /** A new member has no vote until it has its keys, whatever its standing is. */
        private boolean hasYetToJoin(final RingState own) {
            return RunningCluster.lacksDataOf(own, own.epoch())
                    && own.former().stream().noneMatch(member -> member.name().equals(own.selfName()));
        }

        /** Returns where to read on, if the page has not got past its first token. */
        private byte @Nullable [] pack(final RestoreCalls.Page read, final PageWriter page, final PageTerms terms) {
            final ReplyFields record = new ReplyFields();
            for (final PeerEntry entry : read.records()) {
                final long token = hash.hash(entry.key(), 0, entry.key().length);
                record.setHeld(
                        entry.tombstone() ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE,
                        entry.timestamp(),
                        entry.writerId());
                record.wrapValue(ByteBuffer.wrap(entry.value()), 0, entry.value().length);
                if (Long.compareUnsigned(token, terms.lastToken()) > 0 || !page.add(token, entry.key(), record)) {
                    return null;
                }
                keyCount += entry.tombstone() || AtomicNames.isPromise(entry.key()) ? 0 : 1;
            }
            final byte[] next = read.next();
            if (next == null || Long.compareUnsigned(RingPlace.tokenOf(next), terms.lastToken()) > 0) {
                return null;
            }
            if (RingPlace.tokenOf(next) == terms.firstToken()) {
                return next;
            }
            page.endBefore(RingPlace.tokenOf(next));
            return null;
        }
    }
}
