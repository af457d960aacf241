package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a run has not measured is null in its files, and a dash in its text. */
@Timeout(120)
class UnmeasuredFiguresTest {

    @TempDir
    private Path temp;

    @Test
    void shouldGiveNoFigureWhenAClosedLoopOfAtomicKeysChecksOnlyIntegrity() throws IOException {
        final JsonObject run = run(
                "--target=inprocess --workload=sessions --keys=5 --closed=1 --ops=20 --check=integrity --timeout=60s");

        for (final JsonElement node : run.getAsJsonObject("replicas").getAsJsonArray("nodes")) {
            assertTrue(node.getAsJsonObject().get("replies").getAsLong() > 0, node::toString);
            assertNull(node, "slowestInQuorum", "shareSlowestInQuorum", "last", "shareLast");
        }
        assertNull(run.get("load"), "askedPerSecond");
        assertNull(run.get("check"), "stale", "staleRate");
        assertNull(run.get("warmup"), "gain");
    }

    @Test
    void shouldGiveNoShareWhenNoOperationWasDue() throws IOException {
        final JsonObject run =
                run("--target=inprocess --keys=5 --clients=2 --rate=0.0001 --duration=10ms --timeout=60s");

        assertEquals(0, run.getAsJsonObject("load").get("offered").getAsLong());
        assertNull(run.get("keySkew"), "hottestKeyShare", "hottestPercentShare");
        assertNull(run.get("clients"), "slowestShare");
        assertNull(run.get("check"), "staleRate");
    }

    private static void assertNull(final JsonElement parent, final String... members) {
        for (final String member : members) {
            assertTrue(parent.getAsJsonObject().get(member).isJsonNull(), () -> member + " in " + parent);
        }
    }

    /** Also reads the run back, as other commands do. */
    private JsonObject run(final String options) throws IOException {
        final Path folder = temp.resolve("run");
        final Cli.Result result = Cli.run(Stream.concat(
                        Stream.of("run", "--seed=1", "--warmup=0s", "--out=" + folder),
                        Stream.of(options.split(" ", -1)))
                .toArray(String[]::new));
        final Cli.Result merged =
                Cli.run("merge", "--partial", temp.resolve("merged").toString(), folder.toString());

        assertFalse((result.toString() + merged).contains("NaN"), () -> result.toString() + merged);
        assertTrue(Files.exists(temp.resolve("merged/run.json")), merged::toString);
        assertEquals(ExitCode.OK, Cli.run("report", folder.toString()).exitCode());
        return JsonParser.parseString(Files.readString(folder.resolve("run.json")))
                .getAsJsonObject();
    }
}
