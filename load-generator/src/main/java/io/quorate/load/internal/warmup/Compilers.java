package io.quorate.load.internal.warmup;

import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The JIT compilers of this JVM and, on Linux, of the nodes that it has started.
 *
 * <p><b>Threads.</b> One.
 */
public final class Compilers {

    private static final Logger LOG = LoggerFactory.getLogger(Compilers.class);

    /** Linux counts processor time in hundredths of a second. */
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Places of the user and the system time among the fields that follow a thread's name. */
    private static final int USER_FIELD = 11;

    private static final int SYSTEM_FIELD = 12;

    private final List<Path> threads = new ArrayList<>();
    private final long[] threadNs;

    Compilers(final Path proc, final List<Long> processIds) {
        processIds.forEach(id -> findThreads(proc.resolve(id + "/task")));
        threadNs = new long[threads.size()];
    }

    /**
     * {@return the compilers of this JVM and of other processes}
     *
     * @param processIds JVMs whose compiler threads do not come and go
     */
    public static Compilers with(final List<Long> processIds) {
        return new Compilers(Path.of("/proc"), processIds);
    }

    /** {@return how long all of them have worked so far, in nanoseconds} */
    public long busyNs() {
        final CompilationMXBean own = ManagementFactory.getCompilationMXBean();
        final boolean isKnown = own != null && own.isCompilationTimeMonitoringSupported();
        return othersNs() + (isKnown ? TimeUnit.MILLISECONDS.toNanos(own.getTotalCompilationTime()) : 0);
    }

    long othersNs() {
        long sumNs = 0;
        for (int i = 0; i < threadNs.length; i++) {
            final String stat = read(threads.get(i));
            // A thread that has ended keeps its last time.
            if (!stat.isEmpty()) {
                final String[] fields =
                        stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                threadNs[i] = TICK_NS * (Long.parseLong(fields[USER_FIELD]) + Long.parseLong(fields[SYSTEM_FIELD]));
            }
            sumNs += threadNs[i];
        }
        return sumNs;
    }

    private void findThreads(final Path tasks) {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(tasks)) {
            for (final Path task : all) {
                // Linux cuts "C2 CompilerThread0" to 15 characters.
                if (read(task.resolve("stat")).contains(" CompilerThre)")) {
                    threads.add(task.resolve("stat"));
                }
            }
        } catch (final IOException e) {
            LOG.debug("the compilers in {} are not watched", tasks, e);
        }
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            return "";
        }
    }
}
