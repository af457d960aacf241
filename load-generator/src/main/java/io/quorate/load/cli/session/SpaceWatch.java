package io.quorate.load.cli.session;

import io.quorate.target.ServerSpace;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Stops a load before it fills a server that holds other keys. It reads each server's real use, and more often as its space runs out.
 *
 * <p><b>Threads.</b> It has one of its own. A preload also looks for itself, since it could outrun that.
 */
public final class SpaceWatch implements AutoCloseable {
    private static final long MAX_MARGIN_BYTES = 32 << 20;
    private static final int MARGIN_SHARE = 16;

    /** A server's buffers come and go by so much. */
    private static final long NOISE_BYTES = 128 << 10;

    /** Between two looks, a load may write this part of what was free. */
    private static final int STEP_SHARE = 4;

    private static final long FASTEST_BYTES_PER_MS = 500_000;
    private static final long SHORTEST_PAUSE_MS = 5;
    private static final long FLAT_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 500;
    private static final double MEGABYTE = 1e6;

    private final Supplier<List<ServerSpace>> reader;
    private final long bytesPerWrite;
    private final long burstBytes;
    private final Map<String, Long> firstFree = new HashMap<>();
    private final Map<String, Long> lastFree = new HashMap<>();
    private final Set<String> unwatched = new HashSet<>();
    private final AtomicLong allowedBytes = new AtomicLong(Long.MAX_VALUE);
    private final CompletableFuture<String> full = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean isGrowing;
    private boolean hasWarned;

    private SpaceWatch(final Supplier<List<ServerSpace>> reader, final long bytesPerWrite, final long burstBytes) {
        this.burstBytes = burstBytes;
        this.reader = reader;
        this.bytesPerWrite = bytesPerWrite;
    }

    /** {@return one that never stops a load} */
    public static SpaceWatch none() {
        return new SpaceWatch(List::of, 0, 0);
    }

    static SpaceWatch start(
            final Supplier<List<ServerSpace>> reader,
            final List<ServerSpace> servers,
            final long bytesPerWrite,
            final long burstBytes) {
        final SpaceWatch watch = new SpaceWatch(reader, bytesPerWrite, burstBytes);
        for (final ServerSpace server : servers) {
            if (server.keyCount() == 0) {
                watch.unwatched.add(server.server());
            } else {
                watch.firstFree.put(server.server(), server.freeBytes());
            }
        }
        if (!watch.firstFree.isEmpty()) {
            watch.lastFree.putAll(watch.firstFree);
            watch.look();
            final Thread thread = new Thread(watch::keepLooking, "quorate-space");
            thread.setDaemon(true);
            thread.start();
        }
        return watch;
    }

    /** {@return why the load must stop, with the fix; null while it may go on} */
    public @Nullable String problem() {
        return full.isDone() ? full.join() : null;
    }

    /** Runs an action when the load must stop; at once if it must already. */
    @SuppressWarnings("FutureReturnValueIgnored") // it only stops a load
    public void onFull(final Runnable action) {
        full.thenRun(action);
    }

    /** {@return whether a preload may write one more key} It may block for a look. */
    public boolean admitsWrite() {
        if (allowedBytes.addAndGet(-bytesPerWrite) < 0) {
            look();
        }
        return !full.isDone();
    }

    private void keepLooking() {
        try {
            while (!full.isDone() && !closed.await(pauseMs(), TimeUnit.MILLISECONDS)) {
                look();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static String adviceOn(final ServerSpace server) {
        return server.keyCount() == ServerSpace.UNKNOWN_KEYS
                ? "free space by 'quorate clean' and then a compaction, or add --allow-overflow if the server may become read-only"
                : "remove the keys of loads with 'quorate clean', or add --allow-overflow if other keys may be lost";
    }

    private List<ServerSpace> read() {
        try {
            return reader.get();
        } catch (final RuntimeException e) {
            if (!hasWarned) {
                hasWarned = true;
                LoggerFactory.getLogger(SpaceWatch.class)
                        .warn("the servers' space cannot be read, so the load may fill them: {}", e.toString());
            }
            return List.of();
        }
    }

    /** Each look disturbs the measurement a little, so there are fewer while nothing grows. */
    private synchronized long pauseMs() {
        return Math.max(
                isGrowing ? SHORTEST_PAUSE_MS : FLAT_PAUSE_MS,
                Math.min(LONGEST_PAUSE_MS, allowedBytes.get() / FASTEST_BYTES_PER_MS));
    }

    private synchronized void look() {
        isGrowing = false;
        for (final ServerSpace server : read()) {
            if (unwatched.contains(server.server())) {
                continue;
            }
            // A new primary has the keys of the old one.
            final long first = firstFree.computeIfAbsent(server.server(), name -> server.freeBytes());
            final long free = server.freeBytes();
            // The next step may be as large as the last one.
            final long step = Math.max(0, Objects.requireNonNullElse(lastFree.put(server.server(), free), free) - free);
            isGrowing |= step > Math.min(NOISE_BYTES, free / MARGIN_SHARE);
            final boolean hasGrown = first - free > NOISE_BYTES || server.keyCount() == ServerSpace.UNKNOWN_KEYS;
            if (hasGrown && free <= Math.min(first / MARGIN_SHARE, MAX_MARGIN_BYTES) + Math.max(step, burstBytes)) {
                full.complete(String.format(
                        Locale.ROOT,
                        "the load was stopped, because %s had only %,.1f of %,.1f MB left%s: make it smaller, %s",
                        server.server(),
                        free / MEGABYTE,
                        first / MEGABYTE,
                        burstBytes > Math.max(step, first / MARGIN_SHARE)
                                ? String.format(
                                        Locale.ROOT,
                                        ", and the operations in flight may need %,.1f MB",
                                        burstBytes / MEGABYTE)
                                : "",
                        adviceOn(server)));
            }
        }
        allowedBytes.set(Math.max(NOISE_BYTES, Collections.min(lastFree.values())) / STEP_SHARE);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
