package io.quorate.node;

import io.quorate.node.StoreRoster.Phase;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.time.Env;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a storage node its vote: at once if its store has all its data, otherwise when it has pulled what it lacks from the other replicas. The
 * protocol is in {@code docs/sync-before-vote.md}.
 *
 * <p>Create it before the node is served, and {@link #start} it afterwards: the other members ask it too.
 *
 * <p><b>Threads.</b> {@link #answer} runs on any thread and may wait for the disk. Everything else happens on the thread of the
 * {@link PeerNetwork}.
 */
public final class StoreSync {
    private static final Logger LOG = LoggerFactory.getLogger(StoreSync.class);
    private static final long TRY_AGAIN_NS = 1_000_000_000;
    private static final long PATIENCE_NS = 1_000_000_000;

    private final StorageNode node;
    private final PeerNetwork network;
    private final SyncOptions options;
    private final Env env;
    private final StoreRoster roster;
    private final String selfName;
    private final PeerDesk desk;
    private final PresentRing ring;
    private final PeerCalls calls;
    private final PeerAnswers answers;
    private final StoreJoin join;
    private final RingMove move;
    private final KeyReclaim reclaim;
    private final ReplicaRepair repair;
    /** Since when it waits for members: its start, or when it last lost one that it needs. */
    private long waitsSinceNs;

    /** Whether an earlier start has begun to join. What it had promised to take may be lost, so that it is another store for the others. */
    private boolean joinedBefore;

    private boolean triesAgain;
    private String lastTold = "";

    /**
     * Attaches to a node, which serves nothing from now on until it may.
     *
     * @param node the node, not served yet
     * @param network how to reach the other members
     * @param options how to sync
     * @param env clock and random numbers
     */
    public StoreSync(final StorageNode node, final PeerNetwork network, final SyncOptions options, final Env env) {
        this.node = node;
        this.network = network;
        this.options = options;
        this.env = env;
        this.selfName = node.config().selfName();
        this.roster = new StoreRoster(node.engine(), selfName, env, node::stand);
        this.desk = new PeerDesk(node, roster);
        this.ring = new PresentRing(node, network, options.readQuorum());
        this.calls = new PeerCalls(this, network, roster, ring);
        this.answers = new PeerAnswers(roster, ring);
        this.join = new StoreJoin(this, node, network, calls, roster, answers, ring, options.bytesPerSecond());
        this.reclaim = new KeyReclaim(node, roster, ring, network, options.reclaimAfterNs());
        this.repair = new ReplicaRepair(node, roster, ring, network, options);
        this.move = new RingMove(roster, ring, node, network, this::rest, options.bytesPerSecond());
        this.joinedBefore = roster.phase() == Phase.JOINING;
        node.attach(this);
        roster.tell("starts");
    }

    /** Begins. The node votes at once if it is alone in its ring. */
    public void start() {
        network.after(0, () -> {
            waitsSinceNs = env.nowNs();
            if (ring.others().isEmpty()) {
                proceed();
                return;
            }
            ring.others().forEach(this::greet);
            network.after(PATIENCE_NS, this::proceed);
            if (acceptsLoss()) {
                network.after(options.acceptLossAfterNs(), this::proceed);
            }
        });
    }

    /** Stops pulling and asking; the node keeps its standing. */
    public void close() {
        network.after(0, () -> {
            calls.close();
            move.stop();
            repair.stop();
            reclaim.stop(() -> {});
        });
    }

    /**
     * Answers another member. May wait for the disk.
     *
     * @param call what it asks
     * @return the answer
     */
    public PeerAnswer answer(final PeerCall call) {
        return desk.answer(call);
    }

    /** Tells how it goes with repairs, and then begins one if that is wanted and none is under way. Called on any thread. */
    RepairState repair(final @Nullable RepairScope begins) {
        // Before it begins: whoever asks waits for one that begins later than that.
        final RepairState before = repair.state();
        if (begins != null) {
            network.after(0, () -> repair.beginNow(begins));
        }
        return before;
    }

    // ---- members change

    /** The node serves a later ring. Called on any thread. */
    void onRing() {
        network.after(0, this::follow);
    }

    private void follow() {
        if (ring.isBehind()) {
            repair.stop();
            reclaim.stop(this::takeOver);
        }
    }

    /** The store has all keys of the present ring. */
    private void rest() {
        reclaim.begin();
        repair.begin();
    }

    private void takeOver() {
        if (calls.isClosed() || !ring.follow()) {
            return;
        }
        answers.follow();
        calls.follow();
        join.follow();
        // New members have to know this store: one that takes its place is told from it by that.
        ring.others().forEach(this::greet);
        if (hasBeenAway()) {
            if (votes()) {
                joinAgain();
            } else {
                join.begin();
            }
        }
        if (votes()) {
            move.begin();
            return;
        }
        waitsSinceNs = env.nowNs();
        if (node.standing() == Standing.JOINING) {
            roster.stand(Standing.ASKING, "begins again, because members change");
        }
        proceed();
    }

    // ---- what the others say

    /** Asks a member what it knows, and makes this store known to it. */
    void greet(final String member) {
        calls.call(member, PeerCall.greeting(roster.self(), roster.phase() == Phase.VOTED), answer -> {
            answers.put(answer);
            if (answer.standing() == Standing.VOTES) {
                roster.learn(List.of(answer.self()));
            }
            if (votes() && answers.laterStore() != null) {
                LOG.warn("{} knows a later store of {}, which therefore joins again", member, selfName);
                joinAgain();
            }
            proceed();
            if (!votes() && !join.hasFenced(member) && !ring.hasLeft()) {
                calls.greetLater(member);
            }
        });
    }

    /** A member is not what it was: it has to be asked, and to fence, again. */
    void failed(final String member) {
        answers.remove(member);
        if (join.hasLost(member)) {
            waitsSinceNs = env.nowNs();
        }
        calls.greetLater(member);
        proceed();
    }

    /** Does what can be done now. If that fails, for example because the disk is full, it tries again. */
    void proceed() {
        try {
            decide();
        } catch (final RuntimeException e) {
            LOG.warn("{} cannot continue now, and tries again", selfName, e);
            if (!triesAgain) {
                triesAgain = true;
                network.after(TRY_AGAIN_NS, () -> {
                    triesAgain = false;
                    proceed();
                });
            }
        }
    }

    private void decide() {
        if (calls.isClosed() || votes()) {
            return;
        }
        if (ring.hasLeft()) {
            // It has no keys, so it would join without witnesses. The few that heard of it would later take this store
            // for the successor of its real successor.
            tell();
            return;
        }
        if (ring.others().isEmpty()) {
            vote("it is alone in its ring");
            return;
        }
        if (roster.phase() == Phase.VOTED) {
            returned();
        }
        if (roster.phase() == Phase.NEW) {
            started();
        }
        if (joinedBefore && haveAllSpoken()) {
            roster.join(answers.nextGeneration());
            joinedBefore = false;
        }
        if (roster.phase() == Phase.JOINING && !joinedBefore) {
            final String complete = join.proceed();
            if (complete != null) {
                vote(complete);
            }
        }
        if (!votes()) {
            tell();
        }
    }

    /** Whether this store was no member for a while, so that it may have what has been deleted since, without a tombstone by now. */
    boolean hasBeenAway() {
        return ring.isNewMember() && !roster.isComplete(ring.snapshot().epoch());
    }

    /** This store has its data, unless another one has replaced it or it went back in time. */
    private void returned() {
        if (hasBeenAway()) {
            if (haveAllSpoken()) {
                LOG.info("{} becomes a member again, and forgets what it had", selfName);
                roster.join(answers.nextGeneration());
            }
            return;
        }
        final StoreRecord later = answers.laterStore();
        if (later == null) {
            if (answers.wouldNameALaterStore() || isLossAccepted()) {
                vote("it has its data");
            }
        } else if (haveAllSpoken()) {
            LOG.warn(
                    "the store of {} is out of date: members know generation {}, start {} of it, this is generation"
                            + " {}, start {}",
                    selfName,
                    later.generation(),
                    later.startCount(),
                    roster.self().generation(),
                    roster.self().startCount());
            roster.join(answers.nextGeneration());
        }
    }

    /** This store is empty, as it should be only in a new cluster, or if it was there when the cluster was new. */
    private void started() {
        final boolean wasThere = answers.knowThisFromTheStart() && answers.laterStore() == null;
        if (answers.areAllNew()) {
            roster.learn(answers.all().stream().map(PeerAnswer::self).toList());
            vote("all members are new");
        } else if (wasThere && answers.wouldNameALaterStore()) {
            vote("it was there when the cluster was new");
        } else if (!wasThere && answers.isClusterOlder() && haveAllSpoken()) {
            LOG.info("the store of {} is empty or a backup, but the cluster is not new", selfName);
            roster.join(answers.nextGeneration());
        } else if (isLossAccepted()) {
            vote("its operator accepts the loss of what others may have");
        }
    }

    /** Another store has taken the place of this one, or it went back in time. */
    void joinAgain() {
        move.stop();
        join.begin();
        waitsSinceNs = env.nowNs();
        // While it voted, it did not ask those that did not vote again.
        ring.others().forEach(calls::greetLater);
        roster.stand(Standing.ASKING, "joins again");
        roster.join(answers.nextGeneration());
    }

    /** Whether those who answer at all have answered: the more do, the surer is a generation that is above all before it. */
    private boolean haveAllSpoken() {
        return answers.areComplete() || env.nowNs() - waitsSinceNs >= PATIENCE_NS;
    }

    /** Whether the operator may let it go on without those that it waits for. */
    boolean acceptsLoss() {
        return options.acceptLossAfterNs() != SyncOptions.NEVER;
    }

    /** Whether the operator lets it go on without those that it waits for. Not without data that a member has: that one must vote first. */
    boolean isLossAccepted() {
        return acceptsLoss()
                && !join.isFencing()
                && (roster.phase() == Phase.VOTED || !answers.willAnyVote())
                && env.nowNs() - waitsSinceNs >= options.acceptLossAfterNs();
    }

    // ---- results

    private void vote(final String why) {
        if (ring.isNewMember() && isLossAccepted()) {
            roster.complete(ring.snapshot().epoch());
        }
        roster.vote();
        roster.stand(Standing.VOTES, "");
        LOG.info("{} votes: {}", selfName, why);
        // So that they know this start if the store ever goes back in time.
        ring.others().forEach(this::greet);
        move.begin();
    }

    boolean votes() {
        return node.standing() == Standing.VOTES;
    }

    /** Tells what it waits for, or how far it is; a pull logs its own progress. */
    void tell() {
        final String pulling = join.progress();
        final String progress = pulling != null ? pulling : waitsFor();
        if (!progress.equals(lastTold)) {
            lastTold = progress;
            roster.tell(progress);
            if (pulling == null) {
                LOG.info("{}: {}", selfName, progress);
            }
        }
    }

    private String waitsFor() {
        if (ring.hasLeft()) {
            return "has left the ring";
        }
        final List<String> missing = new ArrayList<>();
        for (final String member : ring.others()) {
            final PeerAnswer answer = answers.of(member);
            final String problem = calls.problemOf(member);
            if (problem != null) {
                missing.add(member + " (" + problem + ")");
            } else if (answer == null ? !join.hasFenced(member) : answer.standing() != Standing.VOTES) {
                missing.add(member + (answer == null ? "" : " (which does not vote either)"));
            }
        }
        return missing.isEmpty() ? "begins" : "waits for " + String.join(", ", missing);
    }
}
