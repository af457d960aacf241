package io.quorate.comparison.internal.figures;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ReadmeAllocationTest {

    @Test
    void shouldGiveTheEnforcedLimitsWhenTheReadmeNamesBytesPerCall() throws IOException {
        final String readme = Files.readString(Path.of("..", "README.md"));
        final String ofCallbacks = "a callback allocates **" + Math.max(limitOf("get"), limitOf("put")) + " bytes**";
        final String ofBlockingCalls =
                "get allocates " + limitOf("getBlocking") + " bytes and a blocking put " + limitOf("putBlocking") + ",";

        assertTrue(readme.contains(ofCallbacks), ofCallbacks);
        assertTrue(readme.contains(ofBlockingCalls), ofBlockingCalls);
    }

    private static int limitOf(final String method) throws IOException {
        final Matcher entry = Pattern.compile("InProcessQuorumBenchmark\\." + method + " \\{valueBytes=100}\": (\\d+)")
                .matcher(Files.readString(Path.of("..", "benchmarks", "baseline", "alloc.json")));
        assertTrue(entry.find(), method);
        return Integer.parseInt(entry.group(1));
    }
}
