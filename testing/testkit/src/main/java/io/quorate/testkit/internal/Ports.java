package io.quorate.testkit.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The port allocator of all tests. No other test gets the same port, and the system gives it to no connection, so a server may start late or restart.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Ports {

    /** Below the ephemeral ports of Linux, macOS and Windows. */
    private static final PortBlocks BLOCKS = new PortBlocks(10_000, 40, 250);

    private Ports() {}

    public static int take() {
        return takeRange(1);
    }

    public static List<Integer> take(final int count) {
        return Stream.generate(Ports::take).limit(count).toList();
    }

    /** The first of so many consecutive ports. */
    public static int takeRange(final int count) {
        try {
            return BLOCKS.takeRange(count);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A loopback address with a new port. */
    public static String address() {
        return "127.0.0.1:" + take();
    }
}
