package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.load.internal.Json;
import io.quorate.load.internal.recorded.RecordedTimeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A run reports the load that it has really made. */
@Timeout(180)
class WhatHappenedTest {

    @TempDir
    private Path temp;

    private Cli.Result run(final String options) {
        return Cli.run(("run --progress=off --seed=1 --out=" + temp.resolve("run") + " " + options).split(" ", -1));
    }

    private Map<String, Object> json() throws IOException {
        return Json.object(Files.readString(temp.resolve("run/run.json")));
    }

    @Test
    void shouldLastUntilItsLastStepHasEndedWhenThereIsNoDuration() {
        final String steps = "run --print-config --steps=100:10s,200:10s,400:10s";
        Cli.run(steps.split(" ", -1)).expect(0, "duration: 25s");
        Cli.run((steps + " --duration=10s").split(" ", -1)).expect(0, "duration: 10s");
        Cli.run("run", "--steps=1:20h,2:20h").expect(2, "take more than 24h");
    }

    @Test
    @Tag("slow")
    void shouldReportEachStepAndThoseThatAreCutOffWhenTheDurationIsShorter() throws IOException {
        final Cli.Result result = run(
                "--target=sim:servers=1,service=1ms --arrival=constant --steps=50:1s,100:1s,400:1s --warmup=500ms --duration=1s --timeout=60s");

        assertTrue(result.out().contains("step 2 is cut off after 0.5 s, and step 3 never runs"), result::toString);
        assertTrue(result.out().contains("asked 100.0/s;"), result::toString);
        assertTrue(
                result.out().matches("(?s).*\\n1 +0.5 to 1.0 +50.0/s +25 .*\\n2 +1.0 to 1.5 +100.0/s +50 .*"),
                result::toString);
        assertEquals(25, Json.number(json(), "steps/0/response/count"));
        assertEquals(50, Json.number(json(), "steps/1/due"));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldShowABusyTargetWhenItWorksOffTheWarmup() throws IOException {
        run("--target=sim:servers=1,service=10ms --arrival=constant --rate=400 --warmup=1s --duration=2s");

        final List<RecordedTimeline.Row> load =
                RecordedTimeline.parse(Files.readAllLines(temp.resolve("run/timeline.csv"))).rows().stream()
                        .filter(row -> row.text("phase").equals("load"))
                        .toList();
        final long succeeded =
                load.stream().mapToLong(row -> row.whole("succeeded")).sum();
        assertTrue(succeeded > 50, load::toString);
        assertEquals(
                succeeded,
                load.stream()
                        .mapToLong(row -> row.whole("succeeded_from_warmup"))
                        .sum());
        final String page = Files.readString(temp.resolve("run/report.html"));
        assertTrue(page.contains("\"succeeded\":[" + load.get(0).whole("succeeded") + ","), "the chart lacks them");
        assertFalse(page.contains("\"course\":{\"from\":[]"));
    }

    @Test
    void shouldNameTheRightOptionWhenOneOfAnotherToolIsUsed() {
        Cli.run("run", "--threads=8").expect(2, "use --closed");
        Cli.run("sweep", "--threads", "8").expect(2, "use --closed");
        for (final String sizes : List.of("4096", "uniform:1-4096", "lognormal:100,4096", "list:4096*1")) {
            Cli.run("run", "--target=inprocess", "--value-size=" + sizes).expect(2, "need --binary");
        }
    }
}
