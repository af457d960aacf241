package io.quorate.serving.internal.traffic;

import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one event loop, and the samples that it takes of their calls.
 *
 * <p><b>Threads.</b> That of the loop. <b>Allocation.</b> None for a request while nobody samples.
 */
public final class LoopTraffic {
    /** gRPC may report the end of a connection on another thread. */
    private final Set<ClientConnection> open = ConcurrentHashMap.newKeySet();

    private final List<LoopSample> samples = new ArrayList<>();
    private final ScheduledExecutorService executor;
    private double nextThreshold = 1;

    public LoopTraffic(final ScheduledExecutorService executor) {
        this.executor = executor;
    }

    /** The caller closes it with the connection. */
    public ClientConnection connect(final @Nullable SocketAddress address) {
        final ClientConnection connection = new ClientConnection(this, address);
        open.add(connection);
        samples.forEach(sample -> sample.list(connection));
        return connection;
    }

    void remove(final ClientConnection connection) {
        open.remove(connection);
    }

    boolean isSampled() {
        return !samples.isEmpty();
    }

    void offer(final SeenRequest request, final ClientConnection from) {
        for (int i = 0; i < samples.size(); i++) {
            samples.get(i).offer(request, from);
        }
    }

    /** On any thread: samples for a while. */
    CompletableFuture<LoopSample.Part> sample(final long forNs, final int maxCalls, final byte @Nullable [] onlyKey) {
        final Executor later = task -> {
            final var unused = executor.schedule(task, forNs, TimeUnit.NANOSECONDS);
        };
        return CompletableFuture.supplyAsync(() -> begin(maxCalls, onlyKey), executor)
                .thenApplyAsync(this::end, later);
    }

    private LoopSample begin(final int maxCalls, final byte @Nullable [] onlyKey) {
        final LoopSample sample = new LoopSample(maxCalls, onlyKey == null ? nextThreshold : 1, onlyKey, open);
        samples.add(sample);
        return sample;
    }

    private LoopSample.Part end(final LoopSample sample) {
        samples.remove(sample);
        if (sample.isOfAllKeys()) {
            nextThreshold = sample.fittingThreshold();
        }
        return sample.end();
    }
}
