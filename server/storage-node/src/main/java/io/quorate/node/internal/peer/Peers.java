package io.quorate.node.internal.peer;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.WriteMarks;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.store.PeerClocks;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.StoreRecord;
import io.quorate.time.Env;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls a node's peers. Every call names this store and its history, and answers from another cluster count as
 * failures.
 *
 * <p><b>Threads.</b> That of the {@link PeerNetwork}.
 */
public final class Peers {
    static final String OTHER_CLUSTER = "belongs to another cluster";

    private final PeerNetwork network;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final WriteMarks marks;
    private final PeerClocks clocks;
    private final Env env;

    public Peers(
            final PeerNetwork network,
            final StoreRoster roster,
            final StoreHistory history,
            final WriteMarks marks,
            final PeerClocks clocks,
            final Env env) {
        this.marks = marks;
        this.clocks = clocks;
        this.network = network;
        this.roster = roster;
        this.history = history;
        this.env = env;
    }

    /** Calls a peer, and merges its history. Exactly one of the two consumers follows. */
    public void call(
            final String member,
            final PeerRequest request,
            final Consumer<PeerAnswer> onAnswer,
            final Consumer<String> onFailure) {
        callAnyone(
                member,
                request,
                answer -> {
                    final String problem = merge(answer.history());
                    if (problem == null) {
                        onAnswer.accept(answer);
                    } else {
                        onFailure.accept(problem);
                    }
                },
                onFailure);
    }

    /** Returns why the answer must not be used, or null. */
    private @Nullable String merge(final ClusterHistory theirs) {
        if (history.get().contradicts(theirs)) {
            return OTHER_CLUSTER;
        }
        try {
            history.merge(theirs);
            return null;
        } catch (final UncheckedIOException e) {
            return "its answer cannot be written down here: " + e.getMessage();
        }
    }

    /** Like {@link #call}, but the caller must check which cluster has answered. */
    void callAnyone(
            final String member,
            final PeerRequest request,
            final Consumer<PeerAnswer> onAnswer,
            final Consumer<String> onFailure) {
        final long askedNs = env.nowNs();
        final StoreRecord self = roster.self();
        network.call(
                member, request.toCall(self, history.get()).withWriteMark(marks.of(self)), new PeerNetwork.Callback() {
                    @Override
                    public void onAnswer(final PeerAnswer answer) {
                        if (answer.member().equals(member)) {
                            clocks.heard(member, answer.wallMs(), askedNs);
                            onAnswer.accept(answer);
                        } else {
                            onFailure.accept("at its address answers " + answer.member());
                        }
                    }

                    @Override
                    public void onFailure(final String problem) {
                        onFailure.accept(problem);
                    }
                });
    }

    /** Renews the {@link PeerClocks}. A member that does not answer keeps its last reading. */
    public void askForClocks(final Collection<String> members) {
        clocks.setPeers(members);
        members.forEach(member -> callAnyone(member, new PeerRequest.Handshake(false), answer -> {}, problem -> {}));
    }

    public void setMembers(final List<NodeDescriptor> members) {
        network.members(members);
    }

    public void after(final long delayNs, final Runnable action) {
        network.after(delayNs, action);
    }

    /** The clock of {@link #after}. */
    public long nowNs() {
        return env.nowNs();
    }
}
