package io.quorate.load.internal.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.recorded.RecordedFolders;
import io.quorate.load.internal.recorded.RecordedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seconds of two runs are taken together only if the same operations were due in them. */
class ComparabilityTest {

    @TempDir
    private Path temp;

    @Test
    void shouldKnowWhetherArrivalsWereEqual() throws IOException {
        final RecordedRun run = run("run", new RecordedFolders());
        final RecordedRun closed = run("closed", new RecordedFolders().config("closed", "8"));

        assertEqualArrivals(true, run, run("elsewhere", new RecordedFolders().config("target", "d:1,e:1,f:1")));
        assertEqualArrivals(false, run, run("seed", new RecordedFolders().config("seed", "43")));
        assertEqualArrivals(false, run, run("ramp", new RecordedFolders().config("ramp", "5s")));
        assertEqualArrivals(false, closed, closed);
    }

    @Test
    void shouldJudgeTracesByTheirKeysWhenRunsRecordedThem() throws IOException {
        final RecordedRun run = trace("run", "t", "aa");
        final RecordedRun older = run("older", new RecordedFolders().config("key-dist", "trace:t"));

        assertObjection("keys in the trace file (SHA-256): aa in ", run, trace("changed", "t", "bb"));
        assertEquals(List.of(), Comparability.objections(List.of(run, trace("moved", "u", "aa"))));
        assertEquals(List.of(), Comparability.objections(List.of(run, older)));
        assertTrue(Comparability.changes(List.of(run, older)).get(0).contains("did not record what its trace"));
    }

    @Test
    void shouldObjectWhenAnOlderRunRecordedOnlyTheNameOfAYcsbWorkload() throws IOException {
        final RecordedRun older = run("older", new RecordedFolders().config("workload", "ycsb-a"));

        assertObjection("--key-dist: zipf:0.99 in ", older, ycsb("true", "ycsb-zipf"));
        assertEquals(List.of(), Comparability.objections(List.of(older, ycsb("repeated", "zipf:0.99"))));
    }

    private RecordedRun ycsb(final String name, final String keys) throws IOException {
        return run(name, new RecordedFolders().config("workload", "ycsb-a").config("key-dist", keys));
    }

    private RecordedRun trace(final String name, final String file, final String digest) throws IOException {
        return run(
                name, new RecordedFolders().config("key-dist", "trace:" + file).config("trace-sha256", digest));
    }

    private static void assertObjection(final String start, final RecordedRun base, final RecordedRun candidate) {
        final List<String> objections = Comparability.objections(List.of(base, candidate));
        assertTrue(objections.size() == 1 && objections.get(0).startsWith(start), objections::toString);
    }

    private RecordedRun run(final String name, final RecordedFolders recording) throws IOException {
        return RecordedRun.read(recording.write(temp.resolve(name), RecordedFolders.gets(1, 2, 5, 1), 2));
    }

    private static void assertEqualArrivals(
            final boolean expected, final RecordedRun base, final RecordedRun candidate) {
        assertEquals(expected, Comparability.haveEqualArrivals(List.of(base), List.of(candidate)));
    }
}
