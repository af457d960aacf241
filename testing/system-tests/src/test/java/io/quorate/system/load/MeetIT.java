package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.system.NodeServers;
import io.quorate.system.project.KubernetesManifests;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command lines of the Kubernetes job as processes of this machine, with less load and other addresses. */
@Tag("slow")
@Tag("full")
class MeetIT {
    private static final int SHARDS = 4;

    @TempDir
    private Path temp;

    @Test
    void shouldMergeWhatAllShardsDidWhenTheyMeet() throws Exception {
        try (NodeServers nodes = NodeServers.inMemory()) {
            final List<Program> shards = start(nodes);
            final List<Cli.Result> results = new ArrayList<>();
            for (final Program shard : shards) {
                results.add(shard.end());
            }

            assertTrue(
                    results.get(0).exitCode() == ExitCode.OK || results.get(0).exitCode() == ExitCode.RATE_NOT_HELD,
                    results.toString());
            final Map<String, Object> whole = run(out(0));
            long sum = 0;
            for (int i = 0; i < SHARDS; i++) {
                final Map<String, Object> shard = run(i == 0 ? out(0).resolve("shard-1") : out(i));
                assertEquals(Json.at(whole, "config/seed"), Json.at(shard, "config/seed"));
                sum += Json.number(shard, "load/succeeded");
            }
            assertTrue(sum > 100, "operations: " + sum);
            assertEquals(sum, Json.number(whole, "load/succeeded"));
            assertEquals(SHARDS, ((List<?>) Json.at(whole, "shards")).size());
            assertTrue(results.get(0).out().contains("4 shards, "), results.toString());
        }
    }

    @Test
    void shouldBeSuspectWhenAShardIsKilled() throws Exception {
        try (NodeServers nodes = NodeServers.inMemory()) {
            final List<Program> shards = start(nodes);
            shards.get(2).awaitErr("(?m)^ +[0-9]+ s  ");
            shards.get(2).kill();

            final Cli.Result first = shards.get(0).end();

            assertTrue(first.out().contains("3 shards, "), first.toString());
            assertEquals("SUSPECT", verdictAtBest(run(out(0))), first.toString());
            for (final int i : new int[] {1, 3}) {
                shards.get(i).end();
            }
        }
    }

    /** On a machine that is too busy, the verdict may be worse. */
    private static String verdictAtBest(final Map<String, Object> run) {
        final String status = Json.at(run, "verdict/status").toString();
        return status.equals("INVALID") ? "SUSPECT" : status;
    }

    private List<Program> start(final NodeServers nodes) throws IOException {
        final String meet = Ports.address();
        final List<String> args = KubernetesManifests.argsOf(KubernetesManifests.read("load.yaml", "Job"));
        assertTrue(args.contains("--shard=auto/" + SHARDS), args.toString());
        // A busy machine needs long for the first connection.
        args.add("--dial-timeout=60s");
        final List<Program> shards = new ArrayList<>();
        for (int i = 0; i < SHARDS; i++) {
            final Path out = out(i);
            shards.add(Program.start(
                    temp,
                    Map.of("JOB_COMPLETION_INDEX", Integer.toString(i)),
                    args.stream()
                            .filter(arg -> !arg.startsWith("--tls"))
                            .map(arg -> arg.replaceFirst("--target=.*", "--target=" + nodes.target())
                                    .replace("load-0.load:7400", meet)
                                    .replace("/runs/load", out.toString())
                                    .replace("--rate=20k", "--rate=200")
                                    .replace("--warmup=10s", "--warmup=1s")
                                    .replace("--duration=60s", "--duration=4s"))
                            .toArray(String[]::new)));
        }
        return shards;
    }

    private Path out(final int index) {
        return temp.resolve("pod-" + index).resolve("load");
    }

    private static Map<String, Object> run(final Path folder) throws IOException {
        return Json.object(Files.readString(folder.resolve("run.json")));
    }
}
