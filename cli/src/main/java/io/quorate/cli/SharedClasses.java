package io.quorate.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Makes the class-data archive of the program, for the launcher and the image.
 *
 * <p>It is a static archive. A dynamic one would need the JDK's own, which the image's Java lacks, and could not hold
 * picocli's classes, whose bytecode is too old.
 */
final class SharedClasses {

    private static final long STEP_LIMIT_S = 120;

    private SharedClasses() {}

    /**
     * Makes the archive for this JVM and its class path. The file appears whole or not at all.
     *
     * @param args the file
     * @throws IOException if it cannot be made
     * @throws InterruptedException if the thread is interrupted
     */
    public static void main(final String[] args) throws IOException, InterruptedException {
        if (args.length != 1) {
            throw new IllegalArgumentException("pass one argument: the file to make");
        }
        final Path archive = Path.of(args[0]).toAbsolutePath();
        final Path work = Files.createTempDirectory(archive.getParent(), "making");
        try {
            final Path list = work.resolve("classes.txt");
            final Path made = work.resolve("classes.jsa");
            java(
                    "-XX:DumpLoadedClassList=" + list,
                    "-XX:TieredStopAtLevel=1",
                    // Repeats the jar's manifest, which applies only with -jar.
                    "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                    SampleUse.class.getName(),
                    work.toString());
            java("-Xshare:dump", "-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + made);
            // The JVM checks no sum: a file that a power failure has left half-written would crash it.
            if (made.toFile().setWritable(true)) {
                try (FileChannel file = FileChannel.open(made, StandardOpenOption.WRITE)) {
                    file.force(true);
                }
            }
            Files.move(made, archive, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            delete(work);
        }
    }

    private static void java(final String... arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        final Process process = new ProcessBuilder(command).inheritIO().start();
        try {
            if (!process.waitFor(STEP_LIMIT_S, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException("failed, or took more than " + STEP_LIMIT_S + " s: " + String.join(" ", command));
            }
        } finally {
            process.destroyForcibly();
        }
    }

    private static void delete(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
