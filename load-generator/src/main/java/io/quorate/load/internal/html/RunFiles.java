package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.Members;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The report's list of the files in a run folder. */
final class RunFiles {

    private static final String HASH = "sha256";

    private final Path folder;

    RunFiles(final Path folder) {
        this.folder = folder;
    }

    /**
     * Lists the folder's files by name, without the report itself. Subfolders show their total size; files known to the
     * run also show their hash.
     */
    JsonArray json(final JsonObject digests) throws IOException {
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
                final String hash = MemberText.of(Members.object(digests, name), HASH);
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
