package io.quorate.load.cli.lock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A process and its descendants, also those whose parents have ended since they were seen.
 *
 * <p><b>Threads.</b> One.
 */
final class ProcessTree {
    /** Parents come before their children, so that none replaces a child that was stopped. */
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    ProcessTree(final ProcessHandle root) {
        known.add(root);
    }

    /** Forgets the processes that have ended, and finds new ones. */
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

    boolean isAlive() {
        refresh();
        return !known.isEmpty();
    }

    /** Sends TERM to all. */
    void terminate() {
        refresh();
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
    private static boolean isRunning(final ProcessHandle process) {
        if (!process.isAlive()) {
            return false;
        }
        try {
            final String stat = Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), "stat"), StandardCharsets.ISO_8859_1);
            return !stat.startsWith(") Z", stat.lastIndexOf(')'));
        } catch (final IOException e) {
            // Only Linux has it.
            return process.isAlive();
        }
    }
}
