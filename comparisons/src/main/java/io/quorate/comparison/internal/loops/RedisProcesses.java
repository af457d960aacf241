package io.quorate.comparison.internal.loops;

import io.quorate.bench.internal.TemporaryFolder;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.Transport;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Redis servers on loopback that are members of one ring, with their data in memory only or every write synced to disk: {@code redis-server} from the PATH. */
final class RedisProcesses implements AutoCloseable {

    private final List<ServerProcess> processes = new ArrayList<>();
    private final List<NodeDescriptor> members = new ArrayList<>();
    private final boolean isDurable;
    private final TemporaryFolder folder = TemporaryFolder.create();

    private RedisProcesses(final boolean isDurable) throws IOException {
        this.isDurable = isDurable;
    }

    static RedisProcesses start(final int count, final boolean isDurable) throws IOException, InterruptedException {
        final RedisProcesses started = new RedisProcesses(isDurable);
        try {
            for (int i = 0; i < count; i++) {
                started.startOne();
            }
            started.makeRing(count);
            return started;
        } catch (final IOException | InterruptedException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    private void startOne() throws IOException, InterruptedException {
        final ServerProcess server = RedisServers.start(
                folder.add("redis-" + processes.size()),
                "--appendonly",
                isDurable ? "yes" : "no",
                "--appendfsync",
                "always");
        processes.add(server);
        members.add(NodeDescriptor.of(server.addresses().get(0)));
    }

    private void makeRing(final int replicationFactor) throws IOException, InterruptedException {
        try (Env env = new SystemEnv("benchmark")) {
            new RedisRing(members, RingConfig.DEFAULT.withReplicationFactor(replicationFactor), false, 1, env)
                    .write(
                            members,
                            isDurable ? RedisDurability.CHECKED : RedisDurability.FORGETFUL,
                            RedisTransportOptions.DEFAULT,
                            env);
        }
    }

    static Transport transport() {
        return RedisTransport.create(RedisTransportOptions.DEFAULT);
    }

    List<String> addresses() {
        return members.stream().map(NodeDescriptor::address).toList();
    }

    /** Processor time of all servers so far, in steps of some milliseconds; 0 where the platform does not tell. */
    long cpuNs() {
        return processes.stream()
                .flatMap(server -> ProcessHandle.of(server.pid()).stream())
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
                .sum();
    }

    @Override
    public void close() {
        processes.forEach(ServerProcess::close);
        folder.close();
    }
}
