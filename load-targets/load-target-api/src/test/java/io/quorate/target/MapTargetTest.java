package io.quorate.target;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The example in the page on writing a load target. */
class MapTargetTest {

    private static final byte[] KEY = {1};

    private final List<Outcome> outcomes = new ArrayList<>();
    private byte[] found;

    private final class Caller implements Target.Completion {
        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            found = new byte[length];
            source.get(offset, found);
        }

        @Override
        public void onDone(final Outcome outcome, final String message) {
            outcomes.add(outcome);
        }
    }

    @Test
    void shouldFindWhatWasPutUntilItIsDeleted() throws Exception {
        final TargetConfig config = new TargetConfig(
                "map",
                List.of("here"),
                "",
                Map.of(),
                null,
                null,
                null,
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                1,
                TargetEvents.NONE,
                null);
        try (Target target = new MapTargetProvider().create(config)) {
            target.connect();
            final Target.Call call = target.newCall(new Caller());
            call.get(KEY);
            call.put(KEY, new byte[] {7, 8}, 1);
            call.get(KEY);
            call.delete(KEY);
            call.get(KEY);
        }

        assertEquals(List.of(Outcome.ABSENT, Outcome.OK, Outcome.OK, Outcome.OK, Outcome.ABSENT), outcomes);
        assertArrayEquals(new byte[] {7}, found);
    }

    @Test
    void shouldStandInThePageAsItIsCompiled() throws IOException {
        final String source =
                Files.readString(Path.of("src", "test", "java", "io", "quorate", "target", "MapTargetProvider.java"));
        final String shown = source.substring(source.indexOf("public final class"));

        final String page = Files.readString(Path.of("..", "..", "docs", "writing-a-target.md"));
        // The page has shorter lines.
        assertTrue(
                page.replaceAll("\\s", "").contains("```java" + shown.replaceAll("\\s", "") + "```"),
                "the example differs from " + shown);
    }
}
