package io.quorate.testkit.server.internal;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Starts Hazelcast on the loopback interface, each member in a JVM with a small heap.
 *
 * <p><b>Threads.</b> Any. <b>Guarantee.</b> The members tell nobody of themselves.
 */
public final class HazelcastServers {

    private static final String LOOPBACK = "127.0.0.1:";
    private static final long START_NS = TimeUnit.SECONDS.toNanos(180);

    private HazelcastServers() {}

    /**
     * Starts a cluster, and waits until all members have found each other.
     *
     * @param count how many members
     * @param jar Hazelcast
     * @param cluster the cluster's name
     * @param folder for their configuration and output
     * @return the cluster, to be closed by the caller
     * @throws IOException if a member does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerGroup start(final int count, final Path jar, final String cluster, final Path folder)
            throws IOException, InterruptedException {
        return start(count, jar, cluster, folder, List.of());
    }

    /**
     * Starts a cluster whose members have further JVM options.
     *
     * @param count how many members
     * @param jar Hazelcast
     * @param cluster the cluster's name
     * @param folder for their configuration and output
     * @param jvmOptions such as a larger heap; they override the usual ones
     * @return the cluster, to be closed by the caller
     * @throws IOException if a member does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerGroup start(
            final int count, final Path jar, final String cluster, final Path folder, final List<String> jvmOptions)
            throws IOException, InterruptedException {
        final List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ports.add(ServerProcess.freePort());
        }
        final List<Callable<TargetServer>> starts = new ArrayList<>();
        for (final int port : ports) {
            final Path config = Files.writeString(
                    folder.resolve("hazelcast-" + port + ".xml"), configuration(cluster, port, ports));
            final List<String> command = Jvm.command(
                    "-Xmx192m",
                    "-XX:+UseSerialGC",
                    // Hazelcast asks for these to reach its full speed.
                    "--add-modules=java.se",
                    "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                    "--add-opens=java.base/java.lang=ALL-UNNAMED",
                    "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                    "--add-opens=java.management/sun.management=ALL-UNNAMED",
                    "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED",
                    "-Dhazelcast.config=" + config,
                    "-Dhazelcast.phone.home.enabled=false",
                    "-Dhazelcast.socket.bind.any=false",
                    "-Dhazelcast.partition.count=31",
                    "-Dhazelcast.initial.min.cluster.size=" + count,
                    "-cp",
                    jar.toString());
            command.addAll(jvmOptions);
            command.add("com.hazelcast.core.server.HazelcastMemberStarter");
            final Path log = folder.resolve("hazelcast-" + port + ".log");
            starts.add(() -> {
                final ServerProcess member = ServerProcess.start(port, command, log);
                try {
                    awaitStart(log);
                    return member;
                } catch (final IOException e) {
                    member.close();
                    throw e;
                }
            });
        }
        return ServerGroup.start(starts);
    }

    /** Members listen long before they serve. */
    private static void awaitStart(final Path log) throws IOException {
        if (!Poll.within(Duration.ofNanos(START_NS), () -> Files.readString(log).contains(" is STARTED"))) {
            throw new IOException("a member does not start: " + Files.readString(log));
        }
    }

    private static String configuration(final String cluster, final int port, final List<Integer> ports) {
        final String members = ports.stream()
                .map(other -> "<member>" + LOOPBACK + other + "</member>")
                .collect(Collectors.joining());
        return "<hazelcast xmlns=\"http://www.hazelcast.com/schema/config\"><cluster-name>" + cluster
                + "</cluster-name><network><port auto-increment=\"false\">" + port
                + "</port><join><auto-detection enabled=\"false\"/><multicast enabled=\"false\"/><tcp-ip enabled=\"true\">"
                + members
                + "</tcp-ip></join><interfaces enabled=\"true\"><interface>127.0.0.1</interface></interfaces></network>"
                + "</hazelcast>\n";
    }
}
