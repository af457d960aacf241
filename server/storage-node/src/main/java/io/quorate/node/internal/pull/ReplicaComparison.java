package io.quorate.node.internal.pull;

import io.quorate.node.HashTree;
import io.quorate.node.RingPlace;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.ring.TokenRanges;
import io.quorate.node.internal.store.FullShares;
import io.quorate.node.internal.store.InFlight;
import io.quorate.node.internal.store.KeyDensity;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PageReader;
import io.quorate.node.internal.store.PartDigests;
import io.quorate.node.internal.store.PullCounts;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.node.internal.store.VersionPages;
import io.quorate.ring.StoreRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a store the records that one peer has and it lacks. It asks for digests from coarse to fine, many ranges per call. For the parts that
 * still differ, it lists its own versions, and the peer answers with its newer records.
 *
 * <p><b>Why nothing is missed.</b> Every token is either in a part whose digests were equal, or in a page that was stored whole. The peer has
 * read both after the comparison began, and the versions of a key only rise. Only what {@link FullShares} names is left out.
 *
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class ReplicaComparison {

    /**
     * What is compared, and how.
     *
     * @param source the peer's store
     * @param epoch of the ring that both must serve
     * @param ranges of which both are replicas
     * @param tree this store's; null to read every key
     * @param needsPeerTree whether to give up if this store has a tree and the peer has none
     */
    public record Plan(
            StoreRecord source,
            long epoch,
            List<Range> ranges,
            @Nullable HashTree tree,
            boolean needsPeerTree,
            KeyDensity density,
            long bytesPerSecond) {}

    private sealed interface Task {}

    /** Ranges to compare in parts of two to the power of {@code bits} tokens. */
    private record Compare(TokenRanges ranges, int bits, PartSizes sizes) implements Task {}

    /** Ranges that differ, as far as they lie in the span. */
    private record Fetch(TokenRanges ranges, Range span) implements Task {}

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaComparison.class);

    /** With a listing, their bounds fit into the smallest request that a node may be limited to. */
    private static final int MAX_RANGES_PER_CALL = 1_024;

    private final LocalStore store;
    private final Peers peers;
    private final Plan plan;
    private final RepairTally tally;
    private final ComparisonOwner owner;
    private final Throttle throttle;
    private final Deque<Task> tasks = new ArrayDeque<>();

    private int stepsInFlight;
    private int failedPages;
    private boolean isPeerDamaged;
    private boolean hasEnded;

    public ReplicaComparison(
            final LocalStore store,
            final Peers peers,
            final Plan plan,
            final RepairTally tally,
            final ComparisonOwner owner) {
        this.store = store;
        this.peers = peers;
        this.plan = plan;
        this.tally = tally;
        this.owner = owner;
        this.throttle = new Throttle(plan.bytesPerSecond(), peers.nowNs());
    }

    /** A handshake comes first, since it has a short timeout. So a peer that is cut off holds up the others only briefly. */
    public void begin() {
        call(
                new PeerRequest.Handshake(false),
                answer -> {
                    tally.addWork(Throttle.workOf(0));
                    compareAll(TokenRanges.of(plan.ranges()), plan.tree() != null);
                    fillLanes();
                },
                () -> {});
    }

    public void stop() {
        hasEnded = true;
    }

    private void compareAll(final TokenRanges ranges, final boolean byTree) {
        final PartSizes sizes = new PartSizes(plan.density(), byTree);
        compareLater(ranges, sizes.coarsest(), sizes);
    }

    /** Tasks are added at the front. Working depth first keeps the queue short. */
    private void compareLater(final TokenRanges ranges, final int bits, final PartSizes sizes) {
        if (!ranges.isEmpty()) {
            tasks.push(new Compare(ranges, bits, sizes));
        }
    }

    private void fetchLater(final TokenRanges ranges, final byte @Nullable [] start, final byte[] end) {
        if (start != null && ranges.countBefore(RingPlace.tokenOf(start)) < ranges.count()) {
            tasks.push(new Fetch(ranges, new Range(start, end)));
        }
    }

    private void fillLanes() {
        while (stepsInFlight < StorePull.LANES && !tasks.isEmpty()) {
            stepsInFlight++;
            final Task task = tasks.pop();
            if (task instanceof Compare compare) {
                askForDigests(compare);
            } else {
                askForRecords((Fetch) task);
            }
        }
        if (stepsInFlight == 0) {
            end(() -> owner.onCompared(isPeerDamaged));
        }
    }

    private void endStep(final long beganNs, final long costNs) {
        peers.after(throttle.pauseAfter(beganNs, costNs, peers.nowNs()), () -> {
            if (!hasEnded) {
                stepsInFlight--;
                guarded(this::fillLanes);
            }
        });
    }

    /** A step that throws, for want of memory for example, must end this comparison. Otherwise no later one would begin. */
    private void guarded(final Runnable step) {
        try {
            step.run();
        } catch (final RuntimeException | OutOfMemoryError e) {
            LOG.warn("the comparison with {} has failed", plan.source().member(), e);
            end(() -> owner.onStoreRefuses("a comparison has failed with " + e + ": see the log of the node"));
        }
    }

    private void end(final Runnable last) {
        if (!hasEnded) {
            hasEnded = true;
            last.run();
        }
    }

    // ---- calls

    /** {@code afterwards} runs in any case, also if the answer is not used. */
    private void call(final PeerRequest request, final Consumer<PeerAnswer> onAnswer, final Runnable afterwards) {
        peers.call(
                plan.source().member(),
                request,
                answer -> {
                    try {
                        if (!hasEnded && isUsable(answer)) {
                            guarded(() -> onAnswer.accept(answer));
                        }
                    } finally {
                        afterwards.run();
                    }
                },
                problem -> {
                    afterwards.run();
                    end(() -> owner.onPeerUnfit(problem));
                });
    }

    /** If not, the comparison has ended. */
    private boolean isUsable(final PeerAnswer answer) {
        if (answer.ringEpoch() != plan.epoch()) {
            end(() -> owner.onPeerUnfit("serves another ring"));
        } else if (!plan.source().isSameStore(answer.self()) || !answer.votes() || !answer.knowsAsker()) {
            end(() -> owner.onPeerUnfit("has no vote"));
        }
        return !hasEnded;
    }

    // ---- digests

    private void askForDigests(final Compare task) {
        final long beganNs = peers.nowNs();
        final TokenRanges parts = task.ranges()
                .within(0, task.ranges().lastOfFirst(MAX_RANGES_PER_CALL))
                .parts(task.bits(), task.sizes().partsPerCall(task.bits()));
        final long lastToken = parts.last(parts.count() - 1);
        final TokenRanges asked = task.ranges().within(0, lastToken);
        compareLater(task.ranges().after(lastToken), task.bits(), task.sizes());
        final PeerRequest request = new PeerRequest.Digests(
                plan.epoch(), asked.toQuery(task.bits(), task.sizes().byTree()));
        call(
                request,
                answer -> {
                    final long[] theirs =
                            answer.result() instanceof PeerResult.Digests told ? told.ofParts() : new long[0];
                    final long bytes = asked.byteCount() + (long) Long.BYTES * theirs.length;
                    store.pulls().add(0, bytes);
                    final long answeredNs = peers.nowNs();
                    if (answer.result() instanceof PeerResult.Digests) {
                        compare(new Compare(asked, task.bits(), task.sizes()), theirs);
                    } else if (task.sizes().byTree() && plan.needsPeerTree()) {
                        end(owner::onPeerWithoutTree);
                    } else if (task.sizes().byTree()) {
                        compareAll(asked, false);
                    } else {
                        end(() -> owner.onPeerUnfit("refuses to compare"));
                    }
                    final long tookNs = peers.nowNs() - answeredNs;
                    tally.addWork(Throttle.workOf(tookNs));
                    endStep(beganNs, Math.max(throttle.costOfBytes(bytes), Throttle.costOfComparing(tookNs)));
                },
                () -> {});
    }

    /** Either side may have digests for only the first parts. If there is none, the first part counts as different. */
    private void compare(final Compare task, final long[] theirs) {
        final PartSizes sizes = task.sizes();
        final TokenRanges parts = task.ranges().parts(task.bits(), Math.max(1, theirs.length));
        final long[] own = PartDigests.of(store, plan.density(), parts, sizes.byTree() ? plan.tree() : null);
        final int knownCount = Math.min(own.length, theirs.length);
        final int doneCount = Math.max(1, knownCount);
        compareLater(task.ranges().after(parts.last(doneCount - 1)), task.bits(), sizes);
        final TokenRanges.Builder differing = new TokenRanges.Builder();
        for (int part = 0; part < doneCount; part++) {
            if (part >= knownCount || own[part] != theirs[part]) {
                differing.join(parts.first(part), parts.last(part));
            }
        }
        if (sizes.isFinest(task.bits())) {
            fetchInGroups(differing.build());
        } else {
            compareLater(differing.build(), sizes.finerThan(task.bits()), sizes);
        }
    }

    // ---- records

    private void fetchInGroups(final TokenRanges ranges) {
        for (TokenRanges left = ranges; !left.isEmpty(); ) {
            final long lastToken = left.lastOfFirst(MAX_RANGES_PER_CALL);
            fetchLater(left.within(0, lastToken), Range.ALL.start(), Range.ALL.end());
            left = left.after(lastToken);
        }
    }

    private void askForRecords(final Fetch task) {
        final long beganNs = peers.nowNs();
        final PageReader.Page own = new VersionPages(store, plan.density()).listOwn(task.ranges(), task.span());
        final long tookNs = peers.nowNs() - beganNs;
        tally.addWork(Throttle.workOf(tookNs));
        final byte[] next = own.next();
        fetchLater(task.ranges(), next, task.span().end());
        final Range span = next == null ? task.span() : new Range(task.span().start(), next);
        final Fetch asked = new Fetch(task.ranges().within(span.firstToken(), span.tokenOfLastPlace()), span);
        if (asked.ranges().isEmpty()) {
            endStep(beganNs, Throttle.costOfComparing(tookNs));
            return;
        }
        final PeerRequest request = new PeerRequest.NewerRecords(
                plan.epoch(),
                asked.ranges().toQueryForRecords(FullShares.of(store.engine()).flags()),
                span,
                own.entries(),
                VersionPages.PAGE_KEYS);
        final InFlight.Group inFlight = store.pulls().pages().enter();
        call(
                request,
                answer -> {
                    final PeerResult.Page page =
                            answer.result() instanceof PeerResult.Page told ? told : PeerResult.Page.EMPTY;
                    final long bytes = asked.ranges().byteCount()
                            + PullCounts.bytesOf(own.entries())
                            + PullCounts.bytesOf(page.entries());
                    store.pulls().add(0, bytes);
                    final long costNs = Math.max(throttle.costOfBytes(bytes), Throttle.costOfComparing(tookNs));
                    if (!(answer.result() instanceof PeerResult.Page) || !page.isIntact()) {
                        retry(asked, beganNs, costNs, () -> owner.onPeerUnfit("sends damaged pages"));
                        return;
                    }
                    inFlight.extend();
                    StoreTally.run(page.entries(), tally::store, stored -> {
                        inFlight.leave();
                        peers.after(0, () -> onStored(asked, page, stored, beganNs, costNs));
                    });
                },
                inFlight::leave);
    }

    /** A page counts when all of it is durable. */
    private void onStored(
            final Fetch asked,
            final PeerResult.Page page,
            final StoreTally stored,
            final long beganNs,
            final long costNs) {
        if (stored.refusedCount() > stored.damagedCount()) {
            final Runnable giveUp = () -> owner.onStoreRefuses(stored.whyRefused());
            if (stored.lacksSpace()) {
                // Each try would pull the page once more.
                end(giveUp);
            } else {
                retry(asked, beganNs, costNs, giveUp);
            }
            return;
        }
        tally.addDamaged(stored.damagedCount());
        isPeerDamaged |= page.isDamaged();
        fetchLater(asked.ranges(), page.next(), asked.span().end());
        endStep(beganNs, costNs);
    }

    private void retry(final Fetch task, final long beganNs, final long costNs, final Runnable giveUp) {
        if (++failedPages == StorePull.MAX_TRIES) {
            end(giveUp);
        } else {
            tasks.push(task);
            endStep(beganNs, Math.max(costNs, StorePull.RETRY_NS));
        }
    }
}
