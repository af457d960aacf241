package io.quorate.system.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.internal.net.FreePorts;
import io.quorate.load.cli.Program;
import io.quorate.node.NodeConfig;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.frame.FrameFormat;
import io.quorate.transport.frame.RequestFrameWriter;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.validation.KeyValuePolicy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Attacks on a node process with a small heap. It must stay within its memory, and serve another client all the time. */
@Tag("heavy")
@Timeout(300)
class AttackIT {
    private static final String HOST = "127.0.0.1";
    private static final long MAX_MEMORY_KB = 512 << 10;
    private static final int LARGE = 1_000_000;
    private static final String LARGE_KEY = "large";
    /** Fits the frames of streams. */
    private static final int MEDIUM = 30_000;

    private static final String MEDIUM_KEY = "m";
    /** Without it, times are not printed. They mean something from ten seconds on, which is how long an address is blocked. */
    private static final int CALM_S = Integer.getInteger("quorate.attack.seconds", 0);

    private static final long ATTACK_NS = TimeUnit.SECONDS.toNanos(Math.max(CALM_S, 3));
    private static final int KEYS = 100;
    private static final int CONNECTIONS = 300;

    /** What is done to the node's port for some seconds; returns how it went. */
    enum Attack {
        SILENT_CONNECTIONS {
            @Override
            String run(final int port, final long endNs) throws IOException {
                final List<Http2Attacker> open = new ArrayList<>();
                for (int i = 0; i < CONNECTIONS; i++) {
                    open.add(new Http2Attacker(port));
                    // Half of them begin to speak.
                    if (i % 2 == 0) {
                        open.get(i).send(new byte[] {'P'});
                    }
                }
                return awaitClosed(open);
            }
        },
        HALF_OPEN_CONNECTIONS {
            @Override
            String run(final int port, final long endNs) throws IOException {
                // As if the other machine had lost its power in the middle of a call: nobody answers the node's pings.
                final List<Http2Attacker> open = new ArrayList<>();
                for (int i = 0; i < CONNECTIONS; i++) {
                    final Http2Attacker attacker = new Http2Attacker(port).begin();
                    attacker.send(HEADERS, Http2Attacker.END_HEADERS, 1, OPERATE);
                    open.add(attacker);
                }
                return awaitClosed(open);
            }
        },
        RESETS {
            @Override
            String run(final int port, final long endNs) throws IOException {
                return untilClosed(port, endNs, (attacker, number) -> {
                    final int stream = 2 * number + 1;
                    attacker.send(HEADERS, Http2Attacker.END_HEADERS, stream, PUT);
                    attacker.send(Http2Attacker.RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});
                });
            }
        },
        HEADERS_WITHOUT_END {
            @Override
            String run(final int port, final long endNs) throws IOException {
                return untilClosed(
                        port,
                        endNs,
                        (attacker, number) -> attacker.send(
                                number == 0 ? HEADERS : Http2Attacker.CONTINUATION,
                                0,
                                1,
                                number == 0 ? PUT : Http2Attacker.call("/" + "x".repeat(100))));
            }
        },
        PINGS {
            @Override
            String run(final int port, final long endNs) throws IOException {
                return untilClosed(
                        port, endNs, (attacker, number) -> attacker.send(Http2Attacker.PING, 0, 0, new byte[8]));
            }
        },
        SETTINGS {
            @Override
            String run(final int port, final long endNs) throws IOException {
                return untilClosed(
                        port, endNs, (attacker, number) -> attacker.send(Http2Attacker.SETTINGS, 0, 0, new byte[0]));
            }
        },
        OVERSIZED_FRAMES {
            @Override
            String run(final int port, final long endNs) throws IOException {
                return untilClosed(
                        port,
                        endNs,
                        (attacker, number) -> attacker.send(
                                Http2Attacker.frame(Http2Attacker.DATA, 0, 1, 0xffffff, new byte[1_024])));
            }
        },
        UNFINISHED_MESSAGES {
            @Override
            String run(final int port, final long endNs) throws IOException {
                int messages = 0;
                final List<Http2Attacker> open = new ArrayList<>();
                final byte[] part = new byte[10_000];
                for (int c = 0; c < 4; c++) {
                    final Http2Attacker attacker =
                            new Http2Attacker(port).begin().listen();
                    open.add(attacker);
                    for (int i = 0; i < 200; i++) {
                        final int stream = 2 * i + 1;
                        attacker.send(HEADERS, Http2Attacker.END_HEADERS, stream, PUT);
                        attacker.awaitCredit(5);
                        attacker.send(Http2Attacker.DATA, 0, stream, message(LARGE + 1, new byte[0]));
                        for (int sent = 0; sent < LARGE && attacker.awaitCredit(part.length); sent += part.length) {
                            attacker.send(Http2Attacker.DATA, 0, stream, part);
                        }
                        messages++;
                    }
                }
                for (final Http2Attacker attacker : open) {
                    attacker.close();
                }
                return messages + " messages of 1 MB without their last byte";
            }
        },
        UNREAD_ANSWERS {
            @Override
            String run(final int port, final long endNs) throws IOException {
                final List<Http2Attacker> open = new ArrayList<>();
                final byte[] get = new byte[2 + LARGE_KEY.length()];
                get[0] = 0x0a;
                get[1] = (byte) LARGE_KEY.length();
                System.arraycopy(LARGE_KEY.getBytes(US_ASCII), 0, get, 2, LARGE_KEY.length());
                int calls = 0;
                for (int c = 0; c < 4; c++) {
                    final Http2Attacker attacker = new Http2Attacker(port).begin();
                    open.add(attacker);
                    for (int i = 0; i < 500; i++) {
                        final int stream = 2 * i + 1;
                        attacker.send(HEADERS, Http2Attacker.END_HEADERS, stream, GET);
                        attacker.send(Http2Attacker.DATA, Http2Attacker.END_STREAM, stream, message(get.length, get));
                        calls++;
                    }
                }
                while (System.nanoTime() - endNs < 0) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
                for (final Http2Attacker attacker : open) {
                    attacker.close();
                }
                return calls + " answers of 1 MB that nobody reads";
            }
        },
        UNREAD_STREAMS {
            @Override
            String run(final int port, final long endNs) throws IOException {
                final byte[] reads = readsOfMedium(1_000);
                final List<Http2Attacker> open = new ArrayList<>();
                for (int c = 0; c < 200; c++) {
                    final Http2Attacker attacker = new Http2Attacker(port).begin();
                    open.add(attacker);
                    for (int stream = 1; stream < 8; stream += 2) {
                        attacker.send(HEADERS, Http2Attacker.END_HEADERS, stream, OPERATE);
                        final byte[] message = message(reads.length, reads);
                        for (int at = 0; at < message.length; at += MAX_DATA) {
                            final byte[] part =
                                    Arrays.copyOfRange(message, at, Math.min(message.length, at + MAX_DATA));
                            attacker.send(Http2Attacker.DATA, 0, stream, part);
                        }
                    }
                }
                while (System.nanoTime() - endNs < 0) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
                for (final Http2Attacker attacker : open) {
                    attacker.close();
                }
                return 4 * open.size() + " streams with 30 MB of answers that nobody reads";
            }
        };

        private static final int PATIENCE_S = 60;
        private static final int HEADERS = Http2Attacker.HEADERS;
        private static final byte[] PUT = Http2Attacker.call("/kvstore.KVStore/Put");
        private static final byte[] OPERATE = Http2Attacker.call("/quorate.v1.ReplicaStream/Operate");
        private static final int MAX_DATA = 16 << 10;
        private static final byte[] GET = Http2Attacker.call("/kvstore.KVStore/Get");

        /** A stream's frame that asks for one value again and again. */
        private static byte[] readsOfMedium(final int count) {
            final ByteBuffer frame = ByteBuffer.allocate(FrameFormat.MAX_FRAME_BYTES);
            RequestFrameWriter.header(frame, 0, count);
            int at = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
            for (int i = 0; i < count; i++) {
                at += RequestFrameWriter.entry(TestRequest.read(MEDIUM_KEY.getBytes(US_ASCII)), i, frame, at);
            }
            return Arrays.copyOf(frame.array(), at);
        }

        abstract String run(int port, long endNs) throws IOException;

        /** Waits until the node has closed every connection. */
        private static String awaitClosed(final List<Http2Attacker> open) throws IOException {
            int closed = 0;
            for (final Http2Attacker attacker : open) {
                closed += attacker.isClosedWithin(PATIENCE_S) ? 1 : 0;
                attacker.close();
            }
            assertEquals(open.size(), closed);
            return closed + " connections closed";
        }

        /** One step of an attack. */
        private interface Step {
            void send(Http2Attacker attacker, int number) throws IOException;
        }

        /** Repeats a step until the node closes the connection, then with a new one. */
        private static String untilClosed(final int port, final long endNs, final Step step) {
            int closed = 0;
            long sent = 0;
            while (System.nanoTime() - endNs < 0) {
                try (Http2Attacker attacker = new Http2Attacker(port).begin().inBulk()) {
                    for (int i = 0; System.nanoTime() - endNs < 0; i++) {
                        step.send(attacker, i);
                        sent++;
                    }
                } catch (final IOException e) {
                    closed++;
                }
            }
            assertTrue(closed > 0, "the node has closed no connection");
            return sent + " sent, " + closed + " connections closed";
        }

        /** The start of a gRPC message: not compressed, and its length. */
        private static byte[] message(final int length, final byte[] content) {
            return ByteBuffer.allocate(5 + content.length)
                    .put((byte) 0)
                    .putInt(length)
                    .put(content)
                    .array();
        }
    }

    @TempDir
    private Path temp;

    @ParameterizedTest
    @EnumSource(Attack.class)
    void shouldServeOthersWhenANodeIsAttacked(final Attack attack) throws Exception {
        final int port = FreePorts.find(HOST, 1).get(0);
        final Map<String, String> small = Map.of("JAVA_TOOL_OPTIONS", "-Xmx128m");
        try (Program node = Program.start(temp, small, "node", "--listen=" + HOST + ":" + port)) {
            node.awaitOut("listening on ");
            try (QuorateClient client = QuorateClient.builder()
                    .target(HOST + ":" + port)
                    .transport(GrpcTransport.create(GrpcTransportOptions.builder()
                            .dialTimeout(Duration.ofSeconds(60))
                            .build()))
                    .readQuorum(1)
                    .writeQuorum(1)
                    .dialTimeout(Duration.ofSeconds(60))
                    .requestTimeout(Duration.ofSeconds(20))
                    .policy(KeyValuePolicy.binary(NodeConfig.DEFAULT_MAX_KEY_BYTES, NodeConfig.DEFAULT_MAX_VALUE_BYTES))
                    .connect()) {
                client.put(LARGE_KEY, "x".repeat(LARGE));
                client.put(MEDIUM_KEY, "x".repeat(MEDIUM));
                NumberedKeys.put(client, KEYS);
                // Cold JVMs would make the attack look harmless.
                for (int i = 0; i < 2_000 * CALM_S; i++) {
                    client.get(NumberedKeys.key(0));
                }
                try (SteadyLoad load = new SteadyLoad(client, KEYS)) {
                    load.measure(CALM_S / 2);
                    final String before = load.measure(CALM_S / 2);
                    final String outcome = attack.run(port, System.nanoTime() + ATTACK_NS);
                    final String times = "; before " + before + "; meanwhile " + load.sinceLast();
                    final long memoryKb = node.peakMemoryKb();

                    System.out.println(attack + ": " + outcome + "; at most " + (memoryKb >> 10) + " MiB"
                            + (CALM_S > 0 ? times : ""));
                    assertTrue(memoryKb < MAX_MEMORY_KB, memoryKb + " KB");
                }
            }
        }
    }
}
