package io.quorate.load.internal.cli.load;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import io.quorate.cli.support.internal.program.Version;
import io.quorate.load.internal.config.LaterOptions;
import io.quorate.load.internal.file.JsonFile;
import io.quorate.load.internal.report.JsonText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records the progress of loading keys in a file, so that the next start continues there: all of this generator's keys below a number were
 * acknowledged.
 *
 * <p>Asking the cluster instead would take as long as writing, and could not tell an acknowledged key from one on too few replicas. The
 * file cannot notice that a cluster has lost its keys since; the sample read at the end does. It is replaced atomically and forced to disk,
 * so it is never ahead of the acknowledgements. Keys written after the last {@link #save} are written again, with the same values.
 *
 * <p>{@code load.json}, of a shard {@code load.2-of-3.json}, has the members {@code schema}, {@code version}, {@code config}, {@code keys}
 * and {@code writtenBelow}. A file with a configuration for other keys, values or servers is refused.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> {@link IOException} with a message for people.
 */
final class LoadCheckpoint {

    private static final String SCHEMA = "quorate-load/1";
    private static final String CONFIG = "config";

    private final Path file;
    private final Map<String, String> config;
    private final int keys;
    private int writtenBelow;

    private LoadCheckpoint(final Path file, final Map<String, String> config, final int keys) {
        this.file = file;
        this.config = config;
        this.keys = keys;
    }

    /** Opens the file, and creates it and its folder if needed. */
    static LoadCheckpoint open(final Path folder, final String name, final Map<String, ?> options, final int keys)
            throws IOException {
        try {
            Files.createDirectories(folder);
        } catch (final FileAlreadyExistsException e) {
            throw new IOException("it, or a part of its path, is a file: choose another folder", e);
        }
        final Map<String, String> config = new TreeMap<>();
        options.forEach((option, value) -> config.put(option, String.valueOf(value)));
        final LoadCheckpoint state = new LoadCheckpoint(folder.resolve(name), config, keys);
        state.read();
        // Its time tells when keys were last written.
        if (state.writtenBelow == 0) {
            state.save(0);
        }
        return state;
    }

    private void read() throws IOException {
        final JsonObject json;
        try {
            final JsonElement root = JsonFile.read(file);
            json = root.isJsonObject() ? root.getAsJsonObject() : new JsonObject();
        } catch (final NoSuchFileException e) {
            return;
        } catch (final JsonParseException e) {
            throw new IOException(file + " is damaged: delete it to load all keys again", e);
        }
        if (!SCHEMA.equals(text(json, "schema"))) {
            throw new IOException(file + " has schema " + text(json, "schema") + ", but this program reads " + SCHEMA
                    + ": choose another folder, or use the version that wrote it");
        }
        final JsonElement saved = json.get(CONFIG);
        requireAlike(saved != null && saved.isJsonObject() ? saved.getAsJsonObject() : new JsonObject());
        try {
            writtenBelow = Integer.parseInt(String.valueOf(text(json, "writtenBelow")));
        } catch (final NumberFormatException e) {
            throw new IOException(file + " is damaged: delete it to load all keys again", e);
        }
        if (writtenBelow < 0 || writtenBelow > keys) {
            throw new IOException(file + " has writtenBelow=" + writtenBelow + ", which must be 0 to " + keys
                    + ": delete it to load all keys again");
        }
    }

    private void requireAlike(final JsonObject saved) throws IOException {
        final SortedSet<String> names = new TreeSet<>(config.keySet());
        names.addAll(saved.keySet());
        for (final String name : names) {
            final String now = config.get(name);
            final String then = text(saved, name);
            if (!Objects.equals(stated(name, now), stated(name, then))) {
                throw new IOException("its load has " + shown(name, then) + ", but this one has " + shown(name, now)
                        + ": use the same options, or choose another folder");
            }
        }
    }

    private static @Nullable String stated(final String name, final @Nullable String value) {
        return value == null || LaterOptions.isImplied(name, value) ? null : value;
    }

    private static String shown(final String name, final @Nullable String value) {
        return value == null ? "no --" + name : "--" + name + "=" + value;
    }

    private static @Nullable String text(final JsonObject json, final String name) {
        final JsonElement value = json.get(name);
        return value == null || !value.isJsonPrimitive() ? null : value.getAsString();
    }

    Path file() {
        return file;
    }

    /** {@return the index of the first key not known to be written, or the number of keys} */
    int writtenBelow() {
        return writtenBelow;
    }

    boolean isComplete() {
        return writtenBelow == keys;
    }

    /** Saves the progress. */
    void save(final int newWrittenBelow) throws IOException {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("schema", SCHEMA);
        members.put("version", Version.number());
        members.put(CONFIG, config);
        members.put("keys", keys);
        members.put("writtenBelow", newWrittenBelow);
        final Path next = file.resolveSibling(file.getFileName() + ".next");
        try (FileChannel out = FileChannel.open(
                next,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING,
                LinkOption.NOFOLLOW_LINKS)) {
            final ByteBuffer bytes = ByteBuffer.wrap(JsonText.of(members).getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        writtenBelow = newWrittenBelow;
    }
}
