package io.quorate.testkit.simulation;

import io.quorate.testkit.internal.SeededRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the loop on which an event of one connection runs, as the direct transport does. The connection's state
 * belongs to its home loop. Another loop gets its own replies only once it has a socket of its own.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class ConnectionLoops {
    /** So many sends of a loop, on average, go through the home loop after each dial. */
    private static final int SENDS_UNTIL_OWN_SOCKET = 8;

    private final List<SimulatedLoop> loops;
    private final @Nullable SimulatedLoop home;
    private final SeededRandom random;
    private final Set<SimulatedLoop> withOwnSocket = new LinkedHashSet<>();

    /** Without loops, every event runs at once. */
    ConnectionLoops(final List<SimulatedLoop> loops, final int connectionNumber, final SeededRandom random) {
        this.loops = loops;
        this.home = loops.isEmpty() ? null : loops.get(connectionNumber % loops.size());
        this.random = random;
    }

    @Nullable
    SimulatedLoop home() {
        return home;
    }

    /** The loop that will end the send which is being made. */
    @Nullable
    SimulatedLoop ofSend() {
        for (final SimulatedLoop loop : loops) {
            if (loop.ownership().isMine()) {
                if (random.below(SENDS_UNTIL_OWN_SOCKET) == 0) {
                    withOwnSocket.add(loop);
                }
                return withOwnSocket.contains(loop) ? loop : home;
            }
        }
        return home;
    }

    void onDisconnected() {
        withOwnSocket.clear();
    }

    Runnable atHome(final Runnable event) {
        final SimulatedLoop loop = home;
        return loop == null ? event : () -> loop.receive(event);
    }
}
