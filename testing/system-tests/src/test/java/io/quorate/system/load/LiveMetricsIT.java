package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.plugin.MemoryPlugin;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("slow")
@Tag("full")
class LiveMetricsIT {
    private static final String SUCCEEDED = "quorate_load_operations_total{operation=\"get\",outcome=\"ok\"}";

    @TempDir
    private Path temp;

    @Test
    void shouldServeRatesErrorsAndTimesWhileTheLoadRuns() throws Exception {
        try (Program run = Program.start(
                temp,
                "run",
                "--target=noop",
                "--warmup=0s",
                "--duration=3m",
                "--progress=plain",
                "--metrics-listen=127.0.0.1:0",
                "--out=" + temp.resolve("run"))) {
            final String address =
                    run.awaitErr("metrics at http://(\\S+)/metrics").group(1);
            assertTrue(Poll.withinSeconds(60, () -> value(scrape(address), SUCCEEDED) > 0));

            final String text = scrape(address);
            final double succeeded = value(text, SUCCEEDED);
            assertEquals(succeeded, value(text, "quorate_load_response_seconds_count{operation=\"get\"}"));
            assertEquals(succeeded, value(text, "quorate_load_response_seconds_bucket{operation=\"get\",le=\"10.0\"}"));
            assertTrue(value(text, "quorate_load_response_seconds_sum{operation=\"get\"}") > 0, text);
            assertTrue(value(text, "quorate_load_sent_total") > 0, text);
            assertTrue(value(text, "quorate_load_service_seconds_count{operation=\"get\"}") > 0, text);
            assertEquals(0, value(text, SUCCEEDED.replace("\"ok\"", "\"timeout\"")));

            final Cli.Result second = Program.run(temp, "run", "--target=noop", "--metrics-listen=" + address);
            assertEquals(ExitCode.CANNOT_CONNECT, second.exitCode(), second::toString);
            assertTrue(second.err().contains("choose another one with --metrics-listen"), second::toString);
        }
    }

    @Test
    void shouldCountViolationsWhenOnlyCountersGoBack() throws Exception {
        final String options =
                "run --target=memory://open:1?flaw=forgets --mix=increment=1 --keys=1 --rate=50 --warmup=0s"
                        + " --duration=3m --progress=plain --metrics-listen=127.0.0.1:0 --plugin-path="
                        + MemoryPlugin.jar(temp) + " --out=" + temp.resolve("run");
        try (Program run = Program.start(temp, options.split(" ", -1))) {
            final String address =
                    run.awaitErr("metrics at http://(\\S+)/metrics").group(1);

            assertTrue(Poll.withinSeconds(60, () -> value(scrape(address), "quorate_load_violations_total") > 0));
        }
    }

    private static String scrape(final String address) {
        try (InputStream in =
                URI.create("http://" + address + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }

    private static double value(final String text, final String sample) {
        final Matcher line =
                Pattern.compile("(?m)^" + Pattern.quote(sample) + " (\\S+)$").matcher(text);
        assertTrue(line.find(), () -> sample + " is not in " + text);
        return Double.parseDouble(line.group(1));
    }
}
