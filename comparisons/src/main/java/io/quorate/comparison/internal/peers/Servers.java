package io.quorate.comparison.internal.peers;

import io.quorate.testkit.contract.target.TargetServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Looks at the processes of any kind of server. */
final class Servers {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private Servers() {}

    static int portOf(final TargetServer server) {
        return URI.create("tcp://" + server.addresses().get(0)).getPort();
    }

    static void awaitLine(final Path log, final String text) throws IOException {
        final long startNs = System.nanoTime();
        while (!Files.readString(log).contains(text)) {
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new IOException("a server does not get ready: " + Files.readString(log));
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
