package io.quorate.serving.internal.requests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeFrame;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.ring.NodeDescriptor;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A prepare whose store the test's thread answers, as the committer of an engine on disk would. */
final class SecondStepTest implements OpenRequests.Protocol {
    private static final long PATIENCE_S = 60;

    private final EventLoopGroup executor = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final SystemEnv env = new SystemEnv("test");
    private final CompletableFuture<Runnable> commit = new CompletableFuture<>();
    private final CompletableFuture<Thread> reader = new CompletableFuture<>();
    private final CompletableFuture<Long> promised = new CompletableFuture<>();
    private final CompletableFuture<Boolean> writeHasEnded = new CompletableFuture<>();
    private final long ballot = HybridLogicalClock.of(env.wallMs(), 0);
    private final StorageNode node = new StorageNode(
            NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))),
            new ForwardingEngine(new MemoryEngine(env)) {
                @Override
                public void store(final ReplicaRequest request, final NodeReply reply) {
                    final ReplicaRequest copy = new NodeRequest().copyOf(request);
                    commit.complete(() -> super.store(copy, reply));
                }

                @Override
                public void read(final ReplicaRequest request, final NodeReply reply) {
                    reader.complete(Thread.currentThread());
                    super.read(request, reply);
                }
            },
            env);
    private final Share share = new Share(new ServerLoops(executor).next());
    private final OpenRequests requests = new OpenRequests(
            node::handle,
            new NodeFrame(node, (reply, isStore, source, offset, length) -> false),
            this,
            share,
            share.loop().traffic().connect(null),
            new ClientLoad().requests(),
            new ClientLimits(1, 1 << 20),
            1);
    private Thread loop;

    @BeforeEach
    void prepare() throws Exception {
        final ByteBuffer frame = ByteBuffer.allocate(FrameFormat.MAX_FRAME_BYTES);
        final int at = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
        RequestFrameWriter.header(frame, 0, 1);
        final int length = RequestFrameWriter.entry(
                new NodeRequest()
                        .begin(ReplicaRequest.PREPARE)
                        .version(ballot, 1)
                        .key(new byte[] {'k'}),
                1,
                frame,
                at);
        RequestFrameWriter.timeout(frame, at, FrameFormat.TIMEOUT_MAX_US);
        loop = executor.submit(() -> {
                    requests.begin(frame, 0, at + length, System.nanoTime());
                    requests.handleOn();
                    return Thread.currentThread();
                })
                .get(PATIENCE_S, TimeUnit.SECONDS);
        Nodes.partsOf(node).store().ballots().afterWrites(() -> writeHasEnded.complete(true));
    }

    @AfterEach
    void stop() {
        stopLoop();
        env.close();
    }

    @Test
    void shouldReadTheTwinOnTheLoopWhenAnotherThreadAnswersTheStore() throws Exception {
        commit.get(PATIENCE_S, TimeUnit.SECONDS).run();

        assertEquals(ballot, promised.get(PATIENCE_S, TimeUnit.SECONDS));
        assertEquals(loop, reader.getNow(null));
    }

    @Test
    void shouldEndTheWriteWhenItsConnectionHasEnded() throws Exception {
        executor.submit(requests::end).get(PATIENCE_S, TimeUnit.SECONDS);

        commit.get(PATIENCE_S, TimeUnit.SECONDS).run();

        assertTrue(writeHasEnded.get(PATIENCE_S, TimeUnit.SECONDS));
    }

    @Test
    void shouldEndTheWriteWhenItsLoopHasStopped() throws Exception {
        stopLoop();

        commit.get(PATIENCE_S, TimeUnit.SECONDS).run();

        assertTrue(writeHasEnded.getNow(false));
    }

    private void stopLoop() {
        executor.shutdownGracefully(0, PATIENCE_S, TimeUnit.SECONDS).awaitUninterruptibly(PATIENCE_S, TimeUnit.SECONDS);
    }

    @Override
    public void reply(final long callId, final NodeReply reply, final long deadlineNs) {
        promised.complete(reply.timestamp());
    }

    @Override
    public void failure(final long callId, final int fate, final int code, final String detail) {
        onFault(new IllegalStateException(detail));
    }

    @Override
    public void onFault(final Throwable cause) {
        promised.completeExceptionally(cause);
    }

    @Override
    public boolean isTooFarAhead() {
        return false;
    }

    @Override
    public void drain() {}
}
