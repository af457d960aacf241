package io.quorate.system.release;

import io.quorate.system.Project;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A release of config/releases: the fixture that it has written, and its program if that is built. */
record Release(String name) {

    /** The folder in which packaging/dist/build-releases has built them. */
    static final String BUILT = "quorate.releases";

    /** Oldest first. */
    static List<Release> all() {
        try {
            return Files.readAllLines(Project.file("config/releases")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> new Release(line.substring(0, line.indexOf(' '))))
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Release last() {
        return all().get(all().size() - 1);
    }

    /** All but the first, whose nodes kept their keys in memory and which had no Redis replicas. */
    static List<Release> withStoredData() {
        final List<Release> all = all();
        return all.subList(1, all.size());
    }

    /** From release 3 on, which brought atomic keys, traces and YCSB's own distributions. */
    static List<Release> sinceAtomicKeys() {
        final List<Release> all = all();
        return all.subList(all.indexOf(new Release("1b7e5a47")), all.size());
    }

    boolean isSinceAtomicKeys() {
        return sinceAtomicKeys().contains(this);
    }

    /** From d53313d4 on, which also brought the adapters for ShedLock and Spring Session. */
    boolean isSinceLeaseQueues() {
        return all().indexOf(this) >= all().indexOf(new Release("d53313d4"));
    }

    /** From release 5 on, which also brought exports and custom serializers for sessions. */
    static List<Release> sincePurgeFloors() {
        final List<Release> all = all();
        return all.subList(all.indexOf(new Release("0575aace")), all.size());
    }

    boolean isSincePurgeFloors() {
        return sincePurgeFloors().contains(this);
    }

    /** From release 6 on, which also brought clock resets, caches, the index of sessions and the texts of leases. */
    static List<Release> sinceSets() {
        final List<Release> all = all();
        return all.subList(all.indexOf(new Release("5eec3532")), all.size());
    }

    boolean isSinceSets() {
        return sinceSets().contains(this);
    }

    boolean isSinceLimiters() {
        return all().indexOf(this) >= all().indexOf(new Release("f627b7be"));
    }

    /** From release 8 on, a change of members may wait before it publishes. */
    static List<Release> sinceWaitingChanges() {
        final List<Release> all = all();
        return all.subList(all.indexOf(new Release("0a5f0017")), all.size());
    }

    Path jar() {
        return Path.of(System.getProperty(BUILT), name, "lib", "quorate.jar");
    }

    /** Unpacks its fixture into a new folder below this one. */
    Path unpack(final Path parent) throws IOException {
        final Path folder = Files.createDirectory(parent.resolve(name));
        final InputStream packed = Objects.requireNonNull(
                Release.class.getResourceAsStream("/releases/" + name + ".zip"),
                "release " + name + " has no fixture: run packaging/dist/make-fixtures " + name);
        try (ZipInputStream zip = new ZipInputStream(packed)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                final Path file = folder.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.copy(zip, file);
                }
            }
        }
        return folder;
    }

    @Override
    public String toString() {
        return name;
    }
}
