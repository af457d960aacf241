package io.quorate.load.internal.plugin;

import io.quorate.load.internal.memory.MemoryProvider;
import io.quorate.target.TargetProvider;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** Makes a jar of the target in memory, as a plugin is installed. */
public final class MemoryPlugin {

    /** What its servers want, as a URL has it and as it is. */
    public static final String ENCODED_PASSWORD = "s3cret%2FPass";

    public static final String PASSWORD = "s3cret/Pass";

    private MemoryPlugin() {}

    public static Path jar(final Path folder) throws IOException {
        final Path root = root();
        if (Files.isDirectory(root)) {
            return jar(folder, root);
        }
        // The tests of other modules have these classes in a jar.
        try (FileSystem classes = FileSystems.newFileSystem(root)) {
            return jar(folder, classes.getPath("/"));
        }
    }

    private static Path jar(final Path folder, final Path root) throws IOException {
        final String packageName = MemoryProvider.class.getPackageName().replace('.', '/');
        final List<Path> classes = new ArrayList<>();
        try (Stream<Path> files = Files.list(root.resolve(packageName))) {
            files.forEach(classes::add);
        }
        final Path jar = Files.createDirectories(folder).resolve("quorate-target-memory.jar");
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            for (final Path one : classes) {
                out.putNextEntry(new JarEntry(packageName + "/" + one.getFileName()));
                out.write(Files.readAllBytes(one));
            }
            out.putNextEntry(new JarEntry("META-INF/services/" + TargetProvider.class.getName()));
            out.write(MemoryProvider.class.getName().getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    private static Path root() throws IOException {
        final URI location;
        try {
            location = MemoryProvider.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI();
        } catch (final URISyntaxException e) {
            throw new IOException(e);
        }
        return Path.of(location);
    }
}
