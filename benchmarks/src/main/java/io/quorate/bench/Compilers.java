package io.quorate.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The work of the JIT compilers in this JVM and in all that it has started, as Linux tells it. */
final class Compilers {

    /** A thread's name, eleven fields, and its ticks in user and kernel mode: see proc_pid_stat(5). */
    private static final Pattern STAT = Pattern.compile("\\(C[12] Compiler[^)]*\\)(?: \\S+){11} (\\d+) (\\d+) ");

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private Compilers() {}

    /** The processor time of the compiler threads that are alive; 0 on other systems. */
    static long cpuNs() {
        final ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .mapToLong(Compilers::cpuNs)
                .sum();
    }

    private static long cpuNs(final ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            return threads.mapToLong(Compilers::cpuNs).sum();
        } catch (final IOException | UncheckedIOException e) {
            return 0; // The process has ended, or this is not Linux.
        }
    }

    private static long cpuNs(final Path thread) {
        try {
            final Matcher stat = STAT.matcher(Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1));
            return stat.find() ? (Long.parseLong(stat.group(1)) + Long.parseLong(stat.group(2))) * TICK_NS : 0;
        } catch (final IOException e) {
            return 0; // The thread has ended.
        }
    }
}
