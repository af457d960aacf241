package io.quorate.target.redis.internal;

import io.lettuce.core.RedisClient;
import io.lettuce.core.sentinel.api.sync.RedisSentinelCommands;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts a Sentinel that decides alone. */
final class TestSentinel {
    static final String NAME = "main";

    private TestSentinel() {}

    static ServerProcess start(final Path folder, final String primary, final String... moreLines)
            throws IOException, InterruptedException {
        final int port = ServerProcess.freePort();
        final Path file = Files.writeString(
                folder.resolve("sentinel-" + port + ".conf"),
                "port %d\nbind 127.0.0.1\nsentinel monitor %s %s 1\n%s\n"
                        .formatted(port, NAME, primary.replace(':', ' '), String.join("\n", moreLines)));
        return ServerProcess.start(
                port,
                List.of(System.getProperty("quorate.redis.server", "redis-server"), file.toString(), "--sentinel"),
                folder.resolve("sentinel-" + port + ".log"));
    }

    /** A Sentinel counts a replica before it has connected to it, and flags it as disconnected until then. */
    static void awaitReplica(final ServerProcess sentinel) {
        try (RedisClient client =
                RedisClient.create("redis://" + sentinel.addresses().get(0))) {
            final RedisSentinelCommands<String, String> commands =
                    client.connectSentinel().sync();
            Poll.until("the Sentinel is connected to a replica", () -> commands.replicas(NAME).stream()
                    .anyMatch(replica -> "slave".equals(replica.get("flags"))));
        }
    }
}
