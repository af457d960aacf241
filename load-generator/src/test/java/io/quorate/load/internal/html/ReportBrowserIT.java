package io.quorate.load.internal.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import io.quorate.load.internal.recorded.FileDigest;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens reports in a real browser, on machines that have one. */
@Tag("slow")
@Timeout(600)
class ReportBrowserIT {

    private static final long MS_NS = RunFolders.MS_NS;
    private static final int LIGHT_PAGE = 0xf4f6f8;
    private static final int LIGHT_BLUE = 0x0072b2;
    private static final int LIGHT_ORANGE = 0xd98200;
    private static final int DARK_PAGE = 0x0e1216;
    private static final int DARK_BLUE = 0x3f9fe0;
    private static final int DARK_ORANGE = 0xe69f00;
    private static final int PIXELS_OF_LINES = 1_000;

    @TempDir
    private Path temp;

    private Chromium chromium;

    @BeforeEach
    void findBrowser() {
        final Optional<Chromium> found = Chromium.find(temp);
        Assumptions.assumeTrue(
                found.isPresent(),
                "no Chromium on the path: install one (apt-get install chromium) to test reports in it");
        chromium = found.orElseThrow();
    }

    @Test
    void shouldDrawEveryChartWithoutErrorOrRequest() throws Exception {
        RunFolders.fullRun(temp.resolve("run"));
        final Chromium.Opened opened = opened(temp.resolve("run"));

        // Throughput, two of response times, in flight, two of the generator, percentiles, three nodes.
        assertSound(opened, 10);
        for (final String text : List.of(
                "SUSPECT",
                "1% of the operations started more than 2.1 ms late",
                "get:p99&lt;5ms met (4.2 ms)",
                "put:p99.9&lt;20ms missed (151 ms)",
                "1 consistency violation",
                "9.6%",
                "51.0%",
                "no answer from n2 within 2 s",
                "kill",
                "38.0%",
                "8.1 s, 1×",
                "<h3>n:2</h3>",
                "reads checked",
                "straggler",
                "p99.9 119.0, max 129.0 ms",
                "load generator 27.3%, machine busy 99.5%, steal 0.0%",
                "hgrm/x.hgrm: disk full",
                FileDigest.of(temp.resolve("run/timeline.csv")).sha256(),
                "Linux 6.1",
                "timeline.csv")) {
            assertTrue(opened.dom().contains(text), text);
        }
        assertEquals(10, opened.dom().split("<canvas", -1).length - 1);
        assertEquals(10, opened.dom().split("<summary>Chart data", -1).length - 1, "a table for each chart");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void shouldShowLinesInTheColoursOfTheScheme(final boolean isDark) throws Exception {
        RunFolders.fullRun(temp.resolve("run"));
        HtmlReport.write(temp.resolve("run"));
        final BufferedImage image =
                ImageIO.read(chromium.screenshot(temp.resolve("run").resolve(HtmlReport.FILE), isDark)
                        .toFile());

        assertEquals(isDark ? DARK_PAGE : LIGHT_PAGE, image.getRGB(1, 1) & 0xffffff);
        final int blue = pixels(image, isDark ? DARK_BLUE : LIGHT_BLUE);
        final int orange = pixels(image, isDark ? DARK_ORANGE : LIGHT_ORANGE);
        assertTrue(blue > PIXELS_OF_LINES, blue + " pixels of lines of gets");
        assertTrue(orange > PIXELS_OF_LINES, orange + " pixels of lines of puts");
    }

    @Test
    void shouldShowCountsAndKeepKeysAsTextWhenATraceWasReplayed() throws Exception {
        final RunFolders run = new RunFolders(temp.resolve("run"));
        run.write(RunFolders.json("finished", """
                "trace": {"format": "csv", "operations": 1200, "keys": 3, "keysReadFirst": 2, "sampleOneIn": 1,
                  "byName": [{"name": "set", "count": 1200, "sentAs": "put"}, {"name": "<b>", "count": 7}],
                  "notes": ["line 9 is cut off"]}"""));
        Files.writeString(run.folder().resolve("violations.jsonl"), """
                {"key": "=1+1"}
                {"key": "</script><script>"}
                {"key": "007"}
                """);
        final Chromium.Opened opened = opened(run.folder());

        assertEquals(List.of(), opened.console());
        for (final String text : List.of(
                "1,200 operations (csv) on 3 keys, of which 2",
                ">&lt;b&gt;<",
                "not replayed: no counterpart<",
                "Note: line 9 is cut off.",
                ">=1+1<",
                ">&lt;/script&gt;&lt;script&gt;<",
                ">007<")) {
            assertTrue(opened.dom().contains(text), text);
        }
    }

    @Test
    void shouldShowARunThatWasCutOff() throws Exception {
        final RunFolders run = new RunFolders(temp.resolve("run"));
        run.times(0, "rt.get.ok", MS_NS);
        run.write(RunFolders.json("running", ""));
        final Chromium.Opened opened = opened(run.folder());

        assertSound(opened, 3);
        assertTrue(opened.dom().contains("NO VERDICT"));
        assertTrue(opened.dom().contains("The run was killed or is still running"));
        assertTrue(opened.dom().contains("This run has no per-node latencies."));
    }

    @Test
    void shouldShowARunWithoutAnyOperation() throws Exception {
        final RunFolders run = new RunFolders(temp.resolve("run"));
        run.write(RunFolders.json("interrupted", "\"verdict\": {\"status\": \"NONE\", \"reasons\": []}"));
        final Chromium.Opened opened = opened(run.folder());

        assertSound(opened, 0);
        assertTrue(opened.dom().contains("No operation was recorded."));
        assertTrue(opened.dom().contains("There is nothing to draw"));
    }

    @Test
    void shouldShowARunInWhichEverythingFailed() throws Exception {
        final RunFolders run = new RunFolders(temp.resolve("run"));
        run.times(0, "rt.put.timeout", MS_NS, 2 * MS_NS).times(1, "rt.put.refused", MS_NS);
        run.write(RunFolders.json("finished", "\"operations\": [{\"type\": \"put\"}, {\"type\": \"get\"}]"));
        final Chromium.Opened opened = opened(run.folder());

        assertSound(opened, 1);
        assertTrue(opened.dom().contains("No operation succeeded, so there is no curve to draw."));
    }

    @Test
    @Tag("full")
    void shouldShowWhatIsKnownOfTheLatenessOfAMergedRun() throws Exception {
        final RunFolders run = new RunFolders(temp.resolve("run"));
        run.times(0, "rt.get.ok", MS_NS).times(0, "agent.1.rt.get.ok", MS_NS);
        run.write(RunFolders.json(
                "finished", "\"load\": {\"lateness\": {\"count\": 3, \"meanNs\": 2000000.0, \"maxNs\": 27000000}}"));
        final Chromium.Opened opened = opened(run.folder());

        assertTrue(opened.dom().contains(">max 27.00 ms<"), "start lateness");
        assertFalse(opened.dom().contains("agent.1"), "times of one generator are in the log only");
    }

    @Test
    void shouldShowHostileTextAsText() throws Exception {
        final String quoted = new Gson().toJson(RunFolders.HOSTILE);
        final RunFolders run = new RunFolders(temp.resolve("run"));
        run.times(0, "rt.get.ok", MS_NS).times(0, "rt.get.timeout", MS_NS);
        run.file("events.jsonl", "{\"t_s\": 0.5, \"event\": " + quoted + ", " + quoted + ": " + quoted + "}");
        run.file("timeline.csv", "elapsed_s,phase,queue\n1," + RunFolders.HOSTILE + ",2\n");
        run.file("violations.jsonl", "{" + quoted + ": " + quoted + "}");
        run.write(RunFolders.json(
                "finished",
                "\"verdict\": {\"status\": " + quoted + ", \"reasons\": [" + quoted + "], \"exitCode\": " + quoted
                        + "}, \"objectives\": [{\"text\": " + quoted + ", \"passed\": false, \"measured\": "
                        + quoted + "}], \"config\": {" + quoted + ": " + quoted
                        + "}, \"environment\": {" + quoted + ": " + quoted + "}, \"operations\": [{\"type\": " + quoted
                        + "}]"));
        final Chromium.Opened opened = opened(run.folder());

        assertSound(opened, 4);
        assertEquals("", opened.body("owned"));
        assertFalse(opened.dom().contains("<img"));
    }

    /** Proves that the browser reports violations; otherwise the other tests would pass for nothing. */
    @Test
    @Tag("full")
    void shouldNoticeAScriptThatWasChangedAndAPictureFromElsewhere() throws Exception {
        RunFolders.fullRun(temp.resolve("run"));
        HtmlReport.write(temp.resolve("run"));
        final String page = ReportPages.read(temp.resolve("run"));
        final Chromium.Opened changed =
                opened("changed.html", page.replace("const charts = [];", "const charts = []; "));
        assertNotEquals(List.of(), changed.console());
        assertEquals("", changed.body("charts-drawn"));

        final Chromium.Opened picture =
                opened("picture.html", page.replace("</body>", "<img src=\"https://quorate.invalid/a.png\"></body>"));
        assertTrue(picture.body("problems").contains("img-src"), picture.body("problems"));
        assertNotEquals(List.of(), picture.console());
    }

    @Test
    @Tag("full")
    void shouldLeadWithRateLatencyAndTroubleWhenARunIsShown() throws Exception {
        RunFolders.fullRun(temp.resolve("run"));

        assertEquals(
                List.of("achieved per second", "p50", "p99", "errors", "lost nodes"),
                Pattern.compile("<dt>([^<]*)</dt>")
                        .matcher(opened(temp.resolve("run")).dom())
                        .results()
                        .limit(5)
                        .map(tile -> tile.group(1))
                        .toList());
    }

    @Test
    void shouldDrawThroughputAgainstConcurrencyWhenLoopsAreClosed() throws Exception {
        final Path file = sweep("closed", 1).resolve("sweep.json");
        Files.writeString(
                file, Files.readString(file).replaceAll("\"ratePerSecond\": ([0-9])", "\"inFlight\": $1, $0"));
        final Chromium.Opened page = opened(file.getParent());
        assertSound(page, 2);
        assertTrue(page.dom().contains("highest throughput 4,000/s<"));
    }

    @Test
    @Tag("full")
    void shouldDrawLatencyAgainstRateWhenSweepsAreShownAloneOrTogether() throws Exception {
        final Path fast = sweep("fast", 1);
        final Chromium.Opened alone = opened(fast);
        assertSound(alone, 2);
        assertTrue(alone.dom().contains("Achieved against offered rate<"));
        assertTrue(alone.dom().contains("highest passing rate 4,000/s<"));
        assertTrue(alone.dom().contains("objective p99&lt;5ms"));

        final Path page = temp.resolve("both.html");
        HtmlReport.write(List.of(fast, sweep("<img src=x>", 2)), page);
        final Chromium.Opened both = chromium.open(page);
        assertSound(both, 2);
        assertTrue(both.dom().contains("&lt;img src=x&gt;: highest passing rate 2,000/s<"));
        final BufferedImage image =
                ImageIO.read(chromium.screenshot(page, false).toFile());
        assertTrue(Math.min(pixels(image, LIGHT_BLUE), pixels(image, LIGHT_ORANGE)) > PIXELS_OF_LINES);
    }

    @Test
    void shouldDrawThroughputAgainstClientsWhenOnlyTheirNumberVaries() throws Exception {
        final Path file = sweep("rivals", 1).resolve("sweep.json");
        final String clients = "\"clients\": {\"count\": $1, \"slowestShare\": 0.031, \"fairShare\": 0.125}";
        Files.writeString(
                file,
                Files.readString(file).replaceAll("\"ratePerSecond\": ([0-9])", clients + ", \"inFlight\": 8, $0"));
        final Chromium.Opened page = opened(file.getParent());
        assertSound(page, 2);
        assertTrue(page.dom().contains("Throughput against clients<"));
        assertTrue(page.dom().contains("3.10%<"));
    }

    @Test
    void shouldShowEachKindOfRemarkOnceWhenLoadsRepeatIt() throws Exception {
        final Path file = sweep("remarks", 1).resolve("sweep.json");
        Files.writeString(file, Files.readString(file).replace("\"loads\"", """
        "typedRemarks": [{"kind": "a", "text": "first"}, {"kind": "b", "text": "other"}, {"kind": "a", "text": "again"}], "loads"
        """));
        final String shown = opened(file.getParent()).dom().replace(" class=\"sentence\"", "");
        assertTrue(
                shown.contains(
                        "<p>first</p><details><summary>1 more of this kind</summary><div><p>again</p></div></details><p>other</p>"));
    }

    /** Its p99 grows by so many milliseconds with every 1,000 operations per second. */
    private Path sweep(final String name, final int slope) throws IOException {
        final List<String> loads = Stream.of(1, 2, 4, 8)
                .map(step -> """
        {"kind": "sweep", "ratePerSecond": %1$d, "achievedPerSecond": %1$d, "seconds": 1, "due": %1$d, "unanswered": 0, "p50Ns": 500000,
         "p99Ns": %2$d, "p999Ns": %2$d, "verdict": "%3$s", "objectives": [{"text": "p99<5ms", "passed": %4$b}]}""".formatted(
                        step * 1_000, step * MS_NS * slope, step * slope < 5 ? "pass" : "fail", step * slope < 5))
                .toList();
        final Path folder = Files.createDirectory(temp.resolve(name));
        Files.writeString(folder.resolve("sweep.json"), """
        {"schema": "quorate-sweep/1", "state": "finished", "exitCode": 1, "config": {"target": "noop", "slo": "p99<5ms"}, "loads": %s}""".formatted(loads));
        return folder;
    }

    private Chromium.Opened opened(final String name, final String page) throws IOException, InterruptedException {
        return chromium.open(Files.writeString(temp.resolve(name), page));
    }

    private Chromium.Opened opened(final Path folder) throws IOException, InterruptedException {
        HtmlReport.write(folder);
        return chromium.open(folder.resolve(HtmlReport.FILE));
    }

    private static void assertSound(final Chromium.Opened opened, final int charts) {
        assertEquals(List.of(), opened.console());
        assertEquals("[]", opened.body("problems"));
        assertEquals(Integer.toString(charts), opened.body("charts"));
        assertEquals(Integer.toString(charts), opened.body("charts-drawn"));
        assertEquals("0", opened.body("requests"));
    }

    private static int pixels(final BufferedImage image, final int colour) {
        int count = 0;
        for (int y = 0; y < image.getHeight(); y++) {
            for (int x = 0; x < image.getWidth(); x++) {
                if ((image.getRGB(x, y) & 0xffffff) == colour) {
                    count++;
                }
            }
        }
        return count;
    }
}
