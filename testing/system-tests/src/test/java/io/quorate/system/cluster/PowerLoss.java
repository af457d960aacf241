package io.quorate.system.cluster;

import io.quorate.testkit.internal.SeededRandom;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Takes from the files of killed processes what they had not synced, as a power loss does. A library that the test compiles lies between the
 * processes and their files, and keeps a journal of what is synced.
 */
final class PowerLoss {
    private static final int SECTOR = 512;
    private static final long COMPILE_S = 60;

    private final Path library;
    private final Path journal;
    private final Path full;
    private final Path freeze;
    /** By inode: the size up to which a file is on the disk. */
    private final Map<Long, Long> synced = new HashMap<>();

    private long journalRead;
    private long lostBytes;

    /** Compiles the library; skips the test where there is no compiler. */
    PowerLoss(final Path temp) throws IOException, InterruptedException {
        this(temp.resolve("disk-faults.so"), temp);
        Assumptions.assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/gcc")) && Files.isDirectory(Path.of("/proc/self")),
                "gcc is missing: no test of a power loss");
        final Path source = temp.resolve("disk-faults.c");
        try (InputStream text = PowerLoss.class.getResourceAsStream("/disk-faults.c")) {
            Files.copy(text, source);
        }
        final Process gcc = new ProcessBuilder(
                        "gcc", "-O2", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl")
                .inheritIO()
                .start();
        if (!gcc.waitFor(COMPILE_S, TimeUnit.SECONDS) || gcc.exitValue() != 0) {
            throw new AssertionError("gcc cannot compile " + source);
        }
    }

    private PowerLoss(final Path library, final Path temp) {
        this.library = library;
        journal = temp.resolve("synced.txt");
        full = temp.resolve("disk-is-full");
        freeze = temp.resolve("freeze-or-thaw");
    }

    /** In a process that was started with {@link #environment()}. */
    static PowerLoss ofThisProcess() {
        final Path library = Path.of(System.getenv("LD_PRELOAD"));
        return new PowerLoss(library, library.getParent());
    }

    Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD", library.toString(),
                "DISK_FAULTS_JOURNAL", journal.toString(),
                "DISK_FAULTS_FULL", full.toString(),
                "DISK_FAULTS_FREEZE", freeze.toString());
    }

    /** Fails the n-th sync of a log too. */
    Map<String, String> environment(final int failingSync) {
        final Map<String, String> environment = new HashMap<>(environment());
        environment.put("DISK_FAULTS_SYNC", Integer.toString(failingSync));
        return environment;
    }

    /** With this, {@link #fillDisk()} lets the account reach its quota. */
    Map<String, String> environmentWithQuota() {
        final Map<String, String> environment = new HashMap<>(environment());
        environment.put("DISK_FAULTS_QUOTA", "yes");
        return environment;
    }

    /** Lets all syncs hang for as long as this file exists. */
    Map<String, String> environmentThatHangsAt(final Path file) {
        return Map.of("LD_PRELOAD", library.toString(), "DISK_FAULTS_HANG", file.toString());
    }

    void fillDisk() throws IOException {
        Files.createFile(full);
    }

    void freeDisk() throws IOException {
        Files.delete(full);
    }

    /** Cuts each file somewhere behind what was synced, and may leave a hole in what remains of the rest. No process may use the folder. */
    void strike(final Path folder, final SeededRandom random) throws IOException {
        readJournal();
        for (final Path file : filesOf(folder)) {
            strike(file, syncedSizeOf(file), random);
        }
    }

    /**
     * Copies a folder that this process uses, as it is after a power loss at one instant.
     *
     * @param atThatInstant runs while nobody can change the disk
     */
    void strikeCopy(final Path folder, final Path copy, final SeededRandom random, final Runnable atThatInstant)
            throws IOException {
        final Map<Path, Long> copied = new LinkedHashMap<>();
        freezeOrThaw();
        try {
            atThatInstant.run();
            readJournal();
            try (Stream<Path> all = Files.walk(folder)) {
                for (final Path from : all.toList()) {
                    final Path to = copy.resolve(folder.relativize(from).toString());
                    Files.copy(from, to);
                    if (Files.isRegularFile(from)) {
                        copied.put(to, syncedSizeOf(from));
                    }
                }
            }
        } finally {
            freezeOrThaw();
        }
        // It has the copies as new files, of which nothing is synced.
        readJournal();
        for (final Map.Entry<Path, Long> file : copied.entrySet()) {
            strike(file.getKey(), file.getValue(), random);
        }
    }

    private void freezeOrThaw() throws IOException {
        try (InputStream never = Files.newInputStream(freeze)) {
            throw new AssertionError(freeze + " must not exist: " + never);
        } catch (final NoSuchFileException e) {
            // That is how the library answers.
        }
    }

    private void strike(final Path file, final long safe, final SeededRandom random) throws IOException {
        final long size = Files.size(file);
        final boolean isLog = file.toString().endsWith(".log");
        final long written = isLog ? sizeWithoutZeros(file) : size;
        if (safe < written) {
            tear(file, safe, random.between(safe, written), random);
            lostBytes += written - safe;
        }
        if (isLog && safe < size && random.chance(0.5)) {
            // The size of a padded log is usually on the disk, or else a part of it.
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                open.setLength(random.chance(0.5) ? size : random.between(safe, size));
            }
        }
        // What is left is on the disk.
        synced.put(inodeOf(file), Files.size(file));
    }

    /** A cut among the zeros ahead of a log's writer would take nothing. */
    private static long sizeWithoutZeros(final Path log) throws IOException {
        final byte[] bytes = Files.readAllBytes(log);
        int size = bytes.length;
        while (size > 0 && bytes[size - 1] == 0) {
            size--;
        }
        return size;
    }

    private void readJournal() throws IOException {
        try (RandomAccessFile lines = new RandomAccessFile(journal.toFile(), "r")) {
            lines.seek(journalRead);
            final byte[] added = new byte[Math.toIntExact(lines.length() - journalRead)];
            lines.readFully(added);
            journalRead += added.length;
            new String(added, StandardCharsets.US_ASCII).lines().forEach(line -> {
                final int space = line.indexOf(' ');
                synced.put(Long.parseLong(line.substring(0, space)), Long.parseLong(line.substring(space + 1)));
            });
        }
    }

    private long syncedSizeOf(final Path file) throws IOException {
        return Math.min(Files.size(file), synced.getOrDefault(inodeOf(file), 0L));
    }

    private static Long inodeOf(final Path file) throws IOException {
        return (Long) Files.getAttribute(file, "unix:ino");
    }

    private static List<Path> filesOf(final Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** Whether a file was ever synced, or the names in a folder were. */
    boolean wasSynced(final Path file) throws IOException {
        readJournal();
        return synced.containsKey(inodeOf(file));
    }

    /** {@return all that was written and not synced when the power went, in bytes} */
    long lostBytes() {
        return lostBytes;
    }

    private static void tear(final Path file, final long safe, final long newSize, final SeededRandom random)
            throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(newSize);
            if (newSize > safe && random.chance(0.5)) {
                final long hole = random.between(safe, newSize);
                open.seek(hole);
                open.write(new byte[(int) Math.min(newSize - hole, SECTOR)]);
            }
        }
    }
}
