package io.quorate.testkit.simulation;

import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.packet.PieceWindow;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a node's network link, which carries a limited number of bytes per second. Its connections take turns.
 *
 * <p>As on the direct transport, a large message travels in pieces, of which only {@link PieceWindow#BYTES} may await their credit. Small
 * messages pass the rest. Threads: the simulation thread.
 */
final class Bandwidth {
    private static final int PIECE_BYTES = 16 << 10;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** A message that is dropped if it is large, and has not begun to leave at {@code expiresNs}. */
    record Message(long bytes, long expiresNs, Runnable delivery) {}

    private record Packet(
            long bytes, boolean isPiece, @Nullable Runnable delivery) {}

    private final SimulatedWorld world;
    private final Queue<Flow> turns = new ArrayDeque<>();
    private double bytesPerSecond;
    private long stalledUntilNs;
    private long carriedBytes;

    Bandwidth(final SimulatedWorld world, final double bytesPerSecond) {
        this.world = world;
        this.bytesPerSecond = bytesPerSecond;
    }

    void setRate(final double newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    long carriedBytes() {
        return carriedBytes;
    }

    void stallUntil(final long untilNs) {
        stalledUntilNs = untilNs;
    }

    private void carryNext() {
        final Flow flow = turns.element();
        final Packet packet = flow.socket.element();
        final long takesNs = (long) ((double) packet.bytes() * SECOND_NS / bytesPerSecond);
        world.at(Math.max(world.nowNs(), stalledUntilNs) + takesNs, () -> {
            turns.remove();
            carriedBytes += packet.bytes();
            flow.onCarried();
            if (!flow.socket.isEmpty()) {
                turns.add(flow);
            }
            if (!turns.isEmpty()) {
                carryNext();
            }
        });
    }

    /** What one connection sends in this direction. */
    final class Flow {
        private final SimulatedNetwork.Route route;
        private final Queue<Packet> socket = new ArrayDeque<>();
        private final Queue<Message> large = new ArrayDeque<>();
        private long sentOfFirst;
        private long pieceNs = Long.MIN_VALUE;
        private long carriedNs = Long.MIN_VALUE;
        private final PieceWindow window = new PieceWindow();
        private long credit = PieceWindow.BYTES;

        Flow(final SimulatedNetwork.Route route) {
            this.route = route;
        }

        void send(final Message message) {
            if (message.bytes() > FrameFormat.MAX_ENTRY_BYTES) {
                large.add(message);
                writePieces();
            } else {
                write(new Packet(message.bytes(), false, message.delivery()));
            }
        }

        boolean hasCarriedSince(final long instantNs, final boolean onlyPieces) {
            return (onlyPieces ? pieceNs + route.roundTripNs() : carriedNs + route.roundTripNs() / 2) >= instantNs;
        }

        /** The connection has broken. Only the packet that the link is carrying still arrives. */
        void discard() {
            large.clear();
            final Packet first = socket.poll();
            socket.clear();
            if (first != null) {
                socket.add(first);
            }
        }

        private void write(final Packet packet) {
            socket.add(packet);
            if (socket.size() == 1) {
                turns.add(this);
                if (turns.size() == 1) {
                    carryNext();
                }
            }
        }

        private void writePieces() {
            while ((route.isDirect() ? window.isOpen() : credit > 0) && !large.isEmpty()) {
                final Message first = large.element();
                if (sentOfFirst == 0 && world.nowNs() > first.expiresNs()) {
                    large.remove();
                    continue;
                }
                final int wanted = (int) Math.min(PIECE_BYTES, first.bytes() - sentOfFirst);
                final long bytes = route.isDirect() ? window.take(wanted, world.nowNs()) : wanted;
                credit -= bytes;
                sentOfFirst = (sentOfFirst + bytes) % first.bytes();
                write(new Packet(bytes, true, sentOfFirst == 0 ? large.remove().delivery() : null));
            }
        }

        private void onCarried() {
            final Packet packet = socket.remove();
            carriedNs = world.nowNs();
            if (packet.isPiece()) {
                pieceNs = carriedNs;
                world.after(route.roundTripNs(), () -> {
                    credit += packet.bytes();
                    if (route.isDirect()) {
                        window.onCredit((int) packet.bytes(), world.nowNs());
                    }
                    writePieces();
                });
            }
            if (packet.delivery() != null) {
                packet.delivery().run();
            }
        }
    }
}
