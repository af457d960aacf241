package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.operation.PhaseStart;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.metrics.ClientMetrics;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.quorum.internal.atomic.Proposer;
import io.quorate.quorum.internal.atomic.Reader;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state machines of a client's atomic keys, and what they share. It keeps the proposers of recently written keys,
 * because their next round needs no prepare, or must mind rivals.
 *
 * <p><b>Threads.</b> Confined to its {@link Mailbox}.
 */
final class Lanes {

    private static final int MAX_KEPT_KEYS = 16_384;
    private static final long MAX_KEPT_BYTES = 16 << 20;

    final Env env;
    final Mailbox mailbox;
    final PhaseStart phases;
    final BallotSource ballots;
    final Answers answers;
    final Backlog backlog;
    final ClientMetrics metrics;
    final PresentKeys present = new PresentKeys();

    /** Apart, because only writes wait for disks. */
    private final RoundTrip reads = new RoundTrip();

    private final RoundTrip writes = new RoundTrip();
    private final Shards shards;
    private final Map<ByteBuffer, Lane> writing = new LinkedHashMap<>();
    private final Set<Lane> reading = new LinkedHashSet<>();

    /** Idle proposers, the least recently used first. */
    private final Map<ByteBuffer, Proposer> kept = new LinkedHashMap<>();

    private final Queue<Lane> due = new ArrayDeque<>();
    private long keptBytes;

    private boolean isClosed;

    Lanes(
            final Env env,
            final PhaseStart phases,
            final BallotSource ballots,
            final Function<Mailbox, Answers> newAnswers,
            final Shards shards,
            final ClientMetrics metrics,
            final Consumer<Throwable> onFault) {
        this.env = env;
        this.phases = phases;
        this.ballots = ballots;

        this.shards = shards;
        this.metrics = metrics;
        this.mailbox = new Mailbox(env, this::proceed, onFault);
        this.answers = newAnswers.apply(mailbox);
        this.backlog = new Backlog(mailbox, answers);
    }

    void begin(final AtomicCall call) {
        if (isClosed) {
            answers.fail(call, AtomicErrors.closed());
        } else if (!call.handler.isUrgent() && !(backlog.isEmpty() && hasCapacity())) {
            backlog.add(call);
        } else {
            start(call);
        }
    }

    private boolean hasCapacity() {
        return phases.hasCapacityBeside(reading.size() + writing.size());
    }

    /**
     * The next lane to proceed, or null. If none is due, first starts calls from the backlog while there is capacity.
     */
    private @Nullable Lane nextDue() {
        if (due.isEmpty()) {
            while (!backlog.isEmpty() && hasCapacity()) {
                final AtomicCall call = backlog.take();
                if (env.nowNs() - call.latestBeginNs > 0) {
                    answers.fail(call, AtomicErrors.notBegun(call));
                } else {
                    start(call);
                }
            }
        }
        return due.poll();
    }

    void start(final AtomicCall call) {
        if (call.kind == OperationKind.ATOMIC_GET) {
            final Lane lane = new Lane(call.key, new Reader(call), this);
            reading.add(lane);
            call.lane = lane;
            due(lane);
        } else {
            propose(call);
        }
    }

    void propose(final AtomicCall call) {
        final Lane lane =
                writing.computeIfAbsent(ByteBuffer.wrap(call.key), key -> new Lane(call.key, proposerOf(key), this));
        ((Proposer) lane.machine()).add(call);
        call.lane = lane;
        due(lane);
    }

    /** Lets a lane proceed once the present series of events has been handled. */
    void due(final Lane lane) {
        if (!lane.isDue) {
            lane.isDue = true;
            due.add(lane);
        }
    }

    private void proceed() {
        // No burst with event loops: handlers may run meanwhile, and a loop would not see the deadlines of the
        // operations that the burst holds back.
        final boolean hasBurst = due.size() > 1 && !shards.hasLoops() && shards.beginBurst();
        try {
            for (Lane lane = nextDue(); lane != null; lane = nextDue()) {
                lane.isDue = false;
                lane.proceed();
                if (lane.machine().isIdle()) {
                    retire(lane);
                }
            }
        } catch (final Throwable fault) {
            if (hasBurst) {
                endBurstAfter(fault);
            }
            throw fault;
        }
        if (hasBurst) {
            // A transport that answers at once makes this call the listener.
            mailbox.runUserCode(shards::endBurst);
        }
    }

    /** The fault may be an eviction, which no other may replace. */
    private void endBurstAfter(final Throwable fault) {
        try {
            shards.endBurst();
        } catch (final Throwable another) {
            fault.addSuppressed(another);
        }
    }

    /** Lets every lane proceed, since the evicted worker may have left one amid a step. */
    void resumeAfterEviction() {
        all().forEach(this::due);
    }

    void leaveStuckShards() {
        all().stream().filter(Lane::needsRepeat).forEach(this::due);
    }

    private List<Lane> all() {
        final List<Lane> all = new ArrayList<>(reading);
        all.addAll(writing.values());
        return all;
    }

    private void retire(final Lane lane) {
        final ByteBuffer key = ByteBuffer.wrap(lane.key());
        if (!(lane.machine() instanceof Proposer proposer)) {
            reading.remove(lane);
        } else if (writing.remove(key, lane) && proposer.isWorthKeeping(lane)) {
            kept.put(key, proposer);
            keptBytes += bytesOf(key, proposer);
            while (kept.size() > MAX_KEPT_KEYS || keptBytes > MAX_KEPT_BYTES) {
                proposerOf(kept.keySet().iterator().next());
            }
        }
    }

    /** Takes a key's proposer from those that are kept, or makes one. */
    private Proposer proposerOf(final ByteBuffer key) {
        final Proposer proposer = kept.remove(key);
        if (proposer == null) {
            return new Proposer();
        }
        keptBytes -= bytesOf(key, proposer);
        return proposer;
    }

    private static long bytesOf(final ByteBuffer key, final Proposer proposer) {
        return (long) key.capacity() + proposer.keptBytes();
    }

    void learn(final Phase phase, final PhaseResult result) {
        if (result instanceof PhaseResult.Answered answered) {
            final boolean isRead = phase.kind() == ReplicaRequest.READ_PAIR;
            (isRead ? reads : writes)
                    .add(answered.clocks().answeredNs() - answered.clocks().askedNs());
            if (!isRead && !answered.isWon()) {
                metrics.increment(Counter.ATOMIC_CONFLICTS);
            }
        }
    }

    long readRoundTripNs() {
        return reads.nsOr(writes);
    }

    long writeRoundTripNs() {
        return writes.nsOr(reads);
    }

    void close() {
        isClosed = true;
        while (!backlog.isEmpty()) {
            answers.fail(backlog.take(), AtomicErrors.closed());
        }
        mailbox.close();
        for (final Lane lane : all()) {
            for (final Proposal proposal : lane.machine().waiting()) {
                lane.abandon((AtomicCall) proposal, AtomicErrors.closed());
            }
        }
    }
}
