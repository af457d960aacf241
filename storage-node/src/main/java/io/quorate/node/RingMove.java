package io.quorate.node;

import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a store the keys that a change of members gives it, from replicas that had them before. The store votes meanwhile: as long as the change is
 * under way, no operation counts on it alone.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
final class RingMove implements Puller {
    private static final Logger LOG = LoggerFactory.getLogger(RingMove.class);
    private static final long PAUSE_NS = 200_000_000;

    private final StoreRoster roster;
    private final PresentRing ring;
    private final PeerNetwork network;
    private final Runnable whenComplete;
    /** What the store lacks, or null if it lacks nothing. */
    private @Nullable PullPlan plan;

    private final Pulls pulls;
    /** Members that know this store, so that they give it keys. */
    private final Set<String> ready = new LinkedHashSet<>();

    RingMove(
            final StoreRoster roster,
            final PresentRing ring,
            final StorageNode node,
            final PeerNetwork network,
            final Runnable whenComplete,
            final long bytesPerSecond) {
        this.roster = roster;
        this.ring = ring;
        this.network = network;
        this.whenComplete = whenComplete;
        this.pulls = new Pulls(this, node, network, bytesPerSecond);
    }

    /** Gets what the store lacks in the present ring, unless it is known to lack nothing. */
    void begin() {
        stop();
        final PullPlan wanted = ring.planForNewKeys();
        if (roster.isComplete(wanted.epoch())) {
            whenComplete.run();
            return;
        }
        plan = wanted;
        next();
        if (plan != null) {
            ring.others().forEach(this::greet);
            tell();
        }
    }

    /** Gives up, because the ring has changed again, or the store has to get all its data. */
    void stop() {
        plan = null;
        pulls.clear();
        ready.clear();
    }

    private void end(final PullPlan done) {
        try {
            roster.complete(done.epoch());
        } catch (final RuntimeException e) {
            LOG.warn(
                    "{} cannot write down that it has its new keys, and tries again",
                    roster.self().member(),
                    e);
            later(this::next);
            return;
        }
        stop();
        roster.tell("");
        whenComplete.run();
    }

    /** The members get to know this store by that. */
    private void greet(final String member) {
        call(member, PeerCall.greeting(roster.self(), true), answer -> {
            if (answer.standing() != Standing.VOTES || !answer.knowsAsker()) {
                again(member);
                return;
            }
            pulls.add(answer.self(), Objects.requireNonNull(plan));
            ready.add(member);
            next();
        });
    }

    private void again(final String member) {
        later(() -> greet(member));
    }

    /** Does something after a pause, if it is still wanted. */
    private void later(final Runnable action) {
        final PullPlan current = plan;
        network.after(PAUSE_NS, () -> {
            if (current != null && current == plan) {
                action.run();
            }
        });
    }

    private void next() {
        final PullPlan current = plan;
        if (current != null && pulls.isIdle()) {
            if (current.isCoveredBy(pulls.ended())) {
                LOG.info(
                        ring.hasLeft()
                                ? "{} is no member of the ring of epoch {}, and can be stopped"
                                : "{} has all keys of the ring of epoch {}",
                        roster.self().member(),
                        current.epoch());
                end(current);
            } else {
                pulls.next(ready);
            }
        }
    }

    @Override
    public StoreRecord self() {
        return roster.self();
    }

    @Override
    public long epochOfSources() {
        return Objects.requireNonNull(plan).epochOfSources();
    }

    @Override
    public boolean isCurrent(final StorePull asking) {
        return pulls.isCurrent(asking);
    }

    @Override
    public void call(final String member, final PeerCall call, final PeerCalls.Heard heard) {
        final PullPlan current = plan;
        network.call(member, call, new PeerNetwork.Callback() {
            @Override
            public void onAnswer(final PeerAnswer answer) {
                if (current != null && current == plan) {
                    heard.onAnswer(answer);
                }
            }

            @Override
            public void onFailure(final String problem) {
                if (current != null && current == plan) {
                    failed(member);
                }
            }
        });
    }

    @Override
    public void failed(final String member) {
        ready.remove(member);
        pulls.pause(member);
        again(member);
        next();
        tell();
    }

    @Override
    public void pulled(final String member) {
        pulls.end(member);
        next();
    }

    @Override
    public void tell() {
        final String progress = pulls.progress();
        if (plan != null) {
            roster.tell(progress != null ? progress : "waits for members that have its new keys");
        }
    }
}
