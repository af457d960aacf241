package io.quorate.testkit.simulation;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.peer.PeerRequest;
import io.quorate.ring.StoreRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulated node's network to its peers, from one start to the next crash. Threads: the simulation thread. */
final class SimulatedPeers implements PeerNetwork {

    private static final long TIMEOUT_NS = 300_000_000;

    private final SimulatedNetwork network;
    private final List<SimulatedNode> nodes;
    private final SimulatedNode self;
    private final PlantedBug bug;
    private final BooleanSupplier isAlive;

    SimulatedPeers(
            final SimulatedNetwork network,
            final List<SimulatedNode> nodes,
            final SimulatedNode self,
            final PlantedBug bug,
            final BooleanSupplier isAlive) {
        this.network = network;
        this.nodes = nodes;
        this.self = self;
        this.bug = bug;
        this.isAlive = isAlive;
    }

    @Override
    public void after(final long delayNs, final Runnable action) {
        self.process().after(delayNs, () -> {
            if (isAlive.getAsBoolean()) {
                run(action);
            }
        });
    }

    @Override
    public void call(final String member, final PeerCall call, final Callback callback) {
        final CatchUpCheck check = self.catchUp();
        if (check != null) {
            check.onCall(self, call);
        }
        final SimulatedNode other = named(member);
        final boolean[] ended = new boolean[1];
        final SimulatedNetwork.Link there = link(other, true, other);
        final SimulatedNetwork.Link back = link(other, false, self);
        network.transmit(
                there,
                () -> serve(
                        other,
                        call,
                        answer -> network.transmit(back, () -> end(ended, () -> callback.onAnswer(answer)))));
        self.process().after(TIMEOUT_NS, () -> end(ended, () -> callback.onFailure("does not answer")));
    }

    private void end(final boolean[] ended, final Runnable callback) {
        if (!ended[0] && isAlive.getAsBoolean()) {
            ended[0] = true;
            run(callback);
        }
    }

    private void run(final Runnable step) {
        final CatchUpCheck check = self.catchUp();
        if (check == null) {
            step.run();
        } else {
            check.watch(self, step);
        }
    }

    private SimulatedNetwork.Link link(
            final SimulatedNode other, final boolean requests, final SimulatedNode receiver) {
        return new SimulatedNetwork.Link(
                self.name() + (requests ? '>' : '<') + other.name(),
                network.route(self.number(), other.number()),
                requests,
                receiver.process());
    }

    private SimulatedNode named(final String member) {
        for (final SimulatedNode node : nodes) {
            if (node.name().equals(member)) {
                return node;
            }
        }
        throw new IllegalArgumentException("no simulated node is " + member);
    }

    // ---- planted bugs

    private void serve(final SimulatedNode other, final PeerCall call, final Consumer<PeerAnswer> sink) {
        if (bug == PlantedBug.FENCE_AFTER_PULL && call.fence()) {
            final PeerAnswer before =
                    other.answer(new PeerRequest.Handshake(false).toCall(call.from(), call.history()));
            if (before != null) {
                sink.accept(with(before, before.remembered(), true, before.result()));
            }
        } else if (bug == PlantedBug.FENCE_AFTER_PULL && call.digests() != null) {
            // Without digests all ranges differ, so all are read.
            serve(other, fenceFor(call), sink);
        } else if (bug == PlantedBug.FENCE_AFTER_PULL && call.limitCount() > 0) {
            final List<PeerEntry> entries = new ArrayList<>(other.entries(call));
            after(TIMEOUT_NS / 10, () -> {
                final PeerAnswer fenced = other.answer(fenceFor(call));
                if (fenced != null) {
                    sink.accept(with(
                            fenced,
                            fenced.remembered(),
                            fenced.knowsAsker(),
                            new PeerResult.Page(entries, PeerResult.checksumOf(entries), null, false)));
                }
            });
        } else if (bug == PlantedBug.PURGE_UNCONFIRMED && !call.keys().isEmpty() && !call.forgets()) {
            final PeerAnswer answer = other.answer(call);
            if (answer != null) {
                final PeerResult echo = call.ranges() == null
                        ? new PeerResult.Held(call.keys(), PeerResult.checksumOf(call.keys()))
                        : answer.result();
                sink.accept(with(
                        answer,
                        answer.remembered(),
                        answer.knowsAsker(),
                        answer.result() instanceof PeerResult.Refused ? answer.result() : echo));
            }
        } else if (bug == PlantedBug.FENCE_WITHOUT_SOURCES && isHandshakeOfAJoin(call)) {
            serve(other, fenceFor(call), sink);
        } else if (bug == PlantedBug.JOIN_BY_OLD_RING || bug == PlantedBug.PURGE_NOT_REMEMBERED) {
            final PeerAnswer answer = other.answer(
                    bug == PlantedBug.PURGE_NOT_REMEMBERED
                            ? PeerRequest.of(call).toCall(call.from(), withoutPurge(call.history()))
                            : call);
            if (answer != null) {
                sink.accept(withoutWarning(answer));
            }
        } else {
            final PeerAnswer answer = other.answer(call);
            if (answer != null) {
                final boolean forgets = bug == PlantedBug.ROLLBACK_NOT_NOTICED && call.votes();
                sink.accept(forgets ? with(answer, null, answer.knowsAsker(), answer.result()) : answer);
            }
        }
    }

    private static boolean isHandshakeOfAJoin(final PeerCall call) {
        return !call.fence()
                && !call.votes()
                && call.start().length == 0
                && call.keys().isEmpty()
                && call.from().generation() > StoreRecord.FIRST_GENERATION;
    }

    /** Falsifies an answer: it reports the caller's own ring, or hides that tombstones were purged. */
    private PeerAnswer withoutWarning(final PeerAnswer answer) {
        final ClusterHistory history = answer.history();
        final boolean hidesRing = bug == PlantedBug.JOIN_BY_OLD_RING && answer.ringEpoch() > self.epoch();
        return new PeerAnswer(
                answer.self(),
                answer.standing(),
                answer.isNew(),
                answer.hasVoted(),
                answer.remembered(),
                answer.rememberedMark(),
                answer.knowsAsker(),
                hidesRing ? self.epoch() : answer.ringEpoch(),
                hidesRing ? Objects.requireNonNull(self.ringState().fingerprintText()) : answer.fingerprint(),
                bug == PlantedBug.PURGE_NOT_REMEMBERED ? withoutPurge(history) : history,
                answer.tombstoneGraceMs(),
                answer.atomicHorizonMs(),
                answer.wallMs(),
                answer.result());
    }

    private static ClusterHistory withoutPurge(final ClusterHistory history) {
        return new ClusterHistory(
                history.id(),
                history.origin(),
                history.writeQuorum(),
                0,
                history.lossAcceptedMs(),
                history.allowsAtomicKeys(),
                0,
                0,
                0);
    }

    private static PeerAnswer with(
            final PeerAnswer answer,
            final @Nullable StoreRecord remembered,
            final boolean knowsAsker,
            final PeerResult result) {
        return new PeerAnswer(
                answer.self(),
                answer.standing(),
                answer.isNew(),
                answer.hasVoted(),
                remembered,
                answer.rememberedMark(),
                knowsAsker,
                answer.ringEpoch(),
                answer.fingerprint(),
                answer.history(),
                answer.tombstoneGraceMs(),
                answer.atomicHorizonMs(),
                answer.wallMs(),
                result);
    }

    private static PeerCall fenceFor(final PeerCall call) {
        return new PeerRequest.Fence().toCall(call.from(), call.history());
    }
}
