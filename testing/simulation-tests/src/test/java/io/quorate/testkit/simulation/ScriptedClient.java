package io.quorate.testkit.simulation;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.internal.ReplyListener;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.internal.FakeReplica;
import io.quorate.testkit.internal.FakeTransport;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A real client whose time and replicas are in the hands of a test. It notes what its listener hears. */
final class ScriptedClient implements AutoCloseable, ReplyListener {

    final FakeEnv env = new FakeEnv();
    final List<FakeReplica> replicas = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    final QuorateClient client;
    final RingState ring;

    /** {@code storeOfReplica} gives the id that each replica tells with its ring. */
    ScriptedClient(
            final int count,
            final IntToLongFunction storeOfReplica,
            final UnaryOperator<QuorateClientBuilder> options) {
        this(count, storeOfReplica, options, Capabilities.QUORATE_NODE);
    }

    ScriptedClient(
            final int count,
            final IntToLongFunction storeOfReplica,
            final UnaryOperator<QuorateClientBuilder> options,
            final long capabilities) {
        final FakeTransport transport = new FakeTransport();
        final List<String> names =
                IntStream.range(0, count).mapToObj(i -> "node-" + i + ":1").toList();
        final List<NodeDescriptor> nodes =
                names.stream().map(NodeDescriptor::of).toList();
        ring = new RingState(
                false,
                1,
                null,
                nodes.stream().map(node -> new RingMember(node, true)).toList(),
                RingFingerprint.of(RingConfig.DEFAULT.withReplicationFactor(count), nodes, false)
                        .text(),
                0);
        for (int i = 0; i < count; i++) {
            replicas.add(transport.replica(names.get(i), capabilities));
            tell(i, ring, storeOfReplica.applyAsLong(i));
        }
        client = options.apply(QuorateClient.builder()
                        .seeds(names)
                        .replicationFactor(count)
                        .transport(transport)
                        .env(env)
                        .listener(this))
                .connect();
    }

    /** Sets a replica's answer to requests for its ring. */
    void tell(final int replica, final RingState state, final long store) {
        tell(replicas.get(replica), state, store);
    }

    static void tell(final FakeReplica replica, final RingState state, final long store) {
        final ByteBuffer encoded = RingStateCodec.encode(state);
        final byte[] bytes = new byte[encoded.remaining()];
        encoded.get(bytes);
        final TestReply told =
                TestReply.of(ReplicaReply.VALUE, Version.NONE, bytes).withIncarnation(0, store);
        replica.answerWith(request -> request.kind() == ReplicaRequest.RING_STATE ? told : null);
    }

    /** What a replica has been sent for a key, oldest first. */
    List<FakeReplica.Sent> sends(final int replica, final String key) {
        return replicas.get(replica).sends().stream()
                .filter(sent -> Arrays.equals(sent.request().key(), key.getBytes(StandardCharsets.UTF_8)))
                .toList();
    }

    void endAllSends() {
        for (final FakeReplica replica : replicas) {
            replica.openSends().forEach(sent -> replica.cancel(sent.correlationId()));
        }
    }

    @Override
    public void onReply(final String node, final OperationKind operation, final byte request, final long latencyNs) {
        events.add("reply " + node + " " + request);
    }

    @Override
    public void onNoReply(final String node, final OperationKind operation, final byte request, final int code) {
        events.add("no reply " + node + " " + code);
    }

    @Override
    public void onReplies(
            final OperationKind operation,
            final String decider,
            final long decidedNs,
            final String last,
            final long lastNs,
            final boolean complete) {
        events.add("replies " + decider + " " + last + " " + complete);
    }

    @Override
    public void onSuccess(final OperationKind operation, final long latencyNs) {
        events.add("success");
    }

    @Override
    public void onFailure(final OperationKind operation, final long latencyNs, final QuorateException error) {
        events.add("failure " + error.outcome());
    }

    @Override
    public void close() {
        client.close(Duration.ZERO);
    }
}
