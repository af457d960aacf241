package io.quorate.testkit.simulation;

import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaListener;
import org.jspecify.annotations.Nullable;

/** A process with an empty store at a member's address, which reaches no other node. Threads: the simulation thread. */
final class Newcomer implements SimulatedNode.ForeignNode {

    private final StorageNode node;

    Newcomer(final NodeConfig config, final SimulatedProcess process, final SimulatedEnv env) {
        this.node = new StorageNode(config, new MemoryEngine(env), env);
        final PeerNetwork nobody = new PeerNetwork() {
            @Override
            public void call(final String member, final PeerCall call, final Callback callback) {
                // The call is never answered. In a real cluster it would fail and be retried.
            }

            @Override
            public void after(final long delayNs, final Runnable action) {
                process.after(delayNs, action);
            }
        };
        new StoreSync(node, nobody, SimulatedNode.DEFAULT_OPTIONS.withUpkeep(SyncOptions.NEVER, SyncOptions.NEVER), env)
                .start();
    }

    @Override
    public void serve(final TestRequest request, final boolean overloaded, final SimulatedNode.AnswerSink sink) {
        node.handle(request, new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                sink.onAnswer(new SimulatedNode.Answer(TestReply.copyOf(reply), 0, ReplicaListener.CODE_UNKNOWN, null));
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                sink.onAnswer(new SimulatedNode.Answer(null, fate, code, detail));
            }
        });
    }
}
