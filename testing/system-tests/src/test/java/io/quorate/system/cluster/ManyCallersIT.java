package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.metrics.Counter;
import io.quorate.system.NodeProcesses;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Far more blocking callers than a client has room for, against real nodes. */
@Tag("timed")
@Timeout(300)
class ManyCallersIT {

    private static final int CALLERS = 10_000;

    /** All callers must be served within one timeout, which takes an idle machine. Set it to nothing for the defaults. */
    private static final String PARAMETERS = System.getProperty("quorate.callers.parameters", "?timeout=60s");

    @TempDir
    private Path temp;

    private static Method virtualThreads() {
        try {
            return Executors.class.getMethod("newVirtualThreadPerTaskExecutor");
        } catch (final NoSuchMethodException e) {
            return null;
        }
    }

    @Test
    void shouldRefuseAndPinNoneWhenTenThousandVirtualThreadsCall() throws Exception {
        assumeTrue(virtualThreads() != null, "this JVM has no virtual threads");
        try (NodeProcesses nodes = NodeProcesses.start(temp);
                Recording pins = new Recording()) {
            nodes.awaitVotes();
            final String url = "quorate://" + nodes.target();
            for (int i = 0; i < 2; i++) {
                try (QuorateClient warming = QuorateClient.connect(url + "?timeout=60s")) {
                    assertEquals(Map.of(), failuresOfCallers(warming, 100));
                    assertEquals(Map.of(), failuresOfCallers(warming, 10_000));
                }
            }
            pins.enable("jdk.VirtualThreadPinned").withThreshold(Duration.ZERO).withStackTrace();
            pins.start();

            try (QuorateClient client = QuorateClient.connect(url + PARAMETERS)) {
                assertEquals(Map.of(), failuresOfCallers(client, 100));
                assertEquals(Map.of(), failuresOfCallers(client, 10_000));
                assertEquals(0, client.metrics().value(Counter.FAILED_OVERLOADED));
            }

            pins.dump(temp.resolve("pins.jfr"));
            assertEquals(List.of(), RecordingFile.readAllEvents(temp.resolve("pins.jfr")));
        }
    }

    /** All start together. Each puts a value, and reads it back. Returns a message of each kind of failure. */
    private static Map<String, String> failuresOfCallers(final QuorateClient client, final int valueBytes)
            throws Exception {
        final Map<String, String> failures = new ConcurrentHashMap<>();
        final byte[] value = new byte[valueBytes];
        final CountDownLatch start = new CountDownLatch(1);
        final ExecutorService threads = (ExecutorService) virtualThreads().invoke(null);
        for (int i = 0; i < CALLERS; i++) {
            final byte[] key = ("key-" + i).getBytes(StandardCharsets.UTF_8);
            threads.execute(() -> {
                try {
                    start.await();
                    client.put(key, value);
                    assertArrayEquals(value, client.get(key).value());
                } catch (final InterruptedException | RuntimeException | AssertionError e) {
                    failures.put(e.getClass().getName(), String.valueOf(e.getMessage()));
                }
            });
        }
        final long startNs = System.nanoTime();
        start.countDown();
        threads.shutdown();
        assertTrue(threads.awaitTermination(2, TimeUnit.MINUTES));
        System.out.println(
                valueBytes + " bytes: " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms");
        return failures;
    }
}
