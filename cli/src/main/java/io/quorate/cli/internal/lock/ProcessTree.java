package io.quorate.cli.internal.lock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A process and its descendants, also those whose parents have ended: by a mark that they inherit on Linux, and
 * elsewhere if they were seen before.
 *
 * <p><b>Threads.</b> One.
 */
final class ProcessTree {
    /** A lock inside this one replaces the launcher's mark. Its JVM has the new one in its environment. */
    private static final Pattern INNER_MARK = Pattern.compile(LauncherChild.VARIABLE + "=[^\\x00]*( \\d+)\\x00");
    /** Parents come before their children, so that none replaces a child that was stopped. */
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    private final String markFile;
    private final Set<String> marks = new LinkedHashSet<>();

    /** Descendants have the text {@code mark} in the file {@code markFile} of their folder in /proc. */
    ProcessTree(final ProcessHandle root, final String markFile, final String mark) {
        this.markFile = markFile;
        marks.add(mark);
        known.add(root);
    }

    /** Drops the processes that have ended, and finds new ones. */
    void refresh() {
        known.removeIf(process -> !isRunning(process));
        final Set<ProcessHandle> found = new LinkedHashSet<>();
        for (final ProcessHandle process : known) {
            // Each listing reads all processes of the machine.
            if (!found.contains(process)) {
                process.descendants().filter(ProcessTree::isRunning).forEach(found::add);
            }
        }
        known.addAll(found);
    }

    /** Also finds orphans, which takes a file of every process of the machine. */
    private void refreshAll() {
        refresh();
        int markCount;
        do {
            markCount = marks.size();
            ProcessHandle.allProcesses()
                    .filter(process -> marks.stream().anyMatch(read(process, markFile)::contains) && isRunning(process))
                    .forEach(known::add);
            for (final ProcessHandle process : known) {
                INNER_MARK
                        .matcher(read(process, "environ"))
                        .results()
                        .forEach(inner -> marks.add(inner.group(1) + " "));
            }
        } while (marks.size() > markCount);
    }

    boolean isAlive() {
        refreshAll();
        return !known.isEmpty();
    }

    /** Sends TERM to all. */
    void terminate() {
        refreshAll();
        known.forEach(ProcessHandle::destroy);
    }

    /** Sends KILL to all that were seen last. */
    void kill() {
        known.forEach(ProcessHandle::destroyForcibly);
    }

    List<Long> pids() {
        return known.stream().map(ProcessHandle::pid).toList();
    }

    /** Java calls a zombie alive. In a container, there may be nobody who ever takes its exit code. */
    static boolean isRunning(final ProcessHandle process) {
        final String stat = read(process, "stat");
        return !stat.startsWith(") Z", stat.lastIndexOf(')')) && process.isAlive();
    }

    private static String read(final ProcessHandle process, final String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            // The process has ended or is another account's, or this is not Linux.
            return "";
        }
    }
}
