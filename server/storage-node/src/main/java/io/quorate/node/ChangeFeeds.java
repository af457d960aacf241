package io.quorate.node;

import io.quorate.node.internal.store.BallotFloor;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.FeedFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells subscribers which keys have changed. It stores nothing, and its memory is bounded: what it cannot keep becomes a <i>gap</i>.
 *
 * <p><b>The rule that clients rely on:</b> an answer without a gap has a notice for every write that this replica had acknowledged before the
 * question arrived. A write is noted after it can be read, so a get that follows its notice finds it.
 *
 * <p><b>Threads.</b> Thread-safe. Answers leave outside the lock, and never amid the write that they tell of.
 */
final class ChangeFeeds {
    static final int MAX_SUBSCRIPTIONS = 8_192;
    static final int MAX_KEYS = 262_144;

    private static final Logger LOG = LoggerFactory.getLogger(ChangeFeeds.class);
    private static final int MAX_BORROWED_NOTICES = 1 << 19;
    /** Questions that wait for atomic writes. A stalled disk must not let them pile up. */
    private static final int MAX_PARKED = 2_048;

    private static final int IDLE_SHARE = 8;
    private static final long LAPSE_NS = TimeUnit.SECONDS.toNanos(5);

    private final HeldRequests held;
    private final BallotFloor atomicWrites;
    private final LongSupplier random;
    private final Map<Long, FeedSubscription> subscriptions = new TreeMap<>();
    private final List<FeedSubscription> withNews = new ArrayList<>();
    private final AtomicInteger parkedCount = new AtomicInteger();
    private int borrowed;
    private boolean hasUnknownChange;

    /** Null while nobody subscribes. */
    private volatile @Nullable SubscriptionIndex index;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Question(long id, byte[] prefix, long position, FeedFields.Terms terms, NodeReply reply) {}

    ChangeFeeds(final HeldRequests held, final BallotFloor atomicWrites, final LongSupplier random) {
        this.held = held;
        this.atomicWrites = atomicWrites;
        this.random = random;
    }

    boolean hasSubscribers() {
        return index != null;
    }

    synchronized int count() {
        return subscriptions.size();
    }

    // ---- writes

    /** Notes that a record may have changed. Promises are no changes. */
    void note(final byte[] name, final int nameLength, final long versionId) {
        final SubscriptionIndex current = index;
        final boolean isAtomic = AtomicNames.isReserved(name, 0, nameLength);
        if (current == null || (isAtomic && !AtomicNames.isState(Arrays.copyOf(name, nameLength)))) {
            return;
        }
        final int length = isAtomic ? nameLength - AtomicNames.SUFFIX_BYTES : nameLength;
        final long keyId = FeedFields.keyId(name, 0, length, isAtomic);
        if (current.mayHave(name, length, keyId)) {
            synchronized (this) {
                current.forEach(
                        name,
                        length,
                        keyId,
                        subscription -> change(
                                subscription,
                                () -> subscription.add(keyId, versionId, borrowed < MAX_BORROWED_NOTICES)));
            }
        }
    }

    /** For a write whose key is not known: it began before the first subscriber came, or memory ran out. Allocates nothing. */
    synchronized void noteUnknown() {
        hasUnknownChange = true;
    }

    private void change(final FeedSubscription subscription, final Runnable change) {
        final boolean hadNews = subscription.hasNews();
        final int before = subscription.borrowed();
        change.run();
        borrowed += subscription.borrowed() - before;
        if (subscription.question != null && !hadNews && subscription.hasNews()) {
            if (withNews.isEmpty()) {
                held.at(held.nowNs(), () -> decide(this::answerNews));
            }
            withNews.add(subscription);
        }
    }

    // ---- questions

    void serve(final ReplicaRequest request, final int maxKeyBytes, final NodeReply reply) {
        final FeedFields.Terms terms = FeedFields.Terms.of(request);
        if (terms == null || request.keyLength() > maxKeyBytes || request.flags() != 0) {
            reply.fail(
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_INVALID,
                    "the question for changes is malformed, or its prefix has over " + maxKeyBytes + " bytes");
            return;
        }
        final Question question =
                new Question(request.writerId(), new byte[request.keyLength()], request.timestamp(), terms, reply);
        request.bytes().get(request.keyOffset(), question.prefix());
        if (parkedCount.get() >= MAX_PARKED || !held.tryEnter()) {
            reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "the node holds too many requests");
            return;
        }
        // A read can acknowledge an atomic write, as soon as that is visible. So one that is under way must be noted
        // first.
        atomicWrites.afterWrites(() -> {
            parkedCount.decrementAndGet();
            decide(answers -> take(question, answers));
        });
        parkedCount.incrementAndGet();
    }

    /** Runs a step under the lock, and then sends the answers that it has collected. */
    private void decide(final Consumer<List<Runnable>> step) {
        final List<Runnable> answers = new ArrayList<>(2);
        try {
            synchronized (this) {
                if (hasUnknownChange) {
                    subscriptions.values().forEach(subscription -> change(subscription, subscription::forget));
                    hasUnknownChange = false;
                }
                step.accept(answers);
            }
        } catch (final RuntimeException | Error fault) {
            // This may run at the end of another client's write, which must not fail for it.
            noteUnknown();
            LOG.error("all change feeds get a gap after a fault", fault);
        }
        for (final Runnable answer : answers) {
            held.leave();
            answer.run();
        }
    }

    private void take(final Question question, final List<Runnable> answers) {
        // This answer stands until another is sure, so that no fault leaves the question open.
        answers.add(() -> question.reply()
                .fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "the node lacks memory"));
        final FeedSubscription known = subscriptions.get(question.id());
        final Runnable refusal = refusalOf(question, known);
        if (refusal != null) {
            answers.set(0, refusal);
            return;
        }
        final FeedSubscription subscription = known == null ? subscribe(question) : known;
        answer(subscription, answers);
        final FeedFields.Terms terms = question.terms();
        final boolean isAboutKeys = terms.revision() != subscription.revision || terms.keyIds().length > 0;
        if (terms.revision() > subscription.revision && terms.keyIds().length > 0) {
            Objects.requireNonNull(index).setKeys(subscription, terms.keyIds());
            subscription.revision = terms.revision();
        }
        change(subscription, () -> subscription.ask(question.position()));
        answers.remove(0);
        subscription.question = question.reply();
        subscription.askedNs = held.nowNs();
        subscription.holdNs = TimeUnit.MILLISECONDS.toNanos(terms.holdMs());
        if (isAboutKeys || subscription.hasNews()) {
            answer(subscription, answers);
        }
    }

    private @Nullable Runnable refusalOf(final Question question, final @Nullable FeedSubscription known) {
        final NodeReply reply = question.reply();
        if (!held.isOn()) {
            return () -> reply.fail(
                    ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "the node holds no requests now");
        }
        if (known != null
                && (!Arrays.equals(known.prefix, question.prefix())
                        || known.hasWholePrefix != wantsWholePrefix(question))) {
            return () -> reply.fail(
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_INVALID,
                    "the subscription has another prefix: begin a new one");
        }
        final int moreKeys = question.terms().keyIds().length - (known == null ? 0 : known.indexedIds.length);
        if ((known == null && subscriptions.size() >= MAX_SUBSCRIPTIONS)
                || (index != null && moreKeys > 0 && index.size() + moreKeys > MAX_KEYS)) {
            return () -> reply.fail(
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_OVERLOADED,
                    "the node has its limit of " + MAX_SUBSCRIPTIONS + " subscriptions or " + MAX_KEYS
                            + " watched keys: close near caches and watches that are not needed");
        }
        return null;
    }

    private static boolean wantsWholePrefix(final Question question) {
        return question.terms().revision() == FeedFields.WHOLE_PREFIX;
    }

    private FeedSubscription subscribe(final Question question) {
        final FeedSubscription made =
                new FeedSubscription(question.id(), question.prefix(), wantsWholePrefix(question), random.getAsLong());
        made.askedNs = held.nowNs();
        made.holdNs = TimeUnit.MILLISECONDS.toNanos(question.terms().holdMs());
        setTimer(made, made.holdNs);
        final SubscriptionIndex current = Objects.requireNonNullElseGet(index, SubscriptionIndex::new);
        if (made.hasWholePrefix) {
            current.addPrefix(made);
        }
        index = current;
        subscriptions.put(made.id, made);
        return made;
    }

    private void answerNews(final List<Runnable> answers) {
        try {
            withNews.stream().filter(FeedSubscription::hasNews).forEach(subscription -> answer(subscription, answers));
        } finally {
            withNews.clear();
        }
    }

    private void answer(final FeedSubscription subscription, final List<Runnable> answers) {
        final NodeReply reply = subscription.question;
        if (reply != null) {
            subscription.tell(reply);
            reply.excludeFromTiming(held.nowNs() - subscription.askedNs);
            answers.add(reply::complete);
            subscription.question = null;
        }
    }

    /** Each subscription has one timer, however often it asks. */
    private void onTimer(final FeedSubscription subscription, final List<Runnable> answers) {
        if (subscriptions.get(subscription.id) != subscription) {
            return;
        }
        final long sinceNs = held.nowNs() - subscription.askedNs;
        if (sinceNs >= LAPSE_NS) {
            unsubscribe(subscription, answers);
            return;
        }
        // It looks less and less often at one that has stopped asking.
        setTimer(
                subscription,
                sinceNs < subscription.holdNs
                        ? subscription.holdNs - sinceNs
                        : Math.max(subscription.holdNs, sinceNs / IDLE_SHARE));
        if (sinceNs >= subscription.holdNs) {
            answer(subscription, answers);
        }
    }

    private void setTimer(final FeedSubscription subscription, final long delayNs) {
        held.at(held.nowNs() + delayNs, () -> decide(answers -> onTimer(subscription, answers)));
    }

    private void unsubscribe(final FeedSubscription subscription, final List<Runnable> answers) {
        answer(subscription, answers);
        subscriptions.remove(subscription.id);
        change(subscription, subscription::forget);
        Objects.requireNonNull(index).remove(subscription);
        if (subscriptions.isEmpty()) {
            index = null;
        }
    }

    /** Answers all that wait. Call it once nothing may be held. */
    void release() {
        decide(answers -> {
            List.copyOf(subscriptions.values()).forEach(subscription -> unsubscribe(subscription, answers));
            withNews.clear();
        });
    }
}
