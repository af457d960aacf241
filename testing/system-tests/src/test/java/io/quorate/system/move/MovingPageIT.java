package io.quorate.system.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.jackson.JacksonCodec;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeServers;
import io.quorate.system.Project;
import io.quorate.system.load.PluginRun;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.Installed;
import io.quorate.testkit.server.internal.RedisServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of {@code docs/moving-from-redis.md} in their order, with this test's ports. */
@Tag("slow")
@Tag("full")
@Timeout(600)
@DisabledOnOs(
        value = {OS.WINDOWS, OS.MAC},
        disabledReason = "needs bash and timeout")
final class MovingPageIT {
    private static final Pattern BLOCK = Pattern.compile("(?s)```bash\\n(.*?)```");
    private static final int JQ_ERROR = 5;

    @TempDir
    private Path temp;

    private Imports imports;
    private Iterator<String> blocks;

    record User(String name, int age) {}

    @Test
    void shouldMoveThereAndBackWhenAReaderFollowsThePage() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        assumeTrue(Installed.has("jq") && Installed.has("redis-cli"), "this machine lacks jq or redis-cli");
        try (NodeServers nodes = NodeServers.inMemory();
                ServerProcess redis = RedisServers.start(temp);
                ServerProcess empty = RedisServers.start(temp);
                QuorateClient client = QuorateClient.connect(NodeProcesses.url(nodes.target()))) {
            imports = Imports.into(nodes.target());
            blocks = BLOCK.matcher(Files.readString(Project.file("docs/moving-from-redis.md")))
                    .results()
                    .map(block -> block.group(1).replace("6379", portOf(redis)).replace("6380", portOf(empty)))
                    .iterator();
            Imports.call(
                    redis, "HSET user:17 name Zoë age 42", "SET visits 1", "SET code 4711 EX 3600", "SET token valid");

            runNext().expect(0, "(?s)hash +1 .*string +3 .*nothing was written");
            final CompletableFuture<Cli.Result> replay = CompletableFuture.supplyAsync(this::runNext);
            Poll.withinSeconds(120, () -> {
                Imports.call(redis, "SET visits 2");
                return replay.isDone();
            });
            replay.get().expect(0, "(?s)operations succeeded.*removed ");
            runNext().expect(0, "wrote 4 keys");
            assertEquals(
                    Optional.of(new User("Zoë", 42)),
                    client.atomic().map("users", JacksonCodec.of(User.class)).get("17"));
            Imports.call(redis, "DEL token", "INCR visits");
            runNext().expect(0, "(?s)wrote 1 key; .*1 key got deleted.*3 keys had the same");
            client.atomic().increment("visits", 1);
            final String wayBack = blocks.next();
            client.atomic().set("photo".getBytes(StandardCharsets.UTF_8), new byte[] {-1});
            run(wayBack).expect(JQ_ERROR, "binary value: photo");
            assertEquals("0", RedisServers.call(empty, "DBSIZE"));
            client.atomic().delete("photo");
            client.put("visits", "of a plain key");
            run(wayBack).expect(1, "\"visits\"");
            assertEquals("0", RedisServers.call(empty, "DBSIZE"));
            client.delete("visits");
            run(wayBack).expect(0, "errors: 0, replies: 3");

            assertFalse(blocks.hasNext());
            assertEquals("4", RedisServers.call(empty, "GET visits"));
            assertEquals("{\"age\":\"42\",\"name\":\"Zoë\"}", RedisServers.call(empty, "GET users/17"));
            assertEquals(3_300, Double.parseDouble(RedisServers.call(empty, "TTL code")), 302);
        }
    }

    private static String portOf(final ServerProcess server) {
        return server.addresses().get(0).replaceFirst(".*:", "");
    }

    private Cli.Result runNext() {
        return run(blocks.next());
    }

    private Cli.Result run(final String block) {
        final String program =
                String.join(" ", Jvm.tool("java"), Jvm.SHORT_LIVED, "-jar", System.getProperty("quorate.jar"));
        final String script = block.replace(
                        "./quorate import", "./quorate import --plugin-path " + PluginRun.plugin("redis"))
                .replace("./quorate", program);
        try (Program shell =
                Program.start(temp, "page", List.of("bash", "-c", script), Map.of("QUORATE_TARGET", imports.url()))) {
            return shell.end(120);
        } catch (final IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
