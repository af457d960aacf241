package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Ports;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class OperationCommandsTest {

    private static final String PATIENT = "--dial-timeout=60s";

    private static TestNodes nodes;

    @BeforeAll
    static void startNodes() throws IOException {
        nodes = TestNodes.start(3);
    }

    @AfterAll
    static void stopNodes() {
        nodes.close();
    }

    @Test
    void shouldReadWhatWasWritten() {
        final Cli.Result put = run("put", "user/1", "Ada Lovelace");
        assertEquals(0, put.exitCode(), put.toString());
        assertTrue(put.out().startsWith("put version "), put.out());
        assertTrue(put.out().contains("before: nothing"), put.out());

        final Cli.Result get = run("get", "user/1");
        assertEquals(0, get.exitCode(), get.toString());
        assertEquals("Ada Lovelace\n", get.out());
        assertEquals("", get.err());

        final Cli.Result overwrite = run("put", "user/1", "Grace");
        assertTrue(overwrite.out().contains("before: 12 bytes of version"), overwrite.out());
        assertEquals("Grace\n", run("get", "user/1").out());
        run("put", "user/1", "G");
        assertTrue(run("delete", "user/1").out().contains("before: 1 byte of version"), "one byte");
    }

    @Test
    void shouldFailWhenTheKeyIsAbsent() {
        final Cli.Result get = run("get", "nobody");
        assertEquals(ExitCode.FAILED, get.exitCode(), get.toString());
        assertEquals("", get.out());
        assertEquals("quorate: key nobody is absent\n", get.err());
    }

    @Test
    void shouldRemove() {
        run("put", "gone", "soon");
        final Cli.Result delete = run("delete", "gone");
        assertEquals(0, delete.exitCode(), delete.toString());
        assertTrue(delete.out().contains("before: 4 bytes"), delete.out());
        assertEquals(ExitCode.FAILED, run("get", "gone").exitCode());
        final Cli.Result again = run("delete", "gone");
        assertEquals(0, again.exitCode());
        assertTrue(again.out().contains("before: removed by version"), again.out());
    }

    @Test
    void shouldPurgeWhatAWrongClockHasWrittenSoThatPutsAreSeenAgain() {
        final long future = HybridLogicalClock.of(System.currentTimeMillis() + 1_000_000_000L, 0);
        nodes.plant(0, "poisoned", "lower", new Version(future, 1));
        nodes.plant(1, "poisoned", "higher", new Version(future, 2));
        nodes.plant(2, "poisoned", "higher", new Version(future, 2));

        final Cli.Result hidden = run("put", "poisoned", "now");
        assertEquals(ExitCode.FAILED, hidden.exitCode(), hidden.toString());
        assertTrue(hidden.err().contains("'quorate purge'"), hidden.toString());
        final Cli.Result found = run("get", "poisoned");
        assertEquals("higher\n", found.out());
        assertTrue(found.err().contains("'quorate purge'"), found.toString());

        final Cli.Result purge = run("purge", "poisoned");
        assertEquals(0, purge.exitCode(), purge.toString());
        assertTrue(purge.out().startsWith("purged version " + new Version(future, 2)), purge.out());
        assertTrue(purge.out().endsWith("now absent\n"), purge.out());
        assertEquals(0, run("put", "poisoned", "now").exitCode());
        assertEquals("now\n", run("get", "poisoned").out());

        final Cli.Result again = run("purge", "poisoned");
        assertEquals(ExitCode.FAILED, again.exitCode(), again.toString());
        assertTrue(again.err().contains("has no version from the future"), again.err());
        assertEquals("now\n", run("get", "poisoned").out());
    }

    @Test
    void shouldFinishAPurgeThatDidNotReachEveryNode() {
        final Version future = new Version(HybridLogicalClock.of(System.currentTimeMillis() + 1_000_000_000L, 0), 1);
        nodes.plant(0, "half", "v", future);
        for (int i = 1; i < 3; i++) {
            nodes.purge(i, "half", future);
        }

        final Cli.Result purge = run("purge", "half");
        assertEquals("purged version " + future + "\nnow absent\n", purge.out(), purge.toString());
        assertEquals(ExitCode.FAILED, run("purge", "half").exitCode());
    }

    @Test
    void shouldTakeAnyBytesWhenAskedTo() {
        assertEquals(0, run("put", "--binary", "[grün]", "größer\n").exitCode());
        assertEquals("größer\n", run("get", "--binary", "[grün]").out());
        assertEquals(
                "größer\n", run("get", "--binary", "--key-hex=5b6772c3bc6e5d").out());
    }

    @Test
    void shouldPrintTheValueAndNothingElseWhenRaw() {
        assertEquals(0, run("put", "raw", "bytes").exitCode());
        assertEquals("bytes", run("get", "--raw", "raw").out());
        assertEquals("bytes\n", run("get", "raw").out());
    }

    @Test
    void shouldTakeTextThatBeginsWithAnAtSignAsItIs(@TempDir final Path temp) throws IOException {
        final Path file = Files.writeString(temp.resolve("stolen"), "stolen");
        assertEquals(0, run("put", "@" + file, "@" + file).exitCode());
        assertEquals("@" + file + "\n", run("get", "@" + file).out());
    }

    @Test
    void shouldTakeAValueFromAFileAndFromStandardInput(@TempDir final Path temp) throws IOException {
        final byte[] value = {0, (byte) 0xff, '\n'};
        final Path file = Files.write(temp.resolve("value"), value);
        final Cli.Result put = run("put", "--binary", "--key-hex=00ff", "--value-file=" + file);
        assertEquals(0, put.exitCode(), put.toString());
        assertTrue(run("delete", "--binary", "--key-hex=00FF").out().contains("before: 3 bytes"), "delete");

        final InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(value));
        try {
            assertEquals(0, run("put", "--binary", "input", "--value-file=-").exitCode());
        } finally {
            System.setIn(before);
        }
        assertTrue(run("put", "--binary", "input", "-").out().contains("before: 3 bytes"), "put");
        assertEquals("-", run("get", "--binary", "input").out());
    }

    @Test
    void shouldPlaceAKeyAlikeWhateverTheOrderOfTheTarget() {
        final Cli.Result first = Cli.run("ring", PATIENT, "--target=" + nodes.target(), "user/42");
        final Cli.Result second =
                Cli.run("ring", PATIENT, "--target=" + nodes.address(2) + "," + nodes.address(0), "user/42");
        final Cli.Result third = Cli.run("ring", PATIENT, "--target=" + nodes.address(1), "user/42");

        assertEquals(0, first.exitCode(), first.toString());
        assertEquals(first.out(), second.out());
        assertEquals(first.out(), third.out());
        assertTrue(first.out().contains("epoch    1\nmembers  3\n"), first.out());
        assertTrue(first.out().contains(nodes.address(0) + "  up\n"), first.out());
        assertTrue(first.out().matches("(?s).*hash +[0-9a-f]{16}\ntoken +[0-9a-f]{16}\nreplicas .*"), first.out());
        final String replicas =
                first.out().substring(first.out().indexOf("replicas ") + 9).strip();
        assertEquals(3, List.of(replicas.split(",", -1)).size());
        assertNotEquals(
                first.out(),
                Cli.run("ring", PATIENT, "--target=" + nodes.target(), "user/43")
                        .out());
    }

    @Test
    void shouldShowTheRingWithoutAKey() {
        final Cli.Result ring = Cli.run("ring", PATIENT, "--target=" + nodes.target());
        assertEquals(0, ring.exitCode(), ring.toString());
        assertTrue(!ring.out().contains("replicas"), ring.out());
    }

    @Test
    void shouldShowAnUnknownCommitWhenANodeIsEmbedded() {
        final Cli.Result ring = Cli.run("ring", PATIENT, "--target=" + nodes.target());
        assertTrue(ring.out().contains("\ncommit   " + nodes.address(0) + "  unknown\n"), ring.toString());
    }

    @Test
    void shouldRefuseToStartWhenTheClusterPlacesKeysOtherwise(@TempDir final Path temp) throws IOException {
        assertMismatch("--replication-factor: client 5, cluster 3", "--replication-factor=5");
        assertMismatch("--hash: client murmur3-32, cluster xxh3-64", "--hash=murmur3-32");
        assertMismatch("--vnodes: client 64, cluster 256", "--vnodes=64");
        assertMismatch("--linearizable-puts of nodes): client true, cluster false", "--consistency=linearizable");
        final Path key = temp.resolve("key");
        Files.writeString(key, "00112233445566778899aabbccddeeff");
        assertMismatch("client siphash-2-4", "--hash=siphash-2-4", "--hash-key-file=" + key);
    }

    private static void assertMismatch(final String message, final String... options) {
        for (final String command : new String[] {"get", "ring"}) {
            final String[] args = new String[options.length + 4];
            args[0] = command;
            args[1] = PATIENT;
            args[2] = "--target=" + nodes.target();
            System.arraycopy(options, 0, args, 3, options.length);
            args[args.length - 1] = "key";
            final Cli.Result result = Cli.run(args);
            assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
            assertTrue(result.err().contains(message), result.toString());
            assertTrue(result.err().contains("give client and nodes the same settings"), result.toString());
        }
    }

    @Test
    void shouldShowAMemberThatContradictsTheOthers() throws IOException {
        final RingConfig usual = RingConfig.DEFAULT;
        final RingConfig odd = new RingConfig(usual.hash(), 128, usual.replicationFactor());
        try (TestNodes cluster = TestNodes.start(List.of(usual, usual, odd))) {
            final Cli.Result ring = Cli.run("ring", PATIENT, "--target=" + cluster.address(0));
            assertEquals(0, ring.exitCode(), ring.toString());
            assertTrue(ring.out().contains(cluster.address(1) + "  up\n"), ring.toString());
            assertTrue(ring.out().contains(cluster.address(2) + "  up, not used: "), ring.toString());
            assertTrue(ring.out().contains("--vnodes: client 256, cluster 128"), ring.toString());
        }
    }

    @Test
    void shouldSayWhyEachServerCannotBeReachedWhenThePortIsWrong() throws IOException {
        final List<Integer> ports = Ports.take(2);
        final String one = "127.0.0.1:" + ports.get(0);
        final String two = "127.0.0.1:" + ports.get(1);
        final Cli.Result result = Cli.run("get", "--dial-timeout=10s", "--target=" + one + "," + two, "key");

        assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
        assertTrue(result.err().contains(one + " ("), result.err());
        assertTrue(result.err().contains(two + " ("), result.err());
        assertTrue(result.err().contains("refused"), result.err());
    }

    @Test
    void shouldSayThatAServerDoesNotSpeakTheProtocolWhenItSpeaksHttp1() throws IOException {
        final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        http.start();
        try {
            final String address = "127.0.0.1:" + http.getAddress().getPort();
            final Cli.Result result =
                    Cli.run("get", "--transport=grpc", "--dial-timeout=10s", "--target=" + address, "key");
            assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
            assertTrue(result.err().contains(address + " ("), result.err());
            assertTrue(result.err().contains("HTTP"), result.err());
        } finally {
            http.stop(0);
        }
    }

    @Test
    void shouldNotStartANodeOnATakenPort() {
        final Cli.Result result = Cli.run("node", "--listen=" + nodes.address(0));
        assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
        assertTrue(result.err().contains("cannot listen on " + nodes.address(0)), result.err());
        assertTrue(result.err().contains("--listen"), result.err());
    }

    @Test
    void shouldFailWhenTheQuorumIsNotMet() throws IOException {
        try (TestNodes few = TestNodes.start(3)) {
            few.stop(1);
            few.stop(2);
            final Cli.Result put = Cli.run("put", PATIENT, "--target=" + few.target(), "key", "value");
            assertEquals(ExitCode.FAILED, put.exitCode(), put.toString());
            assertTrue(put.err().contains("needed 2 of 3 replicas"), put.err());
            assertTrue(put.err().contains(few.address(1)) && put.err().contains(few.address(2)), put.err());

            final Cli.Result one = Cli.run(
                    "put",
                    PATIENT,
                    "--write-quorum=1",
                    "--consistency=eventual",
                    "--target=" + few.target(),
                    "key",
                    "v");
            assertEquals(0, one.exitCode(), one.toString());
        }
    }

    /** Its error names the nodes that stood in its way; when it succeeds none did. */
    @Test
    void shouldNotWarnOfSingleNodesWhenTheyAreDown() throws IOException {
        final List<String> warnings = new CopyOnWriteArrayList<>();
        final Handler handler = new Handler() {
            @Override
            public void publish(final LogRecord log) {
                if (log.getLevel().intValue() >= Level.WARNING.intValue()) {
                    warnings.add(log.getMessage());
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        final Logger logger = Logger.getLogger("io.quorate");
        logger.addHandler(handler);
        try (TestNodes few = TestNodes.start(3)) {
            few.stop(1);
            few.stop(2);
            for (final String quorum : List.of("--write-quorum=2", "--write-quorum=1")) {
                final Cli.Result put =
                        Cli.run("put", PATIENT, "--read-quorum=3", quorum, "--target=" + few.target(), "k", "v");
                assertEquals(quorum.endsWith("1") ? ExitCode.OK : ExitCode.FAILED, put.exitCode(), put.toString());
            }
        } finally {
            logger.removeHandler(handler);
        }
        assertEquals(List.of(), warnings);
    }

    private static Cli.Result run(final String command, final String... args) {
        final String[] all = new String[args.length + 5];
        all[0] = command;
        all[1] = PATIENT;
        all[2] = "--timeout=30s";
        all[3] = "--attempt-timeout=10s";
        all[4] = "--target=" + nodes.target();
        System.arraycopy(args, 0, all, 5, args.length);
        return Cli.run(all);
    }
}
