package io.quorate.engine.internal.feed;

import io.quorate.engine.internal.node.Correlation;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.FeedReceiver;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.fields.FeedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Drives a client's change feeds. Their questions take no slot and no place in the send window, and say nothing of a node's health or speed.
 *
 * <p><b>Threads.</b> Thread-safe. Questions leave on the timer thread. Nothing is sent, and no follower is called, under the lock.
 */
public final class Feeds implements FeedReceiver {

    /** How stale a watch's value may be before it reads again. */
    private static final Staleness OF_WATCHES = new Staleness(TimeUnit.SECONDS.toNanos(1), false);

    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private final Env env;
    private final CurrentTopology topology;
    private final CurrentReplication replication;
    private final ClientMetrics metrics;
    private final GuardedListener listener;
    private final Copies copies = new Copies();
    private final FollowedKeys keys = new FollowedKeys();
    private final List<Feed> feeds = new ArrayList<>();
    private final Long2ObjectHashMap<FeedQuestion> sent = new Long2ObjectHashMap<>();
    private @Nullable Feed keyFeed;
    private long sequence;
    private volatile boolean isActive;

    public Feeds(
            final Env env,
            final CurrentTopology topology,
            final CurrentReplication replication,
            final ClientMetrics metrics,
            final GuardedListener listener) {
        this.env = env;
        this.topology = topology;
        this.replication = replication;
        this.metrics = metrics;
        this.listener = listener;
    }

    public Copies copies() {
        return copies;
    }

    public synchronized Feed subscribe(final byte[] prefix, final Staleness staleness) {
        final Feed feed = new Feed(env, topology, copies, prefix, null, staleness);
        feeds.add(feed);
        wake();
        return feed;
    }

    public synchronized void unsubscribe(final Feed feed) {
        feeds.remove(feed);
        feed.rest();
    }

    /** The one of all followed keys. */
    public synchronized Feed keyFeed() {
        if (keyFeed == null) {
            keyFeed = new Feed(env, topology, copies, new byte[0], keys, OF_WATCHES);
            feeds.add(keyFeed);
        }
        return keyFeed;
    }

    /** False if the client follows as many keys as it can. */
    public synchronized boolean tryFollow(final byte[] key, final boolean isAtomic, final KeyFollower follower) {
        keyFeed();
        wake();
        return keys.tryAdd(FeedFields.keyId(key, 0, key.length, isAtomic), key, follower);
    }

    public synchronized void unfollow(final byte[] key, final boolean isAtomic, final KeyFollower follower) {
        final long keyId = FeedFields.keyId(key, 0, key.length, isAtomic);
        if (keys.remove(keyId, follower)) {
            // Their witnesses will no longer tell of the key.
            copies.onNotice(keyId, FeedFields.ANY_VERSION);
            keyFeed().onKeyRemoved();
        }
    }

    /** Call it before the get is sent. */
    public synchronized Copy newCopy(final Feed feed, final byte[] key, final boolean isAtomic) {
        if (feed.isResting()) {
            wake();
        }
        return feed.newCopy(key, isAtomic, replication.get().writeQuorum());
    }

    public synchronized Refresh refreshOf(final Copy copy, final byte[] key) {
        return copy.feed.refreshOf(copy, key);
    }

    private void wake() {
        isActive = true;
        env.wakeAt(env.nowNs());
    }

    public void tick() {
        if (isActive) {
            collect().forEach(this::send);
        }
    }

    private synchronized List<FeedQuestion> collect() {
        final List<FeedQuestion> due = new ArrayList<>();
        long waitNs = Long.MAX_VALUE;
        for (final Feed feed : feeds) {
            waitNs = Math.min(waitNs, feed.collect(due, () -> Correlation.ofFeed(++sequence)));
        }
        due.forEach(question -> sent.put(question.requestId(), question));
        isActive = waitNs != Long.MAX_VALUE;
        if (isActive) {
            env.wakeAt(env.nowNs() + waitNs);
        }
        return due;
    }

    private void send(final FeedQuestion question) {
        final Node node = question.source().node;
        try {
            final long deadlineNs =
                    env.nowNs() + TimeUnit.MILLISECONDS.toNanos(question.terms().holdMs()) + ANSWER_TIMEOUT_NS;
            if (node.send(question.requestId(), question, question.placedBy(), deadlineNs)
                    == ReplicaConnection.ACCEPTED) {
                metrics.increment(Counter.FEED_REQUESTS);
                node.connection().flush();
                return;
            }
        } catch (final Throwable fault) {
            listener.onTransportFault("a question for changes", fault);
        }
        onFailure(question.requestId(), ReplicaListener.NOT_SENT, ReplicaListener.CODE_DISCONNECTED, null);
    }

    @Override
    public void onReply(final long correlationId, final ReplicaReply reply) {
        final List<Runnable> hints = new ArrayList<>();
        synchronized (this) {
            final FeedQuestion question = claim(correlationId);
            if (question == null) {
                return;
            }
            env.wakeAt(question.source().nextAskNs);
            if (reply.result() == ReplicaReply.VALUE
                    && reply.valueLength() % FeedFields.NOTICE_BYTES == 0
                    && question.source().node.isItsStore(reply.incarnationHigh(), reply.incarnationLow())) {
                metrics.add(Counter.FEED_GAPS, FeedFields.isGap(reply) && question.source().span != null ? 1 : 0);
                question.feed().onAnswer(question, reply, hints);
            } else {
                question.feed().onFailure(question.source(), false);
            }
        }
        hints.forEach(Runnable::run);
    }

    @Override
    public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        final Node node;
        final boolean warns;
        synchronized (this) {
            final FeedQuestion question = claim(correlationId);
            if (question == null) {
                return;
            }
            node = question.source().node;
            warns = question.feed().onFailure(question.source(), fate == ReplicaListener.REFUSED);
            env.wakeAt(question.source().nextAskNs);
        }
        if (code == ReplicaListener.CODE_STALE_ROSTER) {
            node.askAtOnce();
        } else if (code == ReplicaListener.CODE_STALE_EPOCH) {
            node.knowsNewerRing();
        } else if (warns && code != ReplicaListener.CODE_UNSUPPORTED) {
            listener.onConfigurationWarning(node.name()
                    + " refuses a change feed, so a near cache or watches have to read again and again: " + detail);
        }
    }

    /** Null unless its source still waits for it. */
    private @Nullable FeedQuestion claim(final long correlationId) {
        final FeedQuestion question = sent.remove(correlationId);
        if (question == null) {
            metrics.increment(Counter.STRAY_REPLIES);
            return null;
        }
        if (question.source().open == null || question.source().open.requestId() != correlationId) {
            return null;
        }
        question.source().open = null;
        return question;
    }
}
