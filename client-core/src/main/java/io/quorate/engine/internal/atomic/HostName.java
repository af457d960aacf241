package io.quorate.engine.internal.atomic;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The name of this machine. The JDK tells it only after a DNS query, which can take many seconds. */
public final class HostName {
    private static final long LOOKUP_TIMEOUT_MS = 200;
    private static final String UNKNOWN = "an unknown host";

    public static final String LOCAL = find();

    private HostName() {}

    private static String find() {
        // Unlike a channel, this stream also works on an interrupted thread.
        try (InputStream linux = new FileInputStream("/proc/sys/kernel/hostname")) {
            return new String(linux.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (final IOException | SecurityException e) {
            return lookUp();
        }
    }

    private static String lookUp() {
        final FutureTask<InetAddress> lookup = new FutureTask<>(InetAddress::getLocalHost);
        final Thread thread = new Thread(lookup, "quorate-host-name");
        thread.setDaemon(true);
        thread.start();
        try {
            return lookup.get(LOOKUP_TIMEOUT_MS, TimeUnit.MILLISECONDS).getHostName();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return UNKNOWN;
        } catch (final ExecutionException | TimeoutException e) {
            return UNKNOWN;
        }
    }
}
