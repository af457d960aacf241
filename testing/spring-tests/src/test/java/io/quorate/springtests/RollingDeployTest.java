package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import io.quorate.testkit.internal.Ports;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;

/** An instance with the classes of the last release beside one with today's, on a real node. */
class RollingDeployTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final String CLASSES = "target/quick/classes";
    private static final String FROM_FILE = " file:";

    /** For each kind of owner: a name, the main class and the namespace. */
    @ParameterizedTest
    @CsvSource({
        "--spring.application.name=shop, --spring.application.name=office",
        "--spring.application.name=, --spring.application.name=",
        "--spring.session.quorate.namespace=spring-session, --spring.application.name=office"
    })
    void shouldShareSessionsAndLocksWhenOneInstanceIsOfTheLastRelease(
            final String ofShop, final String ofOffice, @TempDir final Path folder) throws Exception {
        final List<String> releases = Files.readAllLines(ROOT.resolve("config/releases")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        deployBeside(releases.get(releases.size() - 1).split(" ", -1)[0], ofShop, ofOffice, folder);
    }

    private static void deployBeside(final String name, final String ofShop, final String ofOffice, final Path folder)
            throws Exception {
        final String releases = System.getProperty("quorate.releases");
        assumeTrue(releases != null, "needs -Dquorate.releases, as in .ci/run spring");
        assertTrue(Files.isDirectory(Path.of(releases, name, "lib")), "run packaging/dist/build-releases " + name);
        final Path release = Path.of(releases, name).toRealPath();
        final List<Integer> ports = Ports.take(2);
        final String address = "127.0.0.1:" + ports.get(0);
        final String url = "--quorate.url=quorate://" + address;
        final Path log = folder.resolve("old.log");
        final Path classLog = folder.resolve("classes.log");

        try (NodeServer node = NodeServer.builder()
                .listen(address)
                .peers(List.of(address))
                .placement(new RingConfig(KeyHash.XXH3_64, 16, 1))
                .warmup(Duration.ZERO)
                .start()) {
            node.awaitReady(Duration.ofMinutes(1));
            final Process old = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-Xlog:class+load:file=\"" + classLog + "\":none:filecount=0",
                            "-cp",
                            classPathOf(release),
                            Shop.class.getName(),
                            url,
                            ofShop,
                            "--server.port=" + ports.get(1))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try (ConfigurableApplicationContext today = Shop.start(url, ofShop);
                    ConfigurableApplicationContext office =
                            Shop.builder(BackOffice.class).run(url, ofOffice)) {
                Awaitility.await()
                        .atMost(Duration.ofMinutes(3))
                        .until(() -> !old.isAlive() || Files.readString(log).contains("Started Shop"));
                assertTrue(old.isAlive(), Files.readString(log));
                shareZoneAndIndex(ports.get(1), Shop.portOf(today));

                share(ports.get(1), Shop.portOf(today));
                share(Shop.portOf(today), ports.get(1));
                keepOwner(ports.get(1), Shop.portOf(today), Shop.portOf(office));
                takeOver(ports.get(1), Shop.portOf(today), Shop.portOf(office), ofOffice.endsWith("="));
                final Visitor user = new Visitor();
                assertEquals("/login?error", user.ask(Shop.portOf(today), "POST /login?username=ldap"));
                assertEquals("wrong", user.ask(ports.get(1), "/failure"));
            } finally {
                old.destroyForcibly().waitFor();
            }
        }
        checkOrigins(classLog, release);
    }

    private static void shareZoneAndIndex(final int old, final int today) {
        shareZone(old, today);
        shareIndex(old, today);
        shareIndex(today, old);
    }

    private static void shareZone(final int old, final int today) {
        final Visitor user = new Visitor();
        assertEquals("none", user.ask(old, "/zone"));
        assertEquals("Europe/Paris", user.ask(today, "/zone"));
        assertEquals("Europe/Paris", user.ask(old, "/zone"));
    }

    private static void shareIndex(final int first, final int second) {
        final String search = "/actuator/sessions?username=ada";
        final Visitor user = new Visitor();
        user.ask(first, "POST /login?username=ada");
        final String found = new Visitor().ask(second, search);
        assertTrue(found.contains("sha256-"), found);
        user.ask(second, "POST /logout");
        assertEquals("{\"sessions\":[]}", new Visitor().ask(first, search));
    }

    private static void share(final int first, final int second) {
        final Visitor user = new Visitor();
        assertEquals("set", user.ask(first, "/set?kind=text"));
        assertEquals("/login", user.ask(first, "/me"));
        assertEquals("/me?continue", user.ask(second, "POST /login?username=ada"));
        assertEquals("ada", user.ask(first, "/me"));
        assertEquals("text", user.ask(second, "/get"));
        assertEquals("/login?logout", user.ask(first, "POST /logout"));
        assertEquals("/login", user.ask(second, "/me"));

        assertEquals("held", user.ask(first, "/lock"));
        assertEquals("taken", user.ask(second, "/lock"));
        assertEquals("held", user.ask(first, "/extend"));
        assertEquals("taken", user.ask(second, "/lock"));
        assertEquals("free", user.ask(first, "/unlock"));
        assertEquals("held", user.ask(second, "/lock"));
        assertEquals("free", user.ask(second, "/unlock"));
    }

    /** The release does not know every kind of owner, yet its writes must not lose one. */
    private static void keepOwner(final int old, final int today, final int office) {
        final Visitor user = new Visitor();
        user.ask(today, "POST /login?username=bob");
        assertEquals("bob", user.ask(old, "/me"));
        assertEquals("set", user.ask(old, "/set?kind=text"));
        assertEquals("false", user.ask(old, "/new-id"));
        user.ask(old, "POST /login?username=bob");

        assertEquals("/login", user.copy().ask(office, "/me"));
        assertEquals("bob", user.ask(today, "/me"));
        assertEquals("text", user.ask(today, "/get"));
    }

    private static void takeOver(final int old, final int today, final int office, final boolean areNameless) {
        final Visitor user = new Visitor();
        user.ask(old, "POST /login?username=bob");
        assertEquals("set", user.ask(today, "/set?kind=text"));
        assertEquals("bob", user.ask(today, "/me"));
        assertEquals(
                areNameless ? "bob" : "/login", user.copy().ask(office, "/me"), "the release records no main class");

        user.ask(today, "POST /login?username=bob");
        assertEquals("/login", user.copy().ask(office, "/me"));
        assertEquals("bob", user.ask(old, "/me"));
        assertEquals("text", user.ask(old, "/get"));
    }

    /** Checks by the JVM's log that all of Quorate came from the release, since its behaviour may equal today's. */
    private static void checkOrigins(final Path classLog, final Path release) throws IOException {
        final List<String> loaded = Files.readAllLines(classLog).stream()
                .filter(line -> line.startsWith("io.quorate.") && line.contains(FROM_FILE))
                .filter(line -> !line.startsWith(Shop.class.getPackageName()))
                .toList();
        for (final String name :
                List.of("QuorateClient", "session.QuorateSessionRepository", "shedlock.QuorateLockProvider")) {
            assertTrue(loaded.stream().anyMatch(line -> line.startsWith("io.quorate." + name + " ")), name);
        }
        for (final String line : loaded) {
            assertTrue(
                    Path.of(URI.create(line.substring(line.indexOf(FROM_FILE) + 1)))
                            .startsWith(release),
                    line);
        }
    }

    /** This test's class path, with the release's build of each module. One that the release lacks is left out. */
    private static String classPathOf(final Path release) throws IOException {
        final Map<Path, Path> modules = modulesOf(release);
        final List<String> entries = new ArrayList<>();
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            final Path name = moduleNameOf(Path.of(entry));
            if (name == null || entry.endsWith("test-classes")) {
                entries.add(entry);
            } else if (modules.containsKey(name)) {
                entries.add(modules.get(name).resolve(CLASSES).toString());
            }
        }
        return String.join(File.pathSeparator, entries);
    }

    /** By name, since releases keep a module in different folders. */
    private static Map<Path, Path> modulesOf(final Path release) throws IOException {
        try (Stream<Path> folders = Files.walk(release, 2)) {
            return folders.filter(folder -> Files.isDirectory(folder.resolve(CLASSES)))
                    .collect(Collectors.toMap(Path::getFileName, folder -> folder));
        }
    }

    /** Returns null for a library. */
    private static @Nullable Path moduleNameOf(final Path entry) {
        for (Path folder = entry;
                folder != null && folder.startsWith(ROOT) && !folder.equals(ROOT);
                folder = folder.getParent()) {
            if (Files.exists(folder.resolve("pom.xml"))) {
                return folder.getFileName();
            }
        }
        return null;
    }
}
