package io.quorate.rocksdb.internal.database;

import io.quorate.node.internal.StoreRefusedException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;

/**
 * Loads RocksDB's native library, by a copy that is deleted at once. RocksDB itself would leave 15 MB behind whenever the process is killed.
 *
 * <p><b>Threads.</b> Any. <b>Errors.</b> {@link StoreRefusedException} that names what to change; the disk is not to blame.
 */
public final class NativeLibrary {
    /** RocksDB's own way to name a folder for the copy. */
    private static final String FOLDER_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private static final String NOT_IN_JAR = " was not found inside JAR";

    private static boolean isLoaded;

    /** Copies the library into an empty folder, and loads it from there. */
    interface Loader {
        void load(Path folder) throws IOException;
    }

    private NativeLibrary() {}

    /** Loads the library, once. Hardened servers run no code from the temporary folder, and containers may have none, so others are tried too. */
    public static synchronized void load(final Path database) throws StoreRefusedException {
        if (!isLoaded) {
            final List<String> places = Stream.of(
                            System.getenv(FOLDER_VARIABLE),
                            System.getProperty("java.io.tmpdir"),
                            database.toString(),
                            System.getProperty("user.home"))
                    .filter(place -> place != null && !place.isEmpty())
                    .distinct()
                    .toList();
            load(places, folder -> NativeLibraryLoader.getInstance().loadLibrary(folder.toString()));
            isLoaded = true;
        }
    }

    /** Loads it from the first place that allows it. */
    static void load(final List<String> places, final Loader loader) throws StoreRefusedException {
        final List<Throwable> faults = new ArrayList<>();
        for (final String place : places) {
            try {
                loadFrom(Path.of(place), loader);
                return;
            } catch (final IOException | RuntimeException | LinkageError e) {
                requireLibraryInJar(e);
                faults.add(e);
            }
        }
        // Only the system's translated text tells a place that forbids code from a library that is missing.
        final String ofSystem = faults.stream()
                .filter(LinkageError.class::isInstance)
                .map(fault ->
                        ". If one of them is such a directory, install the library that it lacks, usually libstdc++: the system says "
                                + fault.getMessage())
                .findFirst()
                .orElse("");
        final StoreRefusedException nowhere = new StoreRefusedException("RocksDB's native library can run from none of "
                + String.join(", ", places) + ": set " + FOLDER_VARIABLE
                + " to a directory that this user may write to, has 20 MB free, and is not mounted noexec" + ofSystem);
        faults.forEach(nowhere::addSuppressed);
        throw nowhere;
    }

    private static void requireLibraryInJar(final Throwable fault) throws StoreRefusedException {
        final String message = Objects.requireNonNullElse(fault.getMessage(), String.valueOf(fault.getCause()));
        if (message.contains(NOT_IN_JAR)) {
            final String library = message.substring(0, message.indexOf(NOT_IN_JAR));
            throw new StoreRefusedException(
                    "this build lacks RocksDB's library for this system, " + library + ": "
                            + (library.contains("musl")
                                    ? "use a system with glibc instead of musl (Alpine), or rocksdbjni with the classifier"
                                            + " linux64-musl, which a build on Alpine takes"
                                    : "build on this system, or use rocksdbjni without a classifier, which has all libraries"),
                    fault);
        }
    }

    private static void loadFrom(final Path place, final Loader loader) throws IOException {
        // System.load takes only absolute paths.
        final Path copy = Files.createTempDirectory(place.toAbsolutePath(), "quorate-rocksdb");
        try {
            loader.load(copy);
        } finally {
            final File[] files = copy.toFile().listFiles();
            if (files != null) {
                for (final File file : files) {
                    delete(file);
                }
            }
            delete(copy.toFile());
        }
    }

    /** Some systems keep a loaded library from being deleted: it goes when the JVM ends. */
    private static void delete(final File file) {
        if (!file.delete()) {
            file.deleteOnExit();
        }
    }
}
