package io.quorate.transport.inprocess;

import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.StoreFacts;
import io.quorate.node.internal.MemoryFacts;
import io.quorate.transport.ReplicaRequest;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a node, as an engine with facts of its own in memory. A {@link Join} works on such views, so it leaves
 * no facts in the real stores.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Copies each request and reply.
 */
final class NodeAsEngine implements StorageEngine {

    private static final long MAX_WRITE_WAIT_S = 60;

    private final StorageNode node;
    private final StoreFacts facts = new MemoryFacts();
    private final Thread owner = Thread.currentThread();
    /** The ends of the owner's writes, each with its problem or null. Only the owner adds and removes them. */
    private final Queue<CompletableFuture<@Nullable String>> ownWrites = new ConcurrentLinkedQueue<>();

    private volatile boolean isClosed;

    NodeAsEngine(final StorageNode node) {
        this.node = node;
    }

    @Override
    public void read(final ReplicaRequest request, final NodeReply reply) {
        forward(request, reply, problem -> {});
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        final CompletableFuture<@Nullable String> end = new CompletableFuture<>();
        if (Thread.currentThread() == owner) {
            ownWrites.add(end);
        }
        forward(request, reply, end::complete);
    }

    /**
     * Waits for the writes that the thread which created this view has begun.
     *
     * @return why one has failed; null if none has, or if the view was closed
     */
    @Nullable
    String awaitOwnWrites() {
        while (!isClosed && !ownWrites.isEmpty()) {
            // Stays in the queue while it is awaited, so that close() can end the wait.
            final String problem = ownWrites
                    .element()
                    .completeOnTimeout(
                            "no answer within " + MAX_WRITE_WAIT_S + " s", MAX_WRITE_WAIT_S, TimeUnit.SECONDS)
                    .join();
            ownWrites.remove();
            if (problem != null && !isClosed) {
                return problem;
            }
        }
        return null;
    }

    private void forward(final ReplicaRequest request, final NodeReply reply, final Consumer<@Nullable String> onEnd) {
        // The node in front has checked its roster number. This one has none.
        node.handle(new NodeRequest().copyOf(request).roster(0), new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply answer) {
                reply.setHeld(answer.result(), answer.timestamp(), answer.writerId());
                reply.setPrevious(answer.previous(), answer.previousTimestamp(), answer.previousWriterId());
                reply.setValue(answer.bytes(), answer.valueOffset(), answer.valueLength());
                reply.complete();
                onEnd.accept(null);
            }

            @Override
            public void onFailure(
                    final NodeReply answer, final int fate, final int code, final @Nullable String detail) {
                reply.fail(fate, code, detail);
                onEnd.accept("failure code " + code + ", " + detail);
            }
        });
    }

    @Override
    public byte @Nullable [] scan(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final Visitor visitor) {
        return node.scan(start, end, limitCount, wantValues, visitor);
    }

    @Override
    public StoreFacts facts() {
        return facts;
    }

    @Override
    public long incarnationHigh() {
        return node.incarnationHigh();
    }

    @Override
    public long incarnationLow() {
        return node.incarnationLow();
    }

    @Override
    public long entryCount() {
        return node.entryCount();
    }

    @Override
    public long usedBytes() {
        return node.usedBytes();
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Leaves the node open. Ends the wait for writes, which a crashed engine never answers. */
    @Override
    public void close() {
        isClosed = true;
        ownWrites.forEach(end -> end.complete(null));
    }
}
