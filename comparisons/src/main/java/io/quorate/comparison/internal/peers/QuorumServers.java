package io.quorate.comparison.internal.peers;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.CassandraServer;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Clusters of three servers that wait for a majority, on the loopback interface. */
public final class QuorumServers {
    private static final int COUNT = QuorateNodes.COUNT;

    /** The collector's settings are those of Cassandra's {@code jvm17-server.options}. */
    private static final List<String> CASSANDRA_OPTIONS = List.of(
            "-Xms2g",
            "-Xmx2g",
            "-XX:+AlwaysPreTouch",
            "-XX:+UseG1GC",
            "-XX:+ParallelRefProcEnabled",
            "-XX:MaxTenuringThreshold=1",
            "-XX:G1HeapRegionSize=16m",
            "-XX:G1RSetUpdatingPauseTimePercent=5",
            "-XX:MaxGCPauseMillis=300",
            "-XX:InitiatingHeapOccupancyPercent=70",
            "-Dio.netty.tryReflectionSetAccessible=true");

    /** The faster structures of Cassandra 5, and the Paxos that needs fewer round trips. All are off by default, for the sake of older clusters. */
    private static final List<String> CASSANDRA_SETTINGS = List.of(
            "storage_compatibility_mode: NONE",
            "paxos_variant: v2",
            "memtable: {configurations: {trie: {class_name: TrieMemtable}, default: {inherits: trie}}}",
            "memtable_allocation_type: offheap_objects",
            "sstable: {selected_format: bti}",
            "default_compaction: {class_name: UnifiedCompactionStrategy, parameters: {scaling_parameters: T4}}");

    /** Without a file, Cassandra would log at the level DEBUG. */
    private static final String LOGBACK = """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%level %msg%n</pattern></encoder></appender>
              <root level="INFO"><appender-ref ref="out"/></root>
            </configuration>
            """;

    private QuorumServers() {}

    /**
     * Starts Cassandra, and waits until its nodes have found each other.
     *
     * @param classPath a file with the class path of a node
     * @param folder for their data and logs
     */
    public static ServerGroup cassandra(final Path classPath, final Path folder)
            throws IOException, InterruptedException {
        if (!Files.exists(classPath)) {
            throw new IOException("there is no " + classPath + ": leave out --no-build");
        }
        final List<String> options = new ArrayList<>(CASSANDRA_OPTIONS);
        options.add("-Dlogback.configurationFile=" + Files.writeString(folder.resolve("logback.xml"), LOGBACK));
        return CassandraServer.start(COUNT, Files.readString(classPath).strip(), folder, options, CASSANDRA_SETTINGS);
    }

    /**
     * Starts ZooKeeper with the timing of its manual's example, and waits until all servers listen.
     *
     * @param folder for their data and logs
     */
    public static ServerGroup zooKeeper(final Path folder) throws IOException, InterruptedException {
        final StringBuilder members = new StringBuilder();
        for (int id = 1; id <= COUNT; id++) {
            members.append("server.%s=127.0.0.1:%s:%s\n".formatted(id, Ports.take(), Ports.take()));
        }
        final List<Callable<TargetServer>> starts = new ArrayList<>();
        for (int id = 1; id <= COUNT; id++) {
            final int port = Ports.take();
            final Path home = Files.createDirectory(folder.resolve("zookeeper-" + port));
            Files.writeString(home.resolve("myid"), Integer.toString(id));
            final Path config = Files.writeString(home.resolve("zoo.cfg"), """
                    tickTime=2000
                    initLimit=10
                    syncLimit=5
                    admin.enableServer=false
                    dataDir=%s
                    clientPortAddress=127.0.0.1
                    clientPort=%s
                    %s""".formatted(home, port, members));
            final List<String> command =
                    Jvm.command(List.of("-Xms2g", "-Xmx2g"), QuorumPeerMain.class, config.toString());
            starts.add(() -> ServerProcess.start(port, command, home.resolve("zookeeper.log")));
        }
        return ServerGroup.start(starts);
    }
}
