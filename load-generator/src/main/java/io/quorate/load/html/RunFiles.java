package io.quorate.load.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.load.file.Lines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of a run folder. Older or interrupted runs may lack some. */
final class RunFiles {

    private static final String HASH = "sha256";

    private final Path folder;

    RunFiles(final Path folder) {
        this.folder = folder;
    }

    /** Returns the lines of a text file, or none if it does not exist. */
    List<String> lines(final String name) throws IOException {
        final Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            return List.of();
        }
        try (Lines in = Lines.ofRun(file)) {
            return in.rest();
        }
    }

    /**
     * Lists the folder's files by name, without the report itself. Subfolders show their total size; files known to the
     * run also show their hash.
     */
    JsonArray json(final @Nullable JsonObject digests) throws IOException {
        final JsonArray files = new JsonArray();
        for (final Path path : sorted(folder)) {
            final String name = path.getFileName().toString();
            if (name.startsWith(HtmlReport.FILE)) {
                continue;
            }
            final JsonObject file = new JsonObject();
            if (Files.isDirectory(path)) {
                final List<Path> inner = sorted(path);
                long bytes = 0;
                for (final Path each : inner) {
                    bytes += Files.isRegularFile(each) ? Files.size(each) : 0;
                }
                file.addProperty("name", name + "/");
                file.addProperty("files", inner.size());
                file.addProperty("bytes", bytes);
            } else {
                file.addProperty("name", name);
                file.addProperty("bytes", Files.size(path));
                final String hash = Members.text(Members.object(digests, name), HASH);
                if (hash != null) {
                    file.addProperty(HASH, hash);
                }
            }
            files.add(file);
        }
        return files;
    }

    private static List<Path> sorted(final Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return new ArrayList<>(paths.sorted().toList());
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
