package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.KeyResult;
import io.quorate.QuorateClient;
import io.quorate.cli.Program;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.Firewall;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Many subscribers of a node process with a small heap, which ends at its first OutOfMemoryError. */
@Tag("slow")
@Timeout(300)
@Tag("full")
final class FeedMemoryIT {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final int HALF = 250;
    private static final int KEYS = 500;

    /** The notices that the stalled half misses would take 100 MB. */
    private static final int ROUNDS = 50;

    @TempDir
    private Path temp;

    @Test
    void shouldStayWithinItsMemoryWhenHalfOfItsSubscribersStopReading() throws Exception {
        final int port = Ports.take(1).get(0);
        final String address = "127.0.0.1:" + port;
        try (Program node = Program.start(
                        temp,
                        Map.of("_JAVA_OPTIONS", "-Xmx96m -XX:+ExitOnOutOfMemoryError"),
                        "node",
                        "--listen=" + address);
                Firewall relay = new Firewall(port);
                Transport transport = NodeTransport.chosen().create(PATIENT, null, null)) {
            node.awaitOut("listening on ");
            try (QuorateClient writer = NodeProcesses.client(address)
                    .readQuorum(1)
                    .writeQuorum(1)
                    .requestTimeout(PATIENT)
                    .connect()) {
                final List<FeedSubscriber> reading = connect(transport, address);
                final List<FeedSubscriber> stalled = connect(transport, relay.address());
                final long before = liveBytes(node);
                answersOf(stalled);
                answersOf(reading);
                relay.holdReplies();
                long notices = 0;
                for (int round = 0; round < ROUNDS; round++) {
                    // They go on asking, as a client does after a timeout, so their subscriptions do not lapse.
                    ask(stalled);
                    writer.putAll(IntStream.range(0, KEYS)
                                    .boxed()
                                    .collect(Collectors.toMap(i -> "k/" + i, i -> "value")))
                            .values()
                            .forEach(KeyResult::orElseThrow);
                    for (final FeedSubscriber.Answer answer : answersOf(reading)) {
                        assertTrue(answer.isGap() || answer.notices() >= KEYS, answer::toString);
                        notices += answer.notices();
                    }
                }
                final long grown = liveBytes(node) - before;
                System.out.println("the heap has grown by " + grown + " bytes; readers got " + notices + " notices");
                assertTrue(grown < (32 << 20), grown + " bytes");
                assertTrue(notices > (long) HALF * KEYS * ROUNDS / 2, "readers got mostly gaps");
            }
        }
    }

    private static List<FeedSubscriber> connect(final Transport transport, final String address) {
        return Stream.generate(() -> new FeedSubscriber(transport, address, "k/"))
                .limit(HALF)
                .toList();
    }

    private static List<CompletableFuture<FeedSubscriber.Answer>> ask(final List<FeedSubscriber> subscribers) {
        return subscribers.stream().map(FeedSubscriber::ask).toList();
    }

    private static List<FeedSubscriber.Answer> answersOf(final List<FeedSubscriber> subscribers) {
        final List<FeedSubscriber.Answer> answers =
                ask(subscribers).stream().map(CompletableFuture::join).toList();
        answers.forEach(answer -> assertNull(answer.failure()));
        return answers;
    }

    /** The histogram follows a full collection, and ends with the total. */
    private long liveBytes(final Program node) throws Exception {
        final String histogram = Jvm.run(
                        new ProcessBuilder(Jvm.tool("jcmd"), Long.toString(node.pid()), "GC.class_histogram"),
                        temp,
                        PATIENT)
                .out()
                .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }
}
