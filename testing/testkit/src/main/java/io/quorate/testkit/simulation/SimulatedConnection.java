package io.quorate.testkit.simulation;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.SoftDeadline;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A connection over a {@link SimulatedNetwork}. It meets the SPI's contract whatever the network does, but uses all the
 * freedom that the contract leaves. Threads: the simulation thread.
 */
final class SimulatedConnection implements ReplicaConnection {

    /** About what a request or a reply takes on the wire beside its value. */
    static final long HEADER_BYTES = 80;

    private static final long DIAL_TIMEOUT_NS = 300_000_000;
    private static final long NS_PER_US = 1_000;
    /** Without loops, one connection in this many has no streams, as with an old node or a proxy that blocks them. */
    private static final int UNARY_ONE_OF = 8;
    /** With {@link PlantedBug#CALL_ID_CUT_IN_FRAME}, how many calls in flight can be told apart. */
    private static final long CALL_IDS = 2;

    private final SimulatedWorld world;
    private final SimulatedNetwork network;
    private final FaultPlan faults;
    private final SimulatedEnv env;
    private final SimulatedProcess client;
    private final NodeDescriptor descriptor;
    private final SimulatedNode node;
    private final SimulatedNode storeOf;
    private final PlantedBug bug;
    private final ReplicaListener listener;
    private final SimulatedNetwork.Link requests;
    private final SimulatedNetwork.Link replies;
    private final SimulatedWire wire;
    private final ConnectionLoops loops;
    private final Map<SimulatedLoop, List<SimulatedWire.Message<SimulatedNode.Answer>>> unread = new LinkedHashMap<>();
    private final Answers answers = new Answers();
    private final Map<Long, Call> open = new LinkedHashMap<>();
    private long lastCallId;
    private boolean connected;
    private boolean dialling;
    private boolean closed;
    private int dials;
    private boolean hasDuplicated;
    private final SimulatedNetwork.Route route;

    SimulatedConnection(
            final SimulatedWorld world,
            final SimulatedNetwork network,
            final FaultPlan faults,
            final SimulatedEnv env,
            final SimulatedProcess client,
            final SimulatedNetwork.Route route,
            final NodeDescriptor descriptor,
            final SimulatedNode node,
            final SimulatedNode storeOf,
            final PlantedBug bug,
            final ConnectionLoops loops,
            final ReplicaListener listener) {
        this.loops = loops;
        this.route = route;
        this.world = world;
        this.network = network;
        this.faults = faults;
        this.env = env;
        this.client = client;
        this.bug = bug;
        this.descriptor = descriptor;
        this.node = node;
        this.storeOf = storeOf;
        this.listener = listener;
        this.requests = new SimulatedNetwork.Link(client.name() + '>' + descriptor.name(), route, true, node.process());
        this.replies = new SimulatedNetwork.Link(client.name() + '<' + descriptor.name(), route, false, client);
        this.wire = new SimulatedWire(
                loops.home() != null || world.random("wire " + requests.name()).below(UNARY_ONE_OF) != 0, bug);
    }

    // ---- dialling

    @Override
    public void connect() {
        if (closed || connected || dialling) {
            return;
        }
        dialling = true;
        final int dial = ++dials;
        world.trace(TraceType.DIAL, requests.name(), dial);
        network.transmit(requests, () -> {
            final boolean listening = node.isListening();
            network.transmit(replies, loops.atHome(() -> dialled(dial, listening)));
        });
        client.after(DIAL_TIMEOUT_NS + 2 * route.roundTripNs(), loops.atHome(() -> {
            if (dialling && dial == dials) {
                disconnected("the dial timed out");
            }
        }));
    }

    private void dialled(final int dial, final boolean listening) {
        if (!dialling || dial != dials || closed) {
            return;
        }
        if (!listening) {
            disconnected("nobody listens");
            return;
        }
        dialling = false;
        connected = true;
        world.trace(TraceType.CONNECTED, requests.name(), dial);
        listener.onState(descriptor, ReplicaListener.CONNECTED, null);
    }

    /** The node or the route has failed; the client notices after a delay. */
    void breakSoon(final String cause) {
        final int dial = dials;
        client.after(faults.delayNs(replies.name()), loops.atHome(() -> {
            if (dial == dials && !closed && (connected || dialling)) {
                disconnected(cause);
            }
        }));
    }

    private void disconnected(final String cause) {
        connected = false;
        dialling = false;
        wire.reset();
        requests.discard();
        replies.discard();
        loops.onDisconnected();
        world.trace(TraceType.DISCONNECTED, requests.name(), dials);
        failAll(ReplicaListener.CODE_DISCONNECTED, cause);
        listener.onState(descriptor, ReplicaListener.DISCONNECTED, cause);
    }

    // ---- sends

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        if (closed) {
            return CLOSED;
        }
        if (!connected) {
            return NOT_CONNECTED;
        }
        if (faults.strikes(FaultClass.BACK_PRESSURE, requests.name())) {
            return BACK_PRESSURED;
        }
        final TestRequest copy = TestRequest.copyOf(request);
        final SimulatedLoop loop = copy.kind() == ReplicaRequest.RING_STATE ? loops.home() : loops.ofSend();
        final Call call = new Call(++lastCallId, correlationId, copy, loop);
        world.trace(TraceType.SEND, requests.name(), copy.kind() ^ copy.timestamp() ^ correlationId);
        world.note(() -> requests.name() + " sends " + EventText.of(copy));
        open.put(call.callId, call);
        if (faults.strikes(FaultClass.NOT_SENT, requests.name())) {
            call.fail(ReplicaListener.NOT_SENT, ReplicaListener.CODE_DISCONNECTED, "lost before it left, by seed");
            return ACCEPTED;
        }
        // Decided once for all copies of the message: OVERLOADED promises that the node never applies the send.
        final boolean overloaded = faults.strikes(FaultClass.OVERLOAD, requests.name());
        final long expiresNs = env.worldNs(
                bug == PlantedBug.RETRIES_STARVE ? deadlineNs : SoftDeadline.endIfSilentNs(request, deadlineNs));
        final long timeoutNs = Math.max(0, expiresNs - world.nowNs());
        final SimulatedWire.Message<TestRequest> message = wire.encode(copy, call.callId, timeoutNs / NS_PER_US);
        call.copies = network.transmit(
                requests,
                ReplicaRequest.mayWrite(copy) && copy.kind() != ReplicaRequest.REPAIR,
                new Bandwidth.Message(
                        HEADER_BYTES + ChargedBytes.of(copy),
                        expiresNs,
                        () -> wire.decodeRequest(message, (id, at) -> serve(id, at, overloaded, timeoutNs, loop))));
        hasDuplicated |= call.copies > 1 && copy.kind() == ReplicaRequest.ACCEPT;
        client.at(expiresNs, call::expire);
        if (faults.strikes(FaultClass.DISCONNECT, requests.name())) {
            breakSoon("the connection broke");
        }
        return ACCEPTED;
    }

    /** Runs at the node. */
    private void serve(
            final long callId,
            final TestRequest request,
            final boolean overloaded,
            final long timeoutNs,
            final @Nullable SimulatedLoop loop) {
        final long expiresNs = world.nowNs() + timeoutNs;
        final boolean diverted = storeOf != node && request.kind() != ReplicaRequest.RING_STATE;
        final SimulatedNode server = diverted ? storeOf : node;
        final TestRequest served = diverted ? request.withRoster(storeOf.rosterNumber()) : request;
        server.serve(served, overloaded, answer -> {
            final SimulatedWire.Message<SimulatedNode.Answer> message = wire.encode(answer.by(storeOf, node), callId);
            final long bytes = HEADER_BYTES + ChargedBytes.of(answer.reply());
            network.transmit(replies, false, new Bandwidth.Message(bytes, expiresNs, () -> arrive(message, loop)));
        });
    }

    private void arrive(final SimulatedWire.Message<SimulatedNode.Answer> message, final @Nullable SimulatedLoop loop) {
        if (loop == null) {
            wire.decodeAnswer(message, answers);
            return;
        }
        final List<SimulatedWire.Message<SimulatedNode.Answer>> waiting =
                unread.computeIfAbsent(loop, first -> new ArrayList<>());
        if (waiting.isEmpty()) {
            loop.receive(() -> read(waiting));
        }
        waiting.add(message);
    }

    /** Runs on a loop. */
    private void read(final List<SimulatedWire.Message<SimulatedNode.Answer>> waiting) {
        final List<SimulatedWire.Message<SimulatedNode.Answer>> frames = SimulatedWire.join(waiting);
        if (frames.size() < waiting.size()) {
            world.trace(TraceType.JOINED_FRAME, replies.name(), waiting.size());
        }
        waiting.clear();
        frames.forEach(frame -> wire.decodeAnswer(frame, answers));
    }

    @Override
    public void flush() {
        // Nothing is buffered.
    }

    /** {@inheritDoc} The node ignores the hint: the callback comes when it would have come anyway. */
    @Override
    public void cancel(final long correlationId) {
        world.trace(TraceType.CANCEL, requests.name(), correlationId);
        for (final Call call : open.values()) {
            if (call.correlationId == correlationId) {
                wire.cancel(call.callId);
            }
        }
    }

    /** {@inheritDoc} A cut route loses messages all the same, like a connection that stays silent past every deadline. */
    @Override
    public boolean isReliable() {
        return wire.hasStreams() && (faults.isHealed() || (bug == PlantedBug.NONE && !faults.isOn(FaultClass.DROP)));
    }

    @Override
    public boolean wasHeardWithin(final long periodNs) {
        return replies.hasCarriedSince(world.nowNs() - periodNs) || requests.hasCarriedSince(world.nowNs() - periodNs);
    }

    @Override
    public boolean mayHaveDuplicated() {
        return hasDuplicated;
    }

    @Override
    public boolean carriesHeld(final byte kind) {
        return route.carriesHeldRequests();
    }

    @Override
    public long capabilities() {
        return connected ? Capabilities.QUORATE_NODE : 0;
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        connected = false;
        dialling = false;
        failAll(ReplicaListener.CODE_CLOSED, "closed");
        listener.onState(descriptor, ReplicaListener.CLOSED, null);
    }

    /** Counts the open sends of operations. Ring refreshes are left out, because they never stop. */
    int openCalls() {
        int operations = 0;
        for (final Call call : open.values()) {
            operations += call.request.kind() == ReplicaRequest.RING_STATE ? 0 : 1;
        }
        return operations;
    }

    private void failAll(final int code, final String cause) {
        final List<Call> calls = new ArrayList<>(open.values());
        calls.forEach(call -> call.fail(ReplicaListener.MAYBE_APPLIED, code, cause));
    }

    /** Returns the call that a reply belongs to; null if the call has ended, as it has for a duplicate reply. */
    private @Nullable Call callOf(final long callId) {
        if (bug != PlantedBug.CALL_ID_CUT_IN_FRAME || !wire.hasStreams()) {
            return open.get(callId);
        }
        for (final Call call : open.values()) {
            if ((call.callId - callId) % CALL_IDS == 0) {
                return call;
            }
        }
        return null;
    }

    /** Receives the node's replies and failures. */
    private final class Answers implements SimulatedWire.AnswerSink {
        private FrameListener.@Nullable Replies ofFrame;

        @Override
        public void onFrame(final ReplyFrameReader frame) {
            ofFrame = !closed && loops.home() != null && listener instanceof FrameListener whole
                    ? whole.onFrame(frame)
                    : null;
        }

        @Override
        public void onReply(final long callId, final ReplicaReply reply) {
            final Call call = callOf(callId);
            if (call != null) {
                call.reply(reply, ofFrame);
            }
        }

        @Override
        public void onFailure(final long callId, final int fate, final int code, final @Nullable String detail) {
            final Call call = callOf(callId);
            if (call != null && bug == PlantedBug.OLD_ACKS_COUNT && code == ReplicaListener.CODE_STALE_ROSTER) {
                final TestRequest again = call.request.withRoster(node.rosterNumber());
                network.transmit(requests, () -> serve(callId, again, false, 0, call.loop));
            } else if (call != null) {
                // The node may refuse one copy (clock, ring or overload) and still apply another.
                call.fail(call.copies > 1 ? ReplicaListener.MAYBE_APPLIED : fate, code, detail);
            }
        }
    }

    /** An accepted send that has not had its callback yet. */
    private final class Call {

        private final long callId;
        private final long correlationId;
        private final TestRequest request;
        private final @Nullable SimulatedLoop loop;
        private int copies;

        Call(
                final long callId,
                final long correlationId,
                final TestRequest request,
                final @Nullable SimulatedLoop loop) {
            this.callId = callId;
            this.correlationId = correlationId;
            this.request = request;
            this.loop = loop;
        }

        private void reply(final ReplicaReply reply, final FrameListener.@Nullable Replies ofFrame) {
            if (open.remove(callId) != null) {
                world.trace(TraceType.REPLY, replies.name(), reply.result() ^ reply.timestamp() ^ correlationId);
                world.note(() -> replies.name() + " brings " + EventText.key(request) + " " + EventText.of(reply));
                if (ofFrame != null && reply instanceof ReplyFrameReader entry && ofFrame.take(correlationId, entry)) {
                    world.trace(TraceType.CHECKED_REPLY, replies.name(), correlationId);
                } else {
                    listener.onReply(correlationId, reply);
                }
            }
        }

        void expire() {
            if (loop == null) {
                failAsLate();
            } else if (open.containsKey(callId)) {
                loop.receive(this::failAsLate);
            }
        }

        private void failAsLate() {
            fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DEADLINE, "deadline passed");
        }

        void fail(final int fate, final int code, final @Nullable String detail) {
            if (bug == PlantedBug.ERROR_IS_ABSENT
                    && (request.kind() == ReplicaRequest.READ || request.kind() == ReplicaRequest.READ_VERSION)) {
                reply(TestReply.of(ReplicaReply.ABSENT, Version.NONE), null);
            } else if (open.remove(callId) != null) {
                world.trace(TraceType.FAILURE, replies.name(), ((long) fate << Integer.SIZE) ^ code ^ correlationId);
                world.note(() -> replies.name() + " fails " + EventText.key(request) + " fate " + fate + ": " + detail);
                listener.onFailure(correlationId, fate, code, detail);
            }
        }
    }
}
