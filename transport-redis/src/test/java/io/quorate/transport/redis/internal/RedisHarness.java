package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.contract.NodeBehaviour;
import io.quorate.testkit.contract.NodeGate;
import io.quorate.testkit.contract.ReplicaHarness;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.Transport;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Real Redis servers, members of one ring. */
final class RedisHarness implements ReplicaHarness {
    private static final int MAX_KEY_BYTES = 256;
    private static final int MAX_VALUE_BYTES = 100_000;
    private static final RedisTransportOptions OPTIONS =
            RedisTransportOptions.DEFAULT.withLimits(MAX_KEY_BYTES, MAX_VALUE_BYTES);

    private final Env env = new SystemEnv("redis-harness");
    private final List<NodeDescriptor> members = new ArrayList<>();
    private final Map<String, TestRedis> servers = new LinkedHashMap<>();
    private final List<NodeDescriptor> running = new ArrayList<>();
    private final int loops;
    private long epoch;

    RedisHarness() {
        this(OPTIONS.eventLoopThreads());
    }

    RedisHarness(final int loops) {
        this.loops = loops;
    }

    static RedisTransportOptions options(final int loops) {
        return new RedisTransportOptions(
                null,
                null,
                null,
                OPTIONS.keyPrefix(),
                MAX_KEY_BYTES,
                MAX_VALUE_BYTES,
                OPTIONS.maxInFlight(),
                loops,
                OPTIONS.dialTimeoutNs(),
                OPTIONS.silenceNs(),
                null);
    }

    @Override
    public Transport newTransport() {
        return RedisTransport.create(options(loops));
    }

    @Override
    public NodeDescriptor startNode() {
        final TestRedis server = TestRedis.start();
        final NodeDescriptor node = NodeDescriptor.of(server.address());
        servers.put(node.name(), server);
        members.add(node);
        running.add(node);
        epoch++;
        writeRing(running, epoch);
        return node;
    }

    private void writeRing(final List<NodeDescriptor> nodes, final long ringEpoch) {
        try {
            new RedisRing(members, RingConfig.DEFAULT, false, ringEpoch, env)
                    .write(nodes, RedisDurability.FORGETFUL, OPTIONS, env);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    TestRedis server(final NodeDescriptor node) {
        return servers.get(node.name());
    }

    @Override
    public void kill(final NodeDescriptor node) {
        server(node).kill();
        running.remove(node);
    }

    @Override
    public void restart(final NodeDescriptor node) {
        server(node).restart();
        running.add(node);
        // The contract wants it back empty and with a vote, which no command does to a member that has lost its data.
        try (Operator operator = new Operator(OPTIONS)) {
            final Server server = new Server(operator.dial(node));
            server.claim(StoreId.draw(server.info(), RedisDurability.FORGETFUL, env), ring(), null);
            server.setAtomicVote(AtomicVote.VOTING);
            server.raise(ring());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private RingState ring() {
        return new RingState(
                false,
                epoch,
                null,
                members.stream().map(node -> new RingMember(node, true)).toList(),
                RingFingerprint.of(RingConfig.DEFAULT, members, false).text(),
                0);
    }

    @Override
    public NodeGate engine(final NodeDescriptor node) {
        return new Gate(node);
    }

    @Override
    public boolean showsRequests() {
        return false;
    }

    @Override
    public long ringEpoch() {
        return epoch;
    }

    @Override
    public int maxKeyBytes() {
        return MAX_KEY_BYTES;
    }

    @Override
    public int maxValueBytes() {
        return MAX_VALUE_BYTES;
    }

    @Override
    public void close() {
        servers.values().forEach(TestRedis::close);
        env.close();
    }

    /** Changes a server's behaviour by what operators and accidents do to it. */
    private final class Gate implements NodeGate {
        private final NodeDescriptor node;
        private final TestRedis server;

        Gate(final NodeDescriptor node) {
            this.node = node;
            this.server = server(node);
        }

        @Override
        public void behave(final NodeBehaviour next) {
            switch (next) {
                case NORMAL -> {
                    server.resume();
                    server.run("ACL", "SETUSER", "default", "+@all");
                    server.run("CONFIG", "SET", "maxmemory", "0");
                }
                case SILENT -> server.pause();
                case REFUSING -> server.run("ACL", "SETUSER", "default", "-mget", "-evalsha");
                case OVERLOADED -> server.run("CONFIG", "SET", "maxmemory", "1");
                case NEWER_RING -> writeRing(List.of(node), epoch + 1);
                // The script may not read, which it finds out only when it runs.
                case FAULTY -> server.run("ACL", "SETUSER", "default", "-get");
            }
        }

        @Override
        public @Nullable TestRequest lastRequest() {
            return null;
        }
    }
}
