package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the launcher in a copy of a source tree, with a Maven that only counts its calls and hands out a ready jar. */
class LauncherTest {
    private static final long LIMIT_S = 60;

    @TempDir
    Path temp;

    private Path root;
    private Path bin;

    @BeforeEach
    void copyLauncherIntoTree() throws IOException {
        root = Files.createDirectories(temp.resolve("a clone"));
        bin = Files.createDirectories(temp.resolve("bin"));
        Files.copy(Project.file("quorate"), root.resolve("quorate"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createDirectories(root.resolve("packaging"));
        for (final String file : List.of("packaging/build-program", "packaging/optional-jars")) {
            Files.copy(Project.file(file), root.resolve(file));
        }
        Files.createDirectories(root.resolve(".mvn"));
        Files.writeString(root.resolve("pom.xml"), "<project/>");
        Files.writeString(
                Files.createDirectories(root.resolve("module/src/main")).resolve("A.java"), "class A {}");
        Files.writeString(root.resolve("module/pom.xml"), "<project/>");
        writeJar(temp.resolve("ready.jar"));
        writeMaven("""
                mkdir -p "$root/cli/target/quick"
                sleep 1
                cp "$root/../ready.jar" "$root/cli/target/quick/quorate.jar"
                """);
    }

    @Test
    @Tag("slow")
    void shouldBuildOnceWhenThreeStartAtOnce() throws Exception {
        final List<Process> processes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            processes.add(start("a", "b  c"));
        }
        for (final Process process : processes) {
            final Ended ended = end(process);
            assertEquals(0, ended.status, ended.err);
            assertEquals(process.pid() + " [a, b  c]", ended.out.trim());
        }
        assertEquals(1, builds());
    }

    @Test
    @Tag("slow")
    void shouldStartThroughALinkWithoutBuildingWhenNothingChanged() throws Exception {
        assertSucceeds(end(start()));
        final Path link = Files.createSymbolicLink(temp.resolve("link"), root.resolve("quorate"));

        final Ended again = end(start(link));

        assertAll(
                () -> assertEquals(0, again.status, again.err),
                () -> assertEquals("", again.err),
                () -> assertEquals(1, builds()));
    }

    @Test
    @Tag("slow")
    void shouldBuildAgainWhenASourceChanged() throws Exception {
        assertSucceeds(end(start()));
        Files.setLastModifiedTime(
                root.resolve("module/src/main/A.java"),
                FileTime.from(Instant.now().plusSeconds(5)));

        assertSucceeds(end(start()));

        assertEquals(2, builds());
    }

    @Test
    @Tag("slow")
    void shouldBuildAgainWhenOnlyTheCommitChanged() throws Exception {
        beBuilt(root);
        Files.createDirectory(root.resolve(".git"));
        executable(bin.resolve("git"), "#!/bin/sh\necho pulled\n");

        assertSucceeds(end(start()));
        assertSucceeds(end(start()));
        executable(bin.resolve("git"), "#!/bin/sh\nexit 128\n");
        assertSucceeds(end(start()));

        assertEquals(1, builds());
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldBuildALoadTargetOnlyWhenAUrlNamesIt() throws Exception {
        for (final String name : new String[] {"one", "two"}) {
            final Path module =
                    Files.createDirectories(root.resolve("load-targets/load-target-" + name + "/target/quick"));
            Files.writeString(module.resolve("../../pom.xml"), "<project/>");
            Files.writeString(module.resolve("quorate-target-" + name + ".jar"), name);
        }
        Files.writeString(root.resolve("packaging/optional-jars"), """
                load-targets/load-target-one targets/quorate-target-one.jar targets one:// also-one://
                load-targets/load-target-two targets/quorate-target-two.jar targets two:// also-two://
                """);
        final Path built = root.resolve("target/launcher/targets");

        assertSucceeds(end(start("run")));
        assertFalse(Files.exists(built), "nobody has named one");
        for (int i = 0; i < 2; i++) {
            assertSucceeds(end(start("run", "--target=also-two://a:1")));
            assertEquals("two", Files.readString(built.resolve("quorate-target-two.jar")));
            assertFalse(Files.exists(built.resolve("quorate-target-one.jar")));
            assertEquals(2, builds());
        }
        assertSucceeds(end(start("targets")));
        assertEquals("one", Files.readString(built.resolve("quorate-target-one.jar")));
        assertEquals(3, builds());
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldBuildWhatNodesCanHaveOnlyWhenAnOptionNeedsIt() throws Exception {
        for (final String module : new String[] {"storage-rocksdb", "node-metrics"}) {
            final Path built = Files.createDirectories(root.resolve("server/" + module + "/target/quick"));
            Files.writeString(root.resolve("server/" + module + "/pom.xml"), "<project/>");
            Files.writeString(built.resolve("quorate-" + module.substring(module.indexOf('-') + 1) + ".jar"), module);
        }
        final Path beside = root.resolve("target/launcher");

        assertSucceeds(end(start("node")));
        assertFalse(Files.exists(beside.resolve("quorate-rocksdb.jar")));
        assertEquals(1, builds());
        for (int i = 0; i < 2; i++) {
            assertSucceeds(end(start("node", "--data=x")));
            assertEquals("storage-rocksdb", Files.readString(beside.resolve("quorate-rocksdb.jar")));
            assertFalse(Files.exists(beside.resolve("quorate-metrics.jar")));
            assertEquals(2, builds());
        }
        assertSucceeds(end(start("node", "--data", "x", "--metrics-listen", "127.0.0.1:0")));
        assertEquals("node-metrics", Files.readString(beside.resolve("quorate-metrics.jar")));
        assertEquals(3, builds());
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldBuildTheRedisTransportOnlyWhenItIsNamed() throws Exception {
        final Path module = Files.createDirectories(root.resolve("transport-redis/target/quick"));
        Files.writeString(module.resolve("../../pom.xml"), "<project/>");
        Files.writeString(module.resolve("quorate-redis.jar"), "redis");
        final Path built = root.resolve("target/launcher/quorate-redis.jar");

        Files.writeString(
                root.resolve("packaging/optional-jars"),
                Files.readString(Project.file("packaging/optional-jars")).replaceAll("(?m)^load-targets/.*\n", ""));

        assertSucceeds(end(start("run", "--target=redis://a:1")));
        assertFalse(Files.exists(built), "a load target is another thing");
        assertSucceeds(end(start("put", "--target=a:1", "redis", "redis")));
        assertFalse(Files.exists(built), "a key or a value is no command");
        assertSucceeds(end(start("get", "--transport", "redis", "key")));
        assertEquals("redis", Files.readString(built));
        assertSucceeds(end(start("get", "--transport=redis", "key")));
        assertSucceeds(end(start("redis", "init")));
        assertSucceeds(end(start("run")));
        assertEquals(2, builds());
    }

    @Test
    void shouldShowTheEndOfTheLogWhenTheBuildFails() throws Exception {
        writeMaven("echo 'A.java:1 is wrong'\nexit 1\n");

        final Ended ended = end(start());

        assertAll(
                () -> assertEquals(70, ended.status),
                () -> assertTrue(ended.err.contains("A.java:1 is wrong"), ended.err),
                () -> assertEquals("", ended.out));
    }

    @Test
    void shouldSayWhatIsMissingWhenJavaIsTooOld() throws Exception {
        final Path home = Files.createDirectories(temp.resolve("old"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"11.0.2\"\n");
        executable(Files.createDirectories(home.resolve("bin")).resolve("java"), "#!/bin/sh\nexit 1\n");

        final Ended ended = end(start(root.resolve("quorate"), home));

        assertEquals(70, ended.status);
        assertTrue(ended.err.contains("is Java 11.0.2, but 17 or newer is needed"), ended.err);
        assertFalse(Files.exists(root.resolve("target")));
    }

    /** A shell that has CDPATH, and options, exported gives them to every script. */
    @Test
    @Tag("slow")
    void shouldNotHeedWhatTheUsersShellExports() throws Exception {
        Files.createSymbolicLink(temp.resolve("link"), root);
        final ProcessBuilder builder =
                builder(Path.of("link", "quorate"), Path.of(System.getProperty("java.home")), "a", "--");
        builder.environment()
                .putAll(Map.of(
                        "CDPATH", ".:..",
                        "GLOBIGNORE", "*",
                        "POSIXLY_CORRECT", "1",
                        "SHELLOPTS", "braceexpand:hashall:noclobber:noglob"));
        for (int i = 0; i < 2; i++) {
            final Ended ended = end(builder.start());
            assertSucceeds(ended);
            assertTrue(ended.out.endsWith(" [a, --]\n"), ended.out);
        }
        assertEquals(1, builds());
        Files.setLastModifiedTime(
                root.resolve("module/src/main/A.java"),
                FileTime.from(Instant.now().plusSeconds(5)));
        assertSucceeds(end(builder.start()));
        assertEquals(2, builds());
    }

    @Test
    void shouldStartFromAFolderWithAnyName() throws Exception {
        final Path odd = Files.move(root, temp.resolve("-n 'o\"$x\n"));
        beBuilt(odd);

        final Ended ended = end(start(odd.resolve("quorate")));

        assertAll(
                () -> assertSucceeds(ended),
                () -> assertEquals("", ended.err),
                () -> assertFalse(Files.exists(temp.resolve("builds"))));
    }

    @Test
    void shouldStartWhatItsArchiveHasWithoutMaven() throws Exception {
        final Path archive = temp.resolve("archive");
        final Path launcher = Files.createDirectories(archive.resolve("bin")).resolve("quorate");
        Files.copy(root.resolve("quorate"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        writeJar(Files.createDirectories(archive.resolve("lib")).resolve("quorate.jar"));
        executable(bin.resolve("mvn"), "#!/bin/sh\nexit 1\n");

        final Ended ended =
                end(start(launcher, Path.of(System.getProperty("java.home")), "run", "--target=redis://a:1"));

        assertAll(
                () -> assertSucceeds(ended),
                () -> assertEquals("", ended.err),
                () -> assertTrue(ended.out.endsWith(" [run, --target=redis://a:1]\n"), ended.out));
    }

    @ParameterizedTest
    @CsvSource({"C,", "xx_YY.UTF-8,", ",", ",xx_YY.UTF-8"})
    void shouldGiveTheJvmALocaleOfUtf8(final @Nullable String all, final @Nullable String lang) throws Exception {
        beBuilt(root);
        final Path home = Files.createDirectories(temp.resolve("home"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"17.0.1\"\n");
        executable(
                Files.createDirectories(home.resolve("bin")).resolve("java"),
                "#!/usr/bin/env bash\nx=$'\\xe2\\x82\\xac'\necho ${#x}\n");
        final ProcessBuilder builder = builder(root.resolve("quorate"), home);
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_"));
        builder.environment().put("LC_ALL", all == null ? "" : all);
        builder.environment().put("LANG", lang == null ? "" : lang);

        final Ended ended = end(builder.start());

        assertSucceeds(ended);
        assertEquals("1\n", ended.out);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run||-Xms256m -XX:NewSize=160m -XX:+AlwaysPreTouch",
                "doctor|-XX:+UseZGC|-Xms256m -XX:NewSize=160m -XX:+AlwaysPreTouch -XX:+UseZGC",
                "search|-Xmx64m|-Xmx64m",
                "load|-XX:MaxRAMPercentage=50|-XX:MaxRAMPercentage=50",
                "sweep|-XX:MaxHeapSize=64m|-XX:MaxHeapSize=64m",
                "node||-XX:InitiatingHeapOccupancyPercent=75",
                "node|-Xmx1g|-XX:InitiatingHeapOccupancyPercent=75 -Xmx1g",
                "node|-XX:ErrorFile=a@b|-XX:InitiatingHeapOccupancyPercent=75 -XX:ErrorFile=a@b",
                "node|-XX:InitiatingHeapOccupancyPercent=45|-XX:InitiatingHeapOccupancyPercent=45",
                "get|-Da=b|-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Da=b",
                "get|-XX:+UseG1GC|-XX:+UseG1GC",
            })
    void shouldGiveLoadsTheirMemoryAtTheStartUnlessTheUserSaysWhat(
            final String command, final @Nullable String asked, final @Nullable String options) throws Exception {
        beBuilt(root);
        final Path home = Files.createDirectories(temp.resolve("home"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"17.0.1\"\n");
        executable(Files.createDirectories(home.resolve("bin")).resolve("java"), "#!/bin/sh\necho \"$@\"\n");

        final ProcessBuilder builder = builder(root.resolve("quorate"), home, command, "-Xmx-is-no-option-here");
        builder.environment().put("QUORATE_JAVA_OPTS", asked == null ? "" : asked);
        final Ended ended = end(builder.start());

        assertSucceeds(ended);
        final String jar = "-jar " + root.resolve("target/launcher/quorate.jar");
        assertEquals(
                "-Xlog:all=off:stdout -Xlog:all=warning:stderr -XX:+DisplayVMOutputToStderr "
                        + (options == null ? "" : options + " ") + jar + " " + command + " -Xmx-is-no-option-here",
                ended.out.trim());
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void shouldLeaveTheHeapToWhatTheJvmIsToldElsewhere(final String variable) throws Exception {
        beBuilt(root);
        final ProcessBuilder builder =
                builder(root.resolve("quorate"), Path.of(System.getProperty("java.home")), "run");
        builder.environment().put(variable, "-Xmx64m");
        assertSucceeds(end(builder.start()));
    }

    @ParameterizedTest
    @CsvSource({
        "QUORATE_JAVA_OPTS, -Xmx1k, Too small maximum heap",
        "QUORATE_JAVA_OPTS, -XX:+NoSuchOption, NoSuchOption",
        "JAVA_TOOL_OPTIONS, -javaagent:absent.jar, absent.jar"
    })
    void shouldExitWithItsOwnCodeWhenTheJvmCannotStart(final String variable, final String option, final String cause)
            throws Exception {
        final Ended ended = getWith(variable, option);

        assertEquals(new Ended(70, "", ended.err), ended);
        assertTrue(ended.err.contains(variable) && ended.err.contains(cause), ended.err);
    }

    /** The JVM has a log, and an older stream beside it. */
    @ParameterizedTest
    @CsvSource({
        "QUORATE_JAVA_OPTS, -XX:+UseSerialGC -Xmx64m -Xmn128m, [warning]",
        "JAVA_TOOL_OPTIONS, -XX:+UseSerialGC -Xmx64m -Xmn128m, [warning]",
        "QUORATE_JAVA_OPTS, -XX:+PrintCommandLineFlags, -XX:MaxHeapSize"
    })
    void shouldPrintOnlyTheResultWhenTheJvmHasSomethingToSay(
            final String variable, final String options, final String said) throws Exception {
        final Ended ended = getWith(variable, options);

        assertSucceeds(ended);
        assertTrue(ended.out.matches("\\d+ \\[get]\n") && ended.err.contains(said), ended.toString());
    }

    private Ended getWith(final String variable, final String options) throws Exception {
        beBuilt(root);
        final ProcessBuilder builder =
                builder(root.resolve("quorate"), Path.of(System.getProperty("java.home")), "get");
        builder.environment().put(variable, options);
        return end(builder.start());
    }

    @Test
    void shouldMakeOneClassArchiveForEachProgramAndJdk() throws Exception {
        beBuilt(root);
        final Path home = archivingJdk("home");
        final Path launcher = root.resolve("quorate");

        assertFalse(end(start(launcher, home, "get")).out.contains("Archive"), "a short command does not wait for it");
        final Process other = start(launcher, home, "run");
        final String first = archiveOf(end(start(launcher, home, "run")));
        assertEquals(first, archiveOf(end(other)));
        Files.delete(home.resolve("made"));
        assertEquals(first, archiveOf(end(start(launcher, home, "node"))));
        assertEquals(first, archiveOf(end(start(launcher, home, "run"))));
        assertFalse(Files.exists(home.resolve("made")));

        final String ofOtherJdk = archiveOf(end(start(launcher, archivingJdk("other"), "run")));
        Files.writeString(root.resolve("target/launcher/quorate-metrics.jar"), "a further jar");
        final String second = archiveOf(end(start(launcher, home, "run")));
        assertEquals(
                List.of(false, true, true),
                Stream.of(first, second, ofOtherJdk)
                        .map(file -> Files.exists(Path.of(file)))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"XDG_CACHE_HOME,/dev/null/cache", "QUORATE_CDS,off", "JAVA_TOOL_OPTIONS,-Xshare:off"})
    void shouldStartWithoutAClassArchiveWhenItCannotOrShallNotHaveOne(final String variable, final String value)
            throws Exception {
        final Path launcher =
                Files.createDirectories(temp.resolve("archive/bin")).resolve("quorate");
        Files.copy(root.resolve("quorate"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        writeJar(Files.createDirectories(temp.resolve("archive/lib")).resolve("quorate.jar"));
        final ProcessBuilder builder = builder(launcher, archivingJdk("home"), "run");
        builder.environment().put(variable, value);

        final Ended ended = end(builder.start());

        assertEquals(new Ended(0, ended.out, ""), ended);
        assertTrue(ended.out.endsWith("quorate.jar run\n") && !ended.out.contains("Archive"), ended.out);
    }

    @ParameterizedTest
    @CsvSource({
        "node, OTHER, 1, 2",
        "node, MALLOC_ARENA_MAX, 9, 9",
        "node, GLIBC_TUNABLES, glibc.malloc.arena_max=9, ''",
        "run, OTHER, 1, ''"
    })
    void shouldBoundTheArenasWhenItStartsANodeWhoseOperatorHasNot(
            final String command, final String name, final String value, final String expected) throws Exception {
        beBuilt(root);
        final Path jdk = archivingJdk("jdk");
        executable(jdk.resolve("bin/java"), "#!/bin/sh\necho \"$MALLOC_ARENA_MAX\"\n");
        final ProcessBuilder launcher = builder(root.resolve("quorate"), jdk, command, "--help");
        launcher.environment().keySet().removeAll(List.of("MALLOC_ARENA_MAX", "GLIBC_TUNABLES"));
        launcher.environment().put(name, value);

        assertEquals(expected, end(launcher.start()).out.strip());
    }

    /** A JDK that prints its arguments, or makes the archive that it is asked for. */
    private Path archivingJdk(final String name) throws IOException {
        final Path home = Files.createDirectories(temp.resolve(name));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"17.0.1\"\n");
        executable(Files.createDirectories(home.resolve("bin")).resolve("java"), """
                #!/bin/sh
                case $3 in *SharedClasses) echo classes >"$4.$$"; mv "$4.$$" "$4"; : >"$JAVA_HOME/made" ;; *) echo "$@" ;; esac
                """);
        return home;
    }

    private static String archiveOf(final Ended ended) {
        final Matcher option = Pattern.compile("-XX:SharedArchiveFile=(.*\\.jsa) -Xlog:cds\\*=off:stderr ")
                .matcher(ended.out);
        assertTrue(option.find(), ended.toString());
        return option.group(1);
    }

    /** As the last start left it, when nothing has changed since. */
    private static void beBuilt(final Path clone) throws IOException {
        final Path work = Files.createDirectories(clone.resolve("target/launcher"));
        writeJar(work.resolve("quorate.jar"));
        Files.writeString(work.resolve("stamp"), "");
    }

    private static void assertSucceeds(final Ended ended) {
        assertEquals(0, ended.status, ended.err);
    }

    private record Ended(int status, String out, String err) {}

    private Process start(final String... arguments) throws IOException {
        return start(root.resolve("quorate"), Path.of(System.getProperty("java.home")), arguments);
    }

    private Process start(final Path launcher) throws IOException {
        return start(launcher, Path.of(System.getProperty("java.home")));
    }

    private Process start(final Path launcher, final Path javaHome, final String... arguments) throws IOException {
        return builder(launcher, javaHome, arguments).start();
    }

    private ProcessBuilder builder(final Path launcher, final Path javaHome, final String... arguments) {
        final List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).directory(temp.toFile());
        builder.environment().put("JAVA_HOME", javaHome.toString());
        builder.environment().merge("PATH", bin.toString(), (path, ours) -> ours + ":" + path);
        builder.environment().keySet().removeIf(name -> name.startsWith("QUORATE_") || name.endsWith("_OPTIONS"));
        builder.environment().put("XDG_CACHE_HOME", temp.resolve("cache").toString());
        return builder;
    }

    /** What the programs here print fits into a pipe's buffer, so that nothing has to read while they run. */
    private static Ended end(final Process process) throws IOException, InterruptedException {
        if (!process.waitFor(LIMIT_S, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("the launcher did not end within " + LIMIT_S + " s");
        }
        return new Ended(
                process.exitValue(),
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8),
                new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
    }

    private long builds() throws IOException {
        return Files.readAllLines(temp.resolve("builds")).size();
    }

    private void writeMaven(final String build) throws IOException {
        executable(bin.resolve("mvn"), """
                #!/usr/bin/env bash
                root='%s'
                case " $* " in *' -v '*) echo 'Apache Maven 3.8.7'; exit 0 ;; esac
                echo "$*" >>"$root/../builds"
                """.formatted(root) + build);
    }

    private static void executable(final Path file, final String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static void writeJar(final Path jar) throws IOException {
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, PrintPid.class.getName());
        final String entry = PrintPid.class.getName().replace('.', '/') + ".class";
        try (OutputStream out = Files.newOutputStream(jar);
                JarOutputStream entries = new JarOutputStream(out, manifest);
                InputStream bytes = PrintPid.class.getClassLoader().getResourceAsStream(entry)) {
            entries.putNextEntry(new JarEntry(entry));
            bytes.transferTo(entries);
            entries.closeEntry();
        }
    }
}
