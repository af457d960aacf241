package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RespWriter;
import io.quorate.transport.redis.internal.MarkerCommands.Step;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A connected server as one of the {@link Witnesses}: its marker as the client last saw it, and the way to update it.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. <b>Allocation.</b> None by {@link #stored} and {@link #isDismissed}.
 */
final class Witness {
    private final Witnesses all;
    private final RedisConnection connection;
    private final String address;
    private final long process;
    private final Overdraft overdraft;
    private final long timeoutNs;
    private final Consumer<String> refuse;
    private final AtomicBoolean dismissed = new AtomicBoolean();
    private volatile Marker marker;
    private volatile boolean hasStored;

    /**
     * Creates a witness that is not among the others yet.
     *
     * @param connection the connection to the server
     * @param info what it says about itself
     * @param marker its marker
     * @param refuse ends the connection, and tells why the server must not be used
     */
    Witness(
            final RedisRuntime runtime,
            final String address,
            final RedisConnection connection,
            final RedisInfo info,
            final Marker marker,
            final Consumer<String> refuse) {
        this.all = runtime.witnesses();
        this.timeoutNs = runtime.options().dialTimeoutNs();
        this.address = address;
        this.connection = connection;
        this.process = ServerChecks.process(info);
        this.overdraft = Overdraft.of(info);
        this.marker = marker;
        this.refuse = refuse;
    }

    Marker marker() {
        return marker;
    }

    /** Where it was dialled. */
    String address() {
        return address;
    }

    Overdraft overdraft() {
        return overdraft;
    }

    long process() {
        return process;
    }

    /** Whether the server is fenced for a ring that no other has yet. A member that has left stays fenced, which is no trouble. */
    boolean awaitsRing() {
        final Marker own = marker;
        return own.isFenced()
                && all.markers().stream()
                        .noneMatch(other -> other.ring() != null
                                && other.requireRing().epoch()
                                        >= own.requireStore().epoch());
    }

    /** The server has acknowledged a write, which a copy of its files from before would lack. */
    void stored() {
        if (!hasStored) {
            hasStored = true;
        }
    }

    /** Whether the server has turned out to have no vote, so that its connection ends soon, or that has ended. */
    boolean isDismissed() {
        return dismissed.get();
    }

    /** The connection has ended. */
    void end() {
        dismissed.set(true);
        all.leave(this);
    }

    /** Takes the server's vote away: for this client, or with a revocation for all. */
    void dismiss(final NoVote why) {
        if (!dismissed.compareAndSet(false, true)) {
            return;
        }
        all.leave(this);
        final Revocation revocation = why.revocation();
        if (revocation == null) {
            refuse.accept(why.text());
        } else {
            SideCall.send(
                    connection,
                    MarkerCommands.revoke(overdraft, marker.requireStore(), revocation),
                    timeoutNs,
                    Marker::decode,
                    now -> refuse.accept(why.text()));
        }
    }

    /** Makes a mark if the server has stored something since the last one, and tells it the news. Either way, finds out if it has lost keys. */
    void keepUp() {
        if (hasStored) {
            hasStored = false;
            mark(Step.MARK, null, () -> {});
        } else {
            final List<Sighting> news = marker.newsFrom(all.markers());
            if (news.isEmpty()) {
                ask(MarkerCommands.read(), 0, () -> {});
            } else {
                note(Step.NEWS_ONLY, news, null, () -> {});
            }
        }
    }

    /** Makes a mark and tells the news. Then runs a task, even after a failure: a server that is too full for a mark still answers reads. */
    void mark(final Step step, final @Nullable Facts facts, final Runnable then) {
        note(step, marker.newsFrom(all.markers()), facts, then);
    }

    /** Tells the server what these others know, unless it knows it all. */
    void tell(final List<Marker> others) {
        final List<Sighting> news = marker.newsFrom(others);
        if (!news.isEmpty()) {
            note(Step.NEWS_ONLY, news, null, () -> {});
        }
    }

    private void note(final Step step, final List<Sighting> news, final @Nullable Facts facts, final Runnable then) {
        ask(
                MarkerCommands.note(overdraft, marker.requireStore(), process, step, news, facts),
                step == Step.NEWS_ONLY ? 0 : 1,
                then);
    }

    private void ask(final Consumer<RespWriter> command, final int newMarks, final Runnable then) {
        if (isDismissed()) {
            return;
        }
        // Before the question, so that the answer must have all of them.
        final long marksSeen = marksSeen() + newMarks;
        SideCall.send(connection, command, timeoutNs, Marker::decode, now -> {
            if (now != null) {
                checkForLoss(now, marksSeen);
                learn(now);
            }
            if (!isDismissed()) {
                then.run();
            }
        });
    }

    /** The most marks that this process of the server is known to have had. */
    private long marksSeen() {
        final Marker own = marker;
        long most = 0;
        for (final Marker other : all.markers()) {
            final Sighting seen = other.sightingOf(String.valueOf(own.name()));
            if (seen != null && seen.tag() == own.requireStore().tag() && seen.process() == process) {
                most = Math.max(most, seen.count());
            }
        }
        return most;
    }

    private void checkForLoss(final Marker now, final long marksSeen) {
        final StoreId store = now.store();
        if (store != null && store.revocation() == Revocation.EVICTED) {
            dismiss(NoVote.because(Revocation.EVICTED.text()));
        } else if (now.hasStore(marker.requireStore()) && now.marks() != null && now.markCount() < marksSeen) {
            // It has gone back without a restart: by SWAPDB, DEBUG RELOAD, or as a replica of an old copy.
            marker = now;
            dismiss(NoVote.revoked(Revocation.WENT_BACK));
        }
    }

    /** Takes a marker that the server has sent. Another store is none of this witness's business: the session ends when it sees that. */
    void learn(final Marker now) {
        if (now.hasStore(marker.requireStore())) {
            marker = now;
            all.hear(this);
        }
    }
}
