package io.quorate.internal.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsTest {

    @Test
    void shouldNotRepeatASpellingWhileJavaRemembersIt() {
        final Set<String> seen = new HashSet<>(Set.of("redis-0.Kv"));
        for (long second = -20; second < 20; second++) {
            final String spelling = Hosts.spelling("redis-0.Kv", second);
            assertTrue(spelling.equalsIgnoreCase("redis-0.Kv") && seen.add(spelling), spelling);
        }
    }

    @Test
    void shouldFindANameWhenJavaRemembersThatItIsMissing() throws IOException {
        final List<InetAddress> here = List.of(InetAddress.getLoopbackAddress());
        final Hosts hosts = new Hosts(name -> {
            if (name.equals("server")) {
                throw new UnknownHostException(name);
            }
            return here;
        });

        assertEquals(here, hosts.lookUp("server"));
        assertEquals(List.of(), hosts.lookUpAgain("fe80::1%eth0"));
        assertEquals(List.of(), hosts.lookUpAgain("10.0.0.1"));
    }

    @Test
    void shouldFindTheNewAddressWhenJavaRemembersTheOldOne(@TempDir final Path folder) throws Exception {
        final Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djdk.net.hosts.file=" + folder.resolve("hosts"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Move.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("out").toFile())
                .start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS));
            assertEquals(0, process.exitValue(), Files.readString(folder.resolve("out"), StandardCharsets.UTF_8));
        } finally {
            process.destroyForcibly();
        }
    }

    /** In a JVM of its own, which takes its names from a file. */
    static final class Move {
        private Move() {}

        /** Unlike DNS and the system's own file, Java's file of names heeds case. */
        private static String entry(final String address) {
            return LongStream.range(0, 64)
                    .mapToObj(second -> Hosts.spelling("server.test", second))
                    .collect(Collectors.joining(" ", address + " server.test ", "\n"));
        }

        public static void main(final String[] arguments) throws IOException {
            final Path file = Path.of(System.getProperty("jdk.net.hosts.file"));
            Files.writeString(file, entry("127.0.0.2"));
            final List<InetAddress> old = Hosts.SYSTEM.lookUp("server.test");
            Files.writeString(file, entry("127.0.0.3"));

            assertEquals(old, Hosts.SYSTEM.lookUp("server.test"));
            assertEquals(
                    "127.0.0.3", Hosts.SYSTEM.lookUpLatest("server.test").get(0).getHostAddress());
        }
    }
}
