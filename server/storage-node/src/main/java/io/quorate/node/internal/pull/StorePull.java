package io.quorate.node.internal.pull;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.node.internal.peer.Peers;
import io.quorate.node.internal.pull.PullTask.Step;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.InFlight;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PullCounts;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.StoreRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the keys that a store shares with one peer, page by page, from up to {@value #LANES} ranges at a time. The
 * higher version wins, as with any write.
 *
 * <p>It first compares digests, from coarse to fine, and skips the parts that are equal. So little is sent if little
 * differs.
 *
 * <p><b>Why equal digests are enough.</b> The versions of a key only rise. So when the source finds a digest equal to
 * its own, this store still holds those versions, or newer ones.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class StorePull {
    /** Ranges in flight at a time, so that both disks and the network work in parallel. */
    public static final int LANES = 4;

    static final long RETRY_NS = 100_000_000;
    static final int MAX_TRIES = 50;

    private static final Logger LOG = LoggerFactory.getLogger(StorePull.class);
    /** Small, because clients wait while a node encodes or commits a page. */
    private static final int PAGE_KEYS = 250;

    private static final double NS_PER_SECOND = 1e9;
    private static final int PERCENT = 100;
    private static final int PERCENT_PER_MESSAGE = 10;

    private final Puller puller;
    private final LocalStore store;
    private final Peers peers;
    private final StoreRecord source;

    private final Throttle throttle;
    private final Deque<PullTask> tasks = new ArrayDeque<>();
    /** The steps in flight. After a broken connection a request may be in flight twice; only answers to these count. */
    private final List<Lane> lanes = new ArrayList<>();
    /**
     * Whether the last fine comparison found differences in most parts. Then it is faster to read the next ones at
     * once.
     */
    private boolean mostlyDiffers;

    private final double tokens;
    private double tokensLeft;
    private long resumedNs;
    private double tokensWhenResumed;
    /** What the source could not read. */
    private final List<Range> gaps = new ArrayList<>();

    private long keyCount;

    private int loggedPercent;
    /** How often a page could not be stored. */
    private int refusedPages;

    StorePull(
            final Puller puller,
            final LocalStore store,
            final Peers peers,
            final StoreRecord source,
            final List<Range> ranges,
            final long bytesPerSecond) {
        this.puller = puller;
        this.store = store;
        this.peers = peers;
        this.source = source;

        this.throttle = new Throttle(bytesPerSecond, peers.nowNs());
        push(forAllLanes(ranges).stream()
                .map(range -> new PullTask(range, Step.MANY))
                .toList());
        this.tokens = tokensLeft;
    }

    private static List<Range> forAllLanes(final List<Range> ranges) {
        if (ranges.size() >= LANES) {
            return ranges;
        }
        final List<Range> halves =
                ranges.stream().flatMap(range -> range.halves().stream()).toList();
        return halves.size() == ranges.size() ? ranges : forAllLanes(halves);
    }

    boolean isFrom(final String member) {
        return source.member().equals(member);
    }

    /** Whether the source still has this store, so that the pull may be resumed. */
    boolean isOf(final StoreRecord other) {
        return source.isSameStore(other);
    }

    /** The ranges that are missing, because they are damaged at the source. */
    public List<Range> gaps() {
        return gaps;
    }

    /** An estimate from the share of tokens that is done, because nobody has counted the keys. */
    String progress() {
        final String done = "has pulled " + percent() + "% of what it needs from " + source.member() + ", " + keyCount
                + (keyCount == 1 ? " key" : " keys");
        final double seconds = (peers.nowNs() - resumedNs) / NS_PER_SECOND;
        return seconds < 1 || keyCount == 0 || tokensLeft >= tokensWhenResumed
                ? done
                : done + ", about " + Math.round(seconds * tokensLeft / (tokensWhenResumed - tokensLeft))
                        + " s left there";
    }

    private int percent() {
        return (int) (PERCENT * (1 - tokensLeft / Math.max(1, tokens)));
    }

    /** Adds tasks at the front. Working depth first keeps the queue short. */
    private void push(final List<PullTask> more) {
        for (int i = more.size() - 1; i >= 0; i--) {
            tasks.push(more.get(i));
            tokensLeft += more.get(i).range().tokenCount();
        }
    }

    /** Starts the pull, or resumes it after a failure by repeating all steps that were in flight. */
    public void resume() {
        lanes.stream().filter(lane -> !lane.isDone).forEach(lane -> tasks.push(lane.task));
        lanes.clear();
        resumedNs = peers.nowNs();
        tokensWhenResumed = tokensLeft;
        fillLanes();
    }

    private void fillLanes() {
        while (lanes.size() < LANES && !tasks.isEmpty()) {
            final Lane lane = new Lane(tasks.remove());
            lanes.add(lane);
            lane.begin();
        }
        if (lanes.isEmpty()) {
            LOG.info("pulled {} keys from {}", keyCount, source.member());
            puller.onPulled(source.member());
        }
    }

    private void reportProgress() {
        final int percent = percent();
        if (keyCount > 0 && percent >= loggedPercent + PERCENT_PER_MESSAGE) {
            loggedPercent = percent;
            LOG.info("{} {}", store.config().selfName(), progress());
        }
        puller.onProgress();
    }

    /** One step of one task: a request, its answer, and the pause for the throttle. */
    private final class Lane {
        private final PullTask task;
        private final long beganNs = peers.nowNs();
        private boolean isDone;

        Lane(final PullTask task) {
            this.task = task;
        }

        private boolean isWanted() {
            return puller.isCurrent(StorePull.this) && lanes.contains(this);
        }

        void begin() {
            final RangeComparison comparison =
                    switch (task.step()) {
                        case MANY -> RangeComparison.ofKeys(store, peers::nowNs, task);
                        case FEW -> mostlyDiffers ? null : RangeComparison.ofKeys(store, peers::nowNs, task);
                        case READ -> null;
                    };

            if (comparison == null) {
                read();
            } else {
                compare(comparison);
            }
        }

        private void call(final PeerRequest request, final Consumer<PeerAnswer> callback) {
            peers.call(source.member(), request, answer -> onAnswer(answer, callback), this::fail);
        }

        private void onAnswer(final PeerAnswer answer, final Consumer<PeerAnswer> callback) {
            if (!isWanted()) {
                return;
            }
            if (!puller.accepts(answer)) {
                fail("serves another ring");
            } else if (puller.epochOfSources() != 0 && answer.ringEpoch() != puller.epochOfSources()) {
                // Until the source serves the new ring, it may acknowledge writes that this pull would miss.
                retry();
            } else if (!isOf(answer.self()) || !(puller.salvages() || (answer.votes() && answer.knowsAsker()))) {
                // The source has lost its own store, and with it the fence.
                fail("has no vote");
            } else {
                callback.accept(answer);
            }
        }

        private void fail(final String problem) {
            if (isWanted()) {
                puller.onFailure(source.member(), problem);
            }
        }

        private void compare(final RangeComparison comparison) {
            final long costNs = Throttle.costOfComparing(peers.nowNs() - beganNs);
            store.pulls().add(0, comparison.byteCount());
            final PeerRequest request = new PeerRequest.Comparison(
                    puller.epochOfSources(),
                    new Range(task.range().start(), comparison.end()),
                    comparison.digests(),
                    puller.salvages());
            call(request, answer -> {
                final long equalParts = answer.result() instanceof PeerResult.EqualParts equal ? equal.bits() : 0;
                mostlyDiffers = comparison.mostlyDiffers(equalParts);
                end(comparison.leftAfter(equalParts), costNs);
            });
        }

        private void read() {
            final InFlight.Group inFlight = store.pulls().pages().enter();
            peers.call(
                    source.member(),
                    new PeerRequest.Page(puller.epochOfSources(), task.range(), PAGE_KEYS, puller.salvages()),
                    answer -> {
                        try {
                            onAnswer(answer, usable -> onPage(pageIn(usable), inFlight));
                        } finally {
                            inFlight.leave();
                        }
                    },
                    problem -> {
                        inFlight.leave();
                        fail(problem);
                    });
        }

        /** Only a salvage is refused by a source that is fit. That store has nothing of this cluster. */
        private PeerResult.Page pageIn(final PeerAnswer answer) {
            return answer.result() instanceof PeerResult.Page page ? page : PeerResult.Page.EMPTY;
        }

        private void onPage(final PeerResult.Page page, final InFlight.Group inFlight) {
            if (page.isDamaged()) {
                skip(page.next());
            } else if (page.isIntact()) {
                storePage(page, inFlight);
            } else {
                LOG.warn(
                        "a page of {} keys from {} is damaged: asking again",
                        page.entries().size(),
                        source.member());
                retry();
            }
        }

        private void skip(final byte @Nullable [] next) {
            final Range gap =
                    new Range(task.range().start(), next == null ? task.range().end() : next);
            LOG.warn("{} cannot read its records with tokens {}", source.member(), gap.text());
            gaps.add(gap);
            end(restFrom(next), 0);
        }

        private List<PullTask> restFrom(final byte @Nullable [] next) {
            return next == null
                    ? List.of()
                    : List.of(new PullTask(new Range(next, task.range().end()), Step.READ));
        }

        /** A page counts when all of it is durable. */
        private void storePage(final PeerResult.Page page, final InFlight.Group inFlight) {
            final long bytes = PullCounts.bytesOf(page.entries());
            store.pulls().begin();
            inFlight.extend();
            StoreTally.run(page.entries(), (entry, sink) -> store.put(entry, puller.reserve(), sink), tally -> {
                store.pulls().add(tally.changedCount(), bytes);
                store.pulls().end();
                inFlight.leave();
                peers.after(0, () -> onStored(page, bytes, tally));
            });
        }

        private void onStored(final PeerResult.Page page, final long bytes, final StoreTally tally) {
            if (!isWanted()) {
                return;
            }
            final long costNs = throttle.costOfBytes(bytes);
            final int refusedCount = tally.refusedCount();
            if (refusedCount == 0 || (refusedCount == tally.damagedCount() && puller.skipsDamaged(refusedCount))) {
                keyCount += page.entries().size();
                end(restFrom(page.next()), costNs);
            } else if (++refusedPages % MAX_TRIES != 0) {
                end(List.of(task), Math.max(costNs, RETRY_NS));
            } else {
                LOG.warn(
                        "{} of {} keys from {} cannot be stored",
                        refusedCount,
                        page.entries().size(),
                        source.member());
                puller.onFailure(
                        source.member(),
                        tally.damagedCount() > 0
                                ? "records of this node are damaged: start it on an empty directory"
                                : tally.whyRefused());
            }
        }

        private void retry() {
            end(List.of(task), RETRY_NS / LANES);
        }

        /**
         * Replaces the task by what is left of it. The lane is free once the throttle is paid for this step and earlier
         * ones.
         */
        private void end(final List<PullTask> left, final long costNs) {
            isDone = true;
            tokensLeft -= task.range().tokenCount();
            push(left);
            peers.after(throttle.pauseAfter(beganNs, costNs, peers.nowNs()), () -> {
                if (isWanted()) {
                    lanes.remove(this);
                    reportProgress();
                    fillLanes();
                }
            });
        }
    }
}
