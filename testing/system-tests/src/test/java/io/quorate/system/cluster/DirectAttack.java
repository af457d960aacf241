package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.system.NodeTransport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Attacks in the direct protocol. */
enum DirectAttack implements Attack {
    SILENT_AND_SLOW_GREETINGS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            final List<DirectAttacker> silent = new ArrayList<>();
            final List<DirectAttacker> slow = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                final DirectAttacker attacker = new DirectAttacker(port);
                (i % 3 == 0 ? slow : silent).add(attacker);
                attacker.send(i % 3 == 1 ? new byte[] {'Q'} : DirectAttacker.preface());
                if (i % 3 == 0) {
                    attacker.send(DirectAttacker.packet(DirectAttacker.HELLO, 1_000, new byte[0]));
                }
            }
            return dripUntilClosed(slow) + ", and " + Attacker.awaitClosed(silent);
        }
    },

    HALF_OPEN_CONNECTIONS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            // Nobody answers the node's pings. Half of them stop in the middle of a packet.
            final List<DirectAttacker> open = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                open.add(new DirectAttacker(port).begin());
                if (i % 2 == 0) {
                    open.get(i).send(DirectAttacker.packet(DirectAttacker.FRAME, PIECE.length, new byte[1]));
                }
            }
            return Attacker.awaitClosed(open);
        }
    },

    GARBAGE {
        @Override
        public String run(final int port, final long endNs) {
            final long seed = System.nanoTime();
            System.out.println("seed " + seed);
            final Random random = new Random(seed);
            return untilClosed(port, endNs, (attacker, number) -> {
                final byte[] bytes = new byte[random.nextInt(200)];
                random.nextBytes(bytes);
                // Bare garbage hardly gets past the header of a packet.
                if (random.nextBoolean()) {
                    attacker.send(random.nextInt(DirectAttacker.PING + 2), bytes);
                } else {
                    attacker.send(bytes);
                }
            });
        }
    },

    PIECES_WITHOUT_END {
        @Override
        public String run(final int port, final long endNs) {
            return untilClosed(port, endNs, (attacker, number) -> {
                if (number % TINY_PIECES == 0) {
                    attacker.announce(LARGE, number);
                }
                attacker.send(DirectAttacker.PIECE, new byte[1]);
            });
        }
    },

    PINGS {
        @Override
        public String run(final int port, final long endNs) {
            return untilClosed(port, endNs, (attacker, number) -> attacker.send(DirectAttacker.PING, new byte[0]));
        }
    },

    EMPTY_FRAMES {
        @Override
        public String run(final int port, final long endNs) {
            final byte[] empty = Attacker.reads(MEDIUM_KEY, 0);
            return untilClosed(port, endNs, (attacker, number) -> {
                attacker.send(DirectAttacker.FRAME, empty);
                attacker.send(DirectAttacker.FIRST_OPTIONAL, new byte[0]);
            });
        }
    },

    OVERSIZED_PACKETS {
        @Override
        public String run(final int port, final long endNs) {
            // First a frame that claims 2 GB, then a packet that claims 16 MB.
            return untilClosed(port, endNs, (attacker, number) -> {
                if (number == 0) {
                    attacker.announce(Integer.MAX_VALUE, 1);
                }
                attacker.send(
                        DirectAttacker.packet(DirectAttacker.PIECE, number < 10 ? PIECE.length : 0xffffff, PIECE));
            });
        }
    },

    UNFINISHED_FRAMES {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            final List<DirectAttacker> open = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                final DirectAttacker attacker = new DirectAttacker(port).begin();
                open.add(attacker);
                attacker.announce(LARGE + 1, 1);
                for (int sent = 0; sent < LARGE; sent += PIECE.length) {
                    attacker.send(DirectAttacker.PIECE, PIECE);
                }
            }
            Attacker.hold(open, endNs);
            return open.size() + " frames of 1 MB without their last byte";
        }
    },

    UNREAD_ANSWERS {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            return neverRead(port, endNs, 4, LARGE_KEY, 500) + " answers of 1 MB that nobody reads";
        }
    },

    UNREAD_FRAMES {
        @Override
        public String run(final int port, final long endNs) throws IOException {
            return neverRead(port, endNs, CONNECTIONS, MEDIUM_KEY, 1_000) + " answers of 30 KB that nobody reads";
        }
    };

    private static final byte[] PIECE = new byte[50_000];
    private static final int TINY_PIECES = 1_000;
    private static final int MOST_DRIPS = 120;
    private static final long DRIP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    @Override
    public NodeTransport transport() {
        return NodeTransport.DIRECT;
    }

    private static String untilClosed(final int port, final long endNs, final Attacker.Step<DirectAttacker> step) {
        return Attacker.untilClosed(() -> new DirectAttacker(port).begin(), endNs, step);
    }

    /** Sends each connection a byte now and then, which must not extend the time for its greeting. */
    private static String dripUntilClosed(final List<DirectAttacker> slow) throws IOException {
        final List<DirectAttacker> open = new ArrayList<>(slow);
        for (int i = 0; i < MOST_DRIPS && !open.isEmpty(); i++) {
            LockSupport.parkNanos(DRIP_NS);
            open.removeIf(attacker -> !takesAByte(attacker));
        }
        Attacker.closeAll(slow);
        assertEquals(0, open.size(), "slow connections that are still open");
        return slow.size() + " slow connections closed";
    }

    private static boolean takesAByte(final DirectAttacker attacker) {
        try {
            attacker.send(new byte[1]);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    /** Returns how many answers it has asked for. */
    private static int neverRead(
            final int port, final long endNs, final int connections, final String key, final int readsEach)
            throws IOException {
        final byte[] reads = Attacker.reads(key, readsEach);
        final List<DirectAttacker> open = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            open.add(new DirectAttacker(port).begin());
            open.get(i).send(DirectAttacker.FRAME, reads);
        }
        Attacker.hold(open, endNs);
        return connections * readsEach;
    }
}
