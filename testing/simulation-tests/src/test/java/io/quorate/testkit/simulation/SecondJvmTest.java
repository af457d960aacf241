package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.quorum.Consistency;
import io.quorate.testkit.internal.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogManager;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Finds iteration orders that differ between JVMs (identity hashes, {@code Set.of}), which one JVM cannot show. */
@ExtendWith(QuietLogs.class)
@Timeout(value = 6, unit = TimeUnit.MINUTES)
@Tag("slow")
@Tag("full")
class SecondJvmTest {

    private static final int SEEDS = 6;

    /** The program of the second JVM: prints the hash of every seed. */
    public static void main(final String[] args) {
        LogManager.getLogManager().reset();
        for (final String consistency : args[3].split(",", -1)) {
            System.out.print(hashes(
                    Long.parseLong(args[0]),
                    Long.parseLong(args[1]),
                    Long.parseLong(args[2]),
                    Consistency.valueOf(consistency)));
        }
    }

    @Test
    void shouldGiveSameEventsInAnotherJvm(@TempDir final Path directory) throws IOException, InterruptedException {
        final Consistency[] all = Consistency.values();
        final StringBuilder own = new StringBuilder();
        for (final Consistency consistency : all) {
            own.append(hashes(0, SEEDS, 1, consistency));
        }
        assertEquals(own.toString(), hashesOfAnotherJvm(directory, 4, 0, SEEDS, 1, all));
    }

    /** A line for each of some seeds, with its hash. */
    static String hashes(final long first, final long count, final long step, final Consistency consistency) {
        final StringBuilder hashes = new StringBuilder();
        for (long i = 0; i < count; i++) {
            final long seed = first + i * step;
            hashes.append(seed)
                    .append(' ')
                    .append(Simulation.run(SimulationOptions.builder(seed)
                                    .consistency(consistency)
                                    .build())
                            .eventHash())
                    .append('\n');
        }
        return hashes.toString();
    }

    /** The same lines, from a JVM that is started for them. */
    static String hashesOfAnotherJvm(
            final Path directory,
            final long longestMinutes,
            final long first,
            final long count,
            final long step,
            final Consistency... consistencies)
            throws IOException, InterruptedException {
        final List<String> command = Jvm.command(
                List.of(Jvm.SHORT_LIVED),
                SecondJvmTest.class,
                Long.toString(first),
                Long.toString(count),
                Long.toString(step),
                Stream.of(consistencies).map(Consistency::name).collect(Collectors.joining(",")));
        return Jvm.run(
                        new ProcessBuilder(command).redirectErrorStream(true),
                        directory,
                        Duration.ofMinutes(longestMinutes))
                .out();
    }
}
