package io.quorate.transport.grpc;

import io.quorate.bench.TemporaryFolder;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.Transport;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Redis servers on loopback that are members of one ring, with their data in memory only or every write synced to disk: {@code redis-server} from the PATH. */
final class RedisProcesses implements AutoCloseable {

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final List<Process> processes = new ArrayList<>();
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

    private void startOne() throws IOException {
        final int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        final List<String> command = new ArrayList<>(List.of("redis-server", "--port", "" + port));
        command.addAll(List.of("--bind", "127.0.0.1", "--save", "", "--appendonly", isDurable ? "yes" : "no"));
        command.addAll(List.of(
                "--appendfsync", "always", "--dir", folder.add("redis-" + port).toString()));
        processes.add(new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        members.add(NodeDescriptor.of("127.0.0.1:" + port));
    }

    /** Tries again until the servers listen. */
    private void makeRing(final int replicationFactor) throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        try (Env env = new SystemEnv("benchmark")) {
            final RedisRing ring =
                    new RedisRing(members, RingConfig.DEFAULT.withReplicationFactor(replicationFactor), false, 1, env);
            while (true) {
                try {
                    ring.write(members, RedisDurability.CHECKED, RedisTransportOptions.DEFAULT, env);
                    return;
                } catch (final IOException e) {
                    if (System.nanoTime() - startNs > PATIENCE_NS) {
                        throw e;
                    }
                    LockSupport.parkNanos(PAUSE_NS);
                }
            }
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
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
                .sum();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
        folder.close();
    }
}
