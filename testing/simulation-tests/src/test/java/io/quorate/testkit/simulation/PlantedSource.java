package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Compiles bugs into a copy of the real classes, so that production code needs no switch for them. */
final class PlantedSource {

    private static final List<String> SOURCES = List.of(
            "client-core/src/main/java",
            "server/storage-node/src/main/java",
            "testing/testkit/src/main/java",
            "integrations/near-cache/src/main/java",
            "server/storage-rocksdb/src/main/java",
            "integrations/transactions/src/main/java");
    private static final Map<String, Path> FILES = filesByName();
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    /** Replaces a piece that stands once in a class. White space in the piece is ignored. */
    record Edit(String className, String piece, String replacement) {}

    private PlantedSource() {}

    static Edit in(final String className, final String piece, final String replacement) {
        return new Edit(className, piece, replacement);
    }

    static URLClassLoader load(final List<Edit> edits, final Path classes) throws IOException {
        compile(edited(edits), classes);
        return new PlantedLoader(classes);
    }

    /** The edited sources, by class. Fails unless each piece stands exactly once. */
    static Map<String, String> edited(final List<Edit> edits) throws IOException {
        final Map<String, String> sources = new TreeMap<>();
        for (final Edit edit : edits) {
            final String source =
                    sources.containsKey(edit.className()) ? sources.get(edit.className()) : sourceOf(edit.className());
            final String pattern = edit.piece()
                    .replace(" ", "")
                    .chars()
                    .mapToObj(letter -> Pattern.quote(Character.toString(letter)))
                    .collect(Collectors.joining("\\s*"));
            final Matcher piece = Pattern.compile(pattern).matcher(source);
            assertEquals(1, piece.results().count(), () -> "the source has changed; adapt " + edit);
            sources.put(edit.className(), piece.replaceFirst(Matcher.quoteReplacement(edit.replacement())));
        }
        return sources;
    }

    private static void compile(final Map<String, String> sources, final Path classes) throws IOException {
        final List<String> arguments = new ArrayList<>(List.of(
                "-proc:none", "-implicit:none", "-encoding", "UTF-8", "-d", classes.toString(), "-cp", CLASS_PATH));
        for (final Map.Entry<String, String> source : sources.entrySet()) {
            arguments.add(Files.writeString(classes.resolve(source.getKey() + ".java"), source.getValue())
                    .toString());
        }
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        final int status =
                ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertEquals(0, status, () -> errors.toString(StandardCharsets.UTF_8));
    }

    private static String sourceOf(final String className) throws IOException {
        final Path file = FILES.get(className + ".java");
        assertNotNull(file, () -> "there is no class " + className);
        return Files.readString(file);
    }

    /** The first match counts, so a class of the client hides one of the node with its name. */
    private static Map<String, Path> filesByName() {
        final Map<String, Path> byName = new TreeMap<>();
        for (final String folder : SOURCES) {
            try (Stream<Path> files = Files.walk(Path.of("..", "..", folder))) {
                files.forEach(file -> byName.putIfAbsent(file.getFileName().toString(), file));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return byName;
    }

    /** Loads all of Quorate anew, the planted classes first. */
    private static final class PlantedLoader extends URLClassLoader {

        PlantedLoader(final Path planted) throws IOException {
            super(new URL[] {planted.toUri().toURL()}, PlantedSource.class.getClassLoader());
            for (final String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
                addURL(Path.of(entry).toUri().toURL());
            }
        }

        @Override
        protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("io.quorate.")) {
                return super.loadClass(name, resolve);
            }
            final Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
