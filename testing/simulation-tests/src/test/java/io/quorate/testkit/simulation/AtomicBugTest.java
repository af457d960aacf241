package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the checks: compiles each {@link AtomicBug} into a copy of the real classes, and runs the simulation or its
 * script on these. {@code quorate.atomic.hunt} makes the simulation try so many seeds on every bug.
 */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class AtomicBugTest {

    private static final int HUNT = Integer.getInteger("quorate.atomic.hunt", 0);
    private static final int MAX_SEEDS = 1_000;
    private static final List<String> SOURCES =
            List.of("client-core/src/main/java", "server/storage-node/src/main/java", "testing/testkit/src/main/java");
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private Path classes;

    @ParameterizedTest
    @EnumSource(AtomicBug.class)
    void shouldCatchItWhenABugIsPlanted(final AtomicBug bug) throws Exception {
        compile(bug);
        try (URLClassLoader planted = new PlantedLoader(classes)) {
            String found = HUNT > 0 || bug.script.isEmpty() ? simulate(planted, bug.firstSeed) : null;
            if (found == null && !bug.script.isEmpty()) {
                found = runScript(planted, bug.script);
            }

            System.out.println(bug + ": " + found);
            assertNotNull(found, "nothing has caught it");
        }
    }

    private static String simulate(final ClassLoader planted, final long firstSeed)
            throws ReflectiveOperationException {
        final Class<?> simulation = planted.loadClass(AtomicSimulation.class.getName());
        final Method optionsOf = simulation.getMethod("optionsOf", long.class);
        final Method run = simulation.getMethod("run", optionsOf.getReturnType());
        final Method withEventLoops = optionsOf.getReturnType().getMethod("withEventLoops", int.class);
        for (long seed = firstSeed; seed < firstSeed + (HUNT > 0 ? HUNT : MAX_SEEDS); seed++) {
            final Object drawn = optionsOf.invoke(null, seed);
            // A rare bug names a seed that finds it without event loops.
            final Object report = run.invoke(null, firstSeed == 0 ? drawn : withEventLoops.invoke(drawn, 0));
            final List<?> violations =
                    (List<?>) report.getClass().getMethod("violations").invoke(report);
            if (!violations.isEmpty()) {
                return "seed " + seed + ": " + violations.get(0);
            }
        }
        return null;
    }

    /** Only a failed assertion counts: any other exception says that the edit has broken something else. */
    private static String runScript(final ClassLoader planted, final String name) throws ReflectiveOperationException {
        final boolean isOfPurges = Stream.of(PurgeScriptsTest.class.getDeclaredMethods())
                .anyMatch(method -> method.getName().equals(name));
        final Class<?> scripts =
                planted.loadClass((isOfPurges ? PurgeScriptsTest.class : AtomicScriptsTest.class).getName());
        final Constructor<?> constructor = scripts.getDeclaredConstructor();
        final Method script = scripts.getDeclaredMethod(name);
        AccessibleObject.setAccessible(new AccessibleObject[] {constructor, script}, true);
        try {
            script.invoke(constructor.newInstance());
            return null;
        } catch (final InvocationTargetException e) {
            if (!(e.getCause() instanceof AssertionError)) {
                throw e;
            }
            return "script: " + e.getCause().getMessage();
        }
    }

    private void compile(final AtomicBug bug) throws IOException {
        final Map<String, String> sources = new TreeMap<>();
        for (final AtomicBug.Edit edit : bug.edits) {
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

    /** The first match counts, so a class of the client hides one of the node with its name. */
    private static String sourceOf(final String className) throws IOException {
        for (final String folder : SOURCES) {
            try (Stream<Path> files = Files.walk(Path.of("..", "..", folder))) {
                final Optional<Path> file =
                        files.filter(path -> path.endsWith(className + ".java")).findFirst();
                if (file.isPresent()) {
                    return Files.readString(file.get());
                }
            }
        }
        throw new AssertionError("there is no class " + className);
    }

    /** Loads all of Quorate anew, the planted classes first. */
    private static final class PlantedLoader extends URLClassLoader {

        PlantedLoader(final Path planted) throws IOException {
            super(new URL[] {planted.toUri().toURL()}, AtomicBugTest.class.getClassLoader());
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
