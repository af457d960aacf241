package io.quorate.load.internal.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.Json;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
class DoctorCommandTest {

    private static final int SIGTERM = 15;

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldMeasureMachineAndNodesAndNameTheOneThatCannotBeReached() throws IOException {
        final String nobody = Ports.address();
        try (TestNodes nodes = TestNodes.start(3)) {
            final Cli.Result result = Cli.run(
                    "doctor",
                    "--json",
                    "--hiccup=1s",
                    "--dial-timeout=30s",
                    "--timeout=30s",
                    "--target=" + nodes.target() + "," + nobody);

            assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
            final Map<String, Object> json = Json.object(result.out());
            assertEquals(List.of(nobody), List.copyOf(((Map<?, ?>) json.get("unreachable")).keySet()));
            for (int i = 0; i < 3; i++) {
                final Map<?, ?> times = (Map<?, ?>) ((Map<?, ?>) json.get("nodes")).get(nodes.address(i));
                assertTrue((double) times.get("p50Ns") > 0, result.out());
                assertTrue((double) times.get("p50Ns") <= (double) times.get("maxNs"), result.out());
            }
            assertTrue(
                    json.get("warnings").toString().contains("server " + nobody + " cannot be reached"), result.out());
            assertTrue(Json.number(json, "hiccups/count") > 10, result.out());
            assertTrue(Json.number(json, "timerOvershoot/spin/count") > 10, result.out());
            final long most = Json.number(json, "ceiling/opsPerSecond");
            assertTrue(most > 1_000, result.out());
            assertEquals(most / 2.0, (double) Json.number(json, "safeRate"), 1);
            assertTrue(result.err().contains("watching for hiccups"), result.err());
        }
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldStillDiagnoseTheMachineWhenNoServerCanBeReached() throws IOException {
        final String nobody = Ports.address();
        final Cli.Result result = Cli.run("doctor", "--hiccup=100ms", "--target=" + nobody);

        assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
        assertTrue(result.out().contains("node        " + nobody + "  cannot be reached"), result.out());
        for (final String line :
                List.of("machine", "limits", "gc", "clock", "timer", "hiccups", "ceiling", "safe rate")) {
            assertTrue(("\n" + result.out()).contains("\n" + line + " "), () -> line + " is missing: " + result);
        }
        assertEquals(1, result.out().split("<- best here", -1).length - 1, result.out());
    }

    /** A server whose queue is full answers no dial; one that nobody accepts from answers no handshake. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    @Timeout(30)
    void shouldNotWaitForASilentServerWhenInterrupted(final int queued) throws IOException {
        Program.assumeIsHeard(SIGTERM);
        final List<Socket> queue = new ArrayList<>();
        try (ServerSocket silent = new ServerSocket(Ports.take(), 1, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < queued; i++) {
                queue.add(new Socket(silent.getInetAddress(), silent.getLocalPort()));
            }
            final Cli.Result result = Cli.run(
                    line -> {
                        if (line.startsWith("asking ")) {
                            new Thread(() -> Program.signalOwnJvm("TERM"), "interrupter").start();
                        }
                    },
                    "doctor",
                    "--target=127.0.0.1:" + silent.getLocalPort(),
                    "--dial-timeout=1h");
            assertEquals(ExitCode.INTERRUPTED, result.exitCode(), result.toString());
            assertTrue(result.err().contains("interrupted before the diagnosis was complete"), result.toString());
        } finally {
            for (final Socket socket : queue) {
                socket.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--hiccup=0s, --hiccup=0s must be more than 0 and at most 1h",
        "--hiccup=2h, --hiccup=7200s must be more than 0 and at most 1h",
        "--target=nowhere, --target=nowhere cannot be read",
        "--target=a:1 --read-quorum=9, lower --read-quorum",
        "--read-quorum=2, --read-quorum has no effect without --target",
        "--binary, --binary has no effect without --target",
        "--vnodes=256, --vnodes has no effect without --target",
    })
    void shouldRefuseBadOptionsBeforeItMeasures(final String options, final String message) {
        final Cli.Result result = Cli.run(("doctor " + options).split(" ", -1));
        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains(message), result.err());
        assertFalse(result.err().contains("measuring"), result.err());
    }
}
