package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The adaptive send window must do no harm that the fixed one avoids. {@code testing/long-suite window-seeds} runs many seeds. */
@ExtendWith(QuietLogs.class)
@Tag("slow")
@Tag("full")
@Timeout(value = 4, unit = TimeUnit.HOURS)
final class WindowPropertyTest {
    private static final long FIRST = Long.getLong("quorate.window.first", 1);
    private static final long SEEDS = Long.getLong("quorate.window.seeds", 8);

    @Test
    void shouldRecoverFromADisturbanceWhenTheFixedWindowDoes() {
        assertNone(seed -> Disturbance.draw(seed).violation());
    }

    @Test
    void shouldServeSmallCallsWhenOnlyLargeValuesOverloadTheLinks() {
        assertNone(seed -> LargeOverload.draw(seed).violation());
    }

    private static void assertNone(final LongFunction<Optional<String>> violationOf) {
        System.out.println(SEEDS + " seeds from -Dquorate.window.first=" + FIRST);
        final List<String> violations = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(violationOf)
                .flatMap(Optional::stream)
                .peek(System.out::println)
                .toList();

        assertEquals(List.of(), violations);
    }
}
