package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.internal.net.FreePorts;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** An instance with the jars of d53313d4 beside one with today's, on a real node. */
class RollingDeployTest {
    @Test
    void shouldShareSessionsAndLocksWhenOneInstanceIsOfTheLastRelease(@TempDir final Path folder) throws Exception {
        final String releases = System.getProperty("quorate.releases");
        assumeTrue(releases != null, "needs -Dquorate.releases, as in .ci/run spring");
        final List<Integer> ports = FreePorts.find("127.0.0.1", 2);
        final String address = "127.0.0.1:" + ports.get(0);
        final String url = "--quorate.url=quorate://" + address;
        final Path log = folder.resolve("old.log");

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
                            "-cp",
                            classPathOf(Path.of(releases, "d53313d4")),
                            Shop.class.getName(),
                            url,
                            "--server.port=" + ports.get(1))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try (ConfigurableApplicationContext today = Shop.start(url)) {
                Awaitility.await()
                        .atMost(Duration.ofMinutes(3))
                        .until(() -> !old.isAlive() || Files.readString(log).contains("Started Shop"));
                assertTrue(old.isAlive(), Files.readString(log));
                assertEquals(
                        "500", new Visitor().ask(ports.get(1), "/zone"), "only the old release refuses a time zone");

                share(ports.get(1), Shop.portOf(today));
                share(Shop.portOf(today), ports.get(1));
                final Visitor user = new Visitor();
                assertEquals("/login?error", user.ask(Shop.portOf(today), "POST /login?username=ldap"));
                assertEquals("wrong", user.ask(ports.get(1), "/failure"));
            } finally {
                old.destroyForcibly().waitFor();
            }
        }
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

    /** This test's class path, with the release's build of each module. */
    private static String classPathOf(final Path release) {
        final Path root = Path.of("../..").toAbsolutePath().normalize();
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of)
                .map(entry -> entry.startsWith(root) && !entry.endsWith("test-classes")
                        ? release.resolve(root.relativize(entry))
                        : entry)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
