package io.quorate.system.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.system.NodeTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Attacks in HTTP/2 and gRPC. */
enum Http2Attack implements Attack {
    SILENT_CONNECTIONS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            final List<Http2Attacker> open = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                open.add(new Http2Attacker(port));
                // Half of them begin to speak.
                if (i % 2 == 0) {
                    open.get(i).send(new byte[] {'P'});
                }
            }
            return Attacker.awaitClosed(open);
        }
    },
    HALF_OPEN_CONNECTIONS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            // As if the other machine had lost its power in the middle of a call: nobody answers the node's pings.
            final List<Http2Attacker> open = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                final Http2Attacker attacker = new Http2Attacker(port).begin();
                attacker.send(HEADERS, Http2Attacker.END_HEADERS, 1, OPERATE);
                open.add(attacker);
            }
            return Attacker.awaitClosed(open);
        }
    },
    RESETS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            return untilClosed(port, endNs, (attacker, number) -> {
                final int stream = 2 * number + 1;
                attacker.send(HEADERS, Http2Attacker.END_HEADERS, stream, PUT);
                attacker.send(Http2Attacker.RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});
            });
        }
    },
    HEADERS_WITHOUT_END {
        @Override
        public String run(final int port, final long endNs) throws IOException {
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
        public String run(final int port, final long endNs) throws IOException {
            return untilClosed(port, endNs, (attacker, number) -> attacker.send(Http2Attacker.PING, 0, 0, new byte[8]));
        }
    },
    SETTINGS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            return untilClosed(
                    port, endNs, (attacker, number) -> attacker.send(Http2Attacker.SETTINGS, 0, 0, new byte[0]));
        }
    },
    OVERSIZED_FRAMES {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            return untilClosed(
                    port,
                    endNs,
                    (attacker, number) ->
                            attacker.send(Http2Attacker.frame(Http2Attacker.DATA, 0, 1, 0xffffff, new byte[1_024])));
        }
    },
    UNFINISHED_MESSAGES {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            int messages = 0;
            final List<Http2Attacker> open = new ArrayList<>();
            final byte[] part = new byte[10_000];
            for (int c = 0; c < 4; c++) {
                final Http2Attacker attacker = new Http2Attacker(port).begin().listen();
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
            Attacker.closeAll(open);
            return messages + " messages of 1 MB without their last byte";
        }
    },
    UNREAD_ANSWERS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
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
            Attacker.hold(open, endNs);
            return calls + " answers of 1 MB that nobody reads";
        }
    },
    UNREAD_STREAMS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            final byte[] reads = Attacker.reads(MEDIUM_KEY, 1_000);
            final List<Http2Attacker> open = new ArrayList<>();
            for (int c = 0; c < 200; c++) {
                final Http2Attacker attacker = new Http2Attacker(port).begin();
                open.add(attacker);
                for (int stream = 1; stream < 8; stream += 2) {
                    attacker.send(HEADERS, Http2Attacker.END_HEADERS, stream, OPERATE);
                    final byte[] message = message(reads.length, reads);
                    for (int at = 0; at < message.length; at += MAX_DATA) {
                        final byte[] part = Arrays.copyOfRange(message, at, Math.min(message.length, at + MAX_DATA));
                        attacker.send(Http2Attacker.DATA, 0, stream, part);
                    }
                }
            }
            Attacker.hold(open, endNs);
            return 4 * open.size() + " streams with 30 MB of answers that nobody reads";
        }
    };

    private static final int HEADERS = Http2Attacker.HEADERS;
    private static final byte[] PUT = Http2Attacker.call("/kvstore.KVStore/Put");
    private static final byte[] OPERATE = Http2Attacker.call("/quorate.v1.ReplicaStream/Operate");
    private static final int MAX_DATA = 16 << 10;
    private static final byte[] GET = Http2Attacker.call("/kvstore.KVStore/Get");

    @Override
    public NodeTransport transport() {
        return NodeTransport.GRPC;
    }

    private static String untilClosed(final int port, final long endNs, final Attacker.Step<Http2Attacker> step) {
        return Attacker.untilClosed(() -> new Http2Attacker(port).begin(), endNs, step);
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
