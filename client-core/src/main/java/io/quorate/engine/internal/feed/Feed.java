package io.quorate.engine.internal.feed;

import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Topology;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.fields.FeedFields;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One subscription on all nodes: to a prefix, or to the {@link FollowedKeys}. It rests while it has no copies and no followers.
 *
 * <p><b>Threads.</b> Under the lock of {@link Feeds}, but for what a {@link Copy} calls.
 */
public final class Feed {

    /** Between two questions to a node. Notices within that time share an answer. */
    private static final long PACE_NS = TimeUnit.MILLISECONDS.toNanos(8);

    private static final long AFTER_FAILURE_NS = TimeUnit.MILLISECONDS.toNanos(125);
    private static final long AFTER_REFUSAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long UNUSED_NS = TimeUnit.SECONDS.toNanos(10);

    /** A witness is two holds old when its next answer is due. That leaves half of the staleness to the network. */
    private static final int HOLDS_PER_STALENESS = 4;

    /** By then a node that is up has answered, and all connections to it are open. */
    private static final long SETTLING_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long[] NO_IDS = {};

    final Staleness staleness;

    /** Gaps are numbered from 1. The outage of a node counts too, since gets have missed it meanwhile. */
    volatile int lastGap;

    private final Env env;
    private final CurrentTopology topology;
    private final Copies copies;
    private final @Nullable FollowedKeys keys;
    private final AtomicInteger copyCount = new AtomicInteger();
    private final long salt;
    private byte[] prefix;
    private int prefixRevision;
    private long id;

    /** By the node indices of this topology; null while it rests. */
    private @Nullable Topology placed;

    private List<FeedSource> sources = List.of();
    private long usedNs;
    private boolean isRefused;
    private boolean wasPrefixRefused;
    private boolean hasWarned;

    Feed(
            final Env env,
            final CurrentTopology topology,
            final Copies copies,
            final byte[] prefix,
            final @Nullable FollowedKeys keys,
            final Staleness staleness) {
        this.env = env;
        this.topology = topology;
        this.copies = copies;
        this.prefix = prefix;
        this.keys = keys;
        this.staleness = staleness;
        this.usedNs = env.nowNs();
        this.salt = env.random();
    }

    // ---- copies

    boolean isResting() {
        return placed == null;
    }

    Copy newCopy(final byte[] key, final boolean isAtomic, final int ownWriteQuorum) {
        final long keyId = FeedFields.keyId(key, 0, key.length, isAtomic);
        final Moment now = Moment.now(env);
        final Witnesses witnesses =
                placed == null ? Witnesses.none() : candidatesOf(placed.ring(), key, keyId, isAtomic, ownWriteQuorum);
        final Copy copy = new Copy(this, keyId, now, witnesses);
        copies.add(copy);
        copyCount.incrementAndGet();
        usedNs = now.ns();
        return copy;
    }

    private Witnesses candidatesOf(
            final RingSnapshot ring,
            final byte[] key,
            final long keyId,
            final boolean isAtomic,
            final int ownWriteQuorum) {
        final int ringSlot = ring.slotOf(ring.hash(key, 0, key.length));
        if (ring.formerReplicas(ringSlot) != 0 || FollowedKeys.commonPrefix(prefix, key).length < prefix.length) {
            return Witnesses.none();
        }
        final @Nullable Span[] spans = new Span[ring.replicaCount()];
        int lowestQuorum = Math.min(ownWriteQuorum, spans.length);
        for (int replica = 0; replica < spans.length; replica++) {
            final FeedSource source = sources.get(ring.replica(ringSlot, replica));
            final boolean tellsOfKey = keys == null || keys.isListed(keyId, key, source.revision);
            spans[replica] =
                    tellsOfKey && source.span != null && source.span.ringEpoch == ring.epoch() ? source.span : null;
            final int declared = source.node.declaredWriteQuorum();
            lowestQuorum = declared == 0 ? lowestQuorum : Math.min(lowestQuorum, declared);
        }
        // At least a majority, to meet the members that fence a lost store. Otherwise that store could go on as a
        // witness.
        final int majority = spans.length / 2 + 1;
        return new Witnesses(spans, isAtomic ? majority : Math.max(majority, spans.length - lowestQuorum + 1));
    }

    Refresh refreshOf(final Copy copy, final byte[] key) {
        if (copy.isFrozen()) {
            return Refresh.URGENT;
        }
        final List<FeedSource> replicas = placed == null ? List.of() : sourcesOf(placed.ring(), key);
        final List<FeedSource> renewed = replicas.stream()
                .filter(source -> source.lastGap > copy.checkedGap && !copy.hasWitness(source))
                .toList();
        if (renewed.isEmpty()) {
            copy.checkedGap = lastGap;
            return Refresh.NOT_NEEDED;
        }
        if (!copy.hasWitnessesAmong(replicas)) {
            return Refresh.URGENT;
        }
        final boolean wouldAnswer = renewed.stream()
                .anyMatch(source -> env.nowNs() - source.sinceNs >= SETTLING_NS && !source.node.isUnhealthy());
        return wouldAnswer ? Refresh.ROUTINE : Refresh.NOT_NEEDED;
    }

    private List<FeedSource> sourcesOf(final RingSnapshot ring, final byte[] key) {
        final int ringSlot = ring.slotOf(ring.hash(key, 0, key.length));
        return IntStream.range(0, ring.replicaCount())
                .mapToObj(replica -> sources.get(ring.replica(ringSlot, replica)))
                .toList();
    }

    void release(final Copy copy) {
        if (copies.remove(copy)) {
            copyCount.decrementAndGet();
        }
    }

    // ---- questions

    /** Adds the questions that are due. Returns the time until it needs the next call. */
    long collect(final List<FeedQuestion> due, final LongSupplier requestIds) {
        final long nowNs = env.nowNs();
        final Topology current = topology.get();
        if (keys == null ? copyCount.get() == 0 && nowNs - usedNs >= UNUSED_NS : keys.isEmpty()) {
            rest();
            return Long.MAX_VALUE;
        }
        if (current == null) {
            return AFTER_FAILURE_NS;
        }
        fitPrefix();
        place(current, nowNs);
        long waitNs = AFTER_REFUSAL_NS;
        for (final FeedSource source : sources) {
            if (!source.hasFeed() || (source.open != null && !holdsUpNewKeys(source.open))) {
                continue;
            }
            if (source.nextAskNs - nowNs > 0) {
                waitNs = Math.min(waitNs, source.nextAskNs - nowNs);
            } else {
                due.add(ask(source, requestIds.getAsLong(), current));
            }
        }
        return waitNs;
    }

    void rest() {
        sources.forEach(source -> source.open = null);
        sources = List.of();
        placed = null;
    }

    /** Another prefix is another subscription, and so a gap. It therefore grows longer only if it was refused. */
    private void fitPrefix() {
        if (keys == null || (prefixRevision == keys.revision() && !isRefused)) {
            return;
        }
        final byte[] common = keys.commonPrefix();
        final byte[] wanted = isRefused || prefixRevision == 0 ? common : FollowedKeys.commonPrefix(prefix, common);
        if (!Arrays.equals(wanted, prefix)) {
            rest();
            prefix = wanted;
            wasPrefixRefused = false;
        }
        prefixRevision = keys.revision();
        isRefused = false;
    }

    /** The key that got the prefix refused may leave only after that refusal. */
    void onKeyRemoved() {
        isRefused |= wasPrefixRefused;
    }

    private void place(final Topology current, final long nowNs) {
        if (placed == current) {
            return;
        }
        // One that starts anew with the same prefix keeps its id, so that nodes need not wait for the old one to lapse.
        id = salt ^ FeedFields.keyId(prefix, 0, prefix.length, false);
        sources = IntStream.range(0, current.ring().nodeCount())
                .mapToObj(current::node)
                .map(node -> sources.stream()
                        .filter(source -> source.node == node)
                        .findFirst()
                        .orElseGet(() -> new FeedSource(node, nowNs)))
                .toList();
        placed = current;
    }

    /** A question with a list is answered at once. */
    private boolean holdsUpNewKeys(final FeedQuestion open) {
        return keys != null
                && open.terms().revision() != keys.revision()
                && open.terms().keyIds().length == 0;
    }

    private FeedQuestion ask(final FeedSource source, final long requestId, final Topology placedBy) {
        final int holdMs = (int) Math.min(
                TimeUnit.NANOSECONDS.toMillis(staleness.maxNs()) / HOLDS_PER_STALENESS, FeedFields.LONGEST_HOLD_MS / 2);
        final FeedFields.Terms terms = keys == null
                ? new FeedFields.Terms(holdMs, FeedFields.WHOLE_PREFIX, NO_IDS)
                : new FeedFields.Terms(
                        holdMs, keys.revision(), source.revision == keys.revision() ? NO_IDS : keys.ids());
        final FeedQuestion question = new FeedQuestion(
                requestId,
                this,
                source,
                Moment.now(env),
                placedBy,
                source.node.roster(),
                source.position,
                id,
                terms,
                terms.after(prefix),
                prefix.length);
        source.open = question;
        source.nextAskNs = question.askedAt().ns() + PACE_NS;
        return question;
    }

    // ---- answers

    /** Adds what has to run outside the lock. */
    void onAnswer(final FeedQuestion question, final ReplicaReply reply, final List<Runnable> hints) {
        final FeedSource source = question.source();
        final ByteBuffer notices =
                reply.bytes().slice(reply.valueOffset(), reply.valueLength()).order(ByteOrder.LITTLE_ENDIAN);
        while (notices.hasRemaining()) {
            final long keyId = notices.getLong();
            copies.onNotice(keyId, notices.getLong());
            if (keys != null) {
                keys.onNotice(keyId).forEach(follower -> hints.add(follower::onNotice));
            }
        }
        final Span span = source.span;
        if (span != null && span.continuesWith(question, reply)) {
            span.askedAt = question.askedAt();
            if (source.hasFailed) {
                noteReturn(source);
            }
        } else {
            noteReturn(source);
            source.span = new Span(question, reply);
            source.revision = 0;
        }
        if (keys != null && FeedFields.revisionOf(reply) > source.revision) {
            keys.followersBetween(source.revision, FeedFields.revisionOf(reply))
                    .forEach(follower -> hints.add(follower::onGap));
        }
        source.revision = FeedFields.revisionOf(reply);
        source.position = reply.timestamp();
    }

    /** Copies for which this node is no witness can have it as one from now on. */
    private void noteReturn(final FeedSource source) {
        // The start of a feed is none, or a new cache would read its first keys twice.
        if (source.span != null || env.nowNs() - source.sinceNs >= SETTLING_NS) {
            source.lastGap = lastGap + 1;
            lastGap = source.lastGap;
            source.sinceNs = env.nowNs();
        }
        source.hasFailed = false;
    }

    /** Its position stays, so a failure is no gap. Returns whether this is the first refusal. */
    boolean onFailure(final FeedSource source, final boolean isRefusal) {
        source.nextAskNs = env.nowNs() + (isRefusal ? AFTER_REFUSAL_NS : AFTER_FAILURE_NS);
        source.hasFailed = true;
        isRefused |= isRefusal;
        wasPrefixRefused |= isRefusal;
        final boolean isFirst = isRefusal && !hasWarned;
        hasWarned |= isRefusal;
        return isFirst;
    }
}
