package io.quorate.testkit.example;

import io.quorate.QuorateClient;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.SystemEnv;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.SafeListener;
import io.quorate.transport.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The transport of docs/writing-a-transport.md. */
public final class TinyTransport implements Transport {
    /** A node, and a future that completes when it stops. */
    public record Server(StorageNode node, CompletableFuture<Void> stopped) {}

    private static final int MAX_IN_FLIGHT = 16_384;

    private final Map<String, Server> servers;
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private volatile Thread thread;
    // It drops the answers that arrive after the transport has closed.
    private final ScheduledThreadPoolExecutor loop =
            new ScheduledThreadPoolExecutor(1, this::newThread, new ThreadPoolExecutor.DiscardPolicy());

    public TinyTransport(final Map<String, Server> servers) {
        this.servers = servers;
        loop.setRemoveOnCancelPolicy(true);
    }

    private Thread newThread(final Runnable task) {
        thread = new Thread(task, "tiny-transport");
        return thread;
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        final Connection opened = new Connection(node, new SafeListener(listener));
        connections.add(opened);
        return opened;
    }

    @Override
    public boolean onTransportThread() {
        return Thread.currentThread().equals(thread);
    }

    @Override
    public void close() {
        connections.forEach(Connection::close);
        loop.shutdown();
        try {
            if (!onTransportThread()) {
                loop.awaitTermination(5, TimeUnit.SECONDS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Every callback runs on the loop, and holds no lock. */
    private final class Connection implements ReplicaConnection {
        private final NodeDescriptor node;
        private final ReplicaListener listener;
        private final Map<Long, Future<?>> deadlines = new HashMap<>();
        private Server server;
        private boolean isClosed;

        Connection(final NodeDescriptor node, final ReplicaListener listener) {
            this.node = node;
            this.listener = listener;
        }

        @Override
        public synchronized void connect() {
            if (isClosed || server != null) {
                return;
            }
            server = servers.get(node.address()); // Your transport dials here.
            if (server == null) {
                report(ReplicaListener.DISCONNECTED, "nobody listens");
            } else {
                report(ReplicaListener.CONNECTED, null);
                final var unused = server.stopped().thenRun(this::onBroken);
            }
        }

        @Override
        public synchronized int send(final long id, final ReplicaRequest request, final long deadlineNs) {
            if (server == null) {
                return isClosed ? CLOSED : NOT_CONNECTED;
            }
            if (deadlines.size() >= MAX_IN_FLIGHT) {
                return BACK_PRESSURED;
            }
            deadlines.put(
                    id,
                    loop.schedule(
                            () -> fail(id, ReplicaListener.CODE_DEADLINE),
                            deadlineNs - System.nanoTime(),
                            TimeUnit.NANOSECONDS));
            // Your transport encodes the request here, and its server decodes it.
            final NodeRequest copy = new NodeRequest().copyOf(request);
            final StorageNode peer = server.node();
            loop.execute(() -> peer.handle(copy, new NodeReply(), answerTo(id)));
            return ACCEPTED;
        }

        private ReplySink answerTo(final long id) {
            return new ReplySink() {
                @Override
                public void onReply(final NodeReply reply) {
                    loop.execute(() -> end(id, () -> listener.onReply(id, reply)));
                }

                @Override
                public void onFailure(final NodeReply reply, final int fate, final int code, final String why) {
                    loop.execute(() -> end(id, () -> listener.onFailure(id, fate, code, why)));
                }
            };
        }

        private void fail(final long id, final int code) {
            final int fate = ReplicaListener.MAYBE_APPLIED;
            end(id, () -> listener.onFailure(id, fate, code, "no answer"));
        }

        /** Whichever comes first ends a send: answer, deadline or break. */
        private void end(final long id, final Runnable callback) {
            final Future<?> deadline;
            synchronized (this) {
                deadline = deadlines.remove(id);
            }
            if (deadline != null) {
                deadline.cancel(false);
                callback.run();
            }
        }

        private synchronized void onBroken() {
            if (!isClosed) {
                drop(ReplicaListener.CODE_DISCONNECTED);
                report(ReplicaListener.DISCONNECTED, "the node has stopped");
            }
        }

        @Override
        public synchronized void close() {
            if (!isClosed) {
                isClosed = true;
                drop(ReplicaListener.CODE_CLOSED);
                report(ReplicaListener.CLOSED, null);
            }
        }

        private void drop(final int code) {
            server = null;
            deadlines.keySet().forEach(id -> loop.execute(() -> fail(id, code)));
        }

        private void report(final int state, final String detail) {
            loop.execute(() -> listener.onState(node, state, detail));
        }

        @Override
        public synchronized long capabilities() {
            return server == null ? 0 : Capabilities.QUORATE_NODE;
        }

        @Override
        public void flush() {}

        @Override
        public void cancel(final long id) {}
    }

    public static void main(final String[] args) {
        final List<NodeDescriptor> members =
                Stream.of("a:1", "b:1", "c:1").map(NodeDescriptor::of).toList();
        final Map<String, Server> servers = new HashMap<>();
        try (SystemEnv env = new SystemEnv("nodes")) {
            for (final NodeDescriptor member : members) {
                final NodeConfig config = NodeConfig.of(member.name(), members);
                servers.put(
                        member.address(),
                        new Server(new StorageNode(config, new MemoryEngine(env), env), new CompletableFuture<>()));
            }
            try (QuorateClient client = QuorateClient.builder()
                    .target("a:1,b:1,c:1")
                    .transport(new TinyTransport(servers))
                    .connect()) {
                client.put("name", "Zoë");
                System.out.println(client.get("name").text());
            }
        }
    }
}
