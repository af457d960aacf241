package io.quorate.serving.internal.traffic;

import io.quorate.serving.internal.traffic.TrafficSample.Call;
import io.quorate.serving.internal.traffic.TrafficSample.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Samples the calls on all event loops of a node. A sample lasts for one question, so an operator who goes away leaves nothing behind.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Bounds.</b> {@value #MAX_SAMPLES} samples at a time, each of {@value #MAX_CALLS} calls and 1 MiB of keys.
 */
public final class TrafficSampler {
    public static final int MAX_SAMPLES = 4;
    public static final int MAX_CALLS = 1 << 13;

    private static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(5);

    private final List<LoopTraffic> loops;
    private final Semaphore places = new Semaphore(MAX_SAMPLES);

    public TrafficSampler(final List<LoopTraffic> loops) {
        this.loops = List.copyOf(loops);
    }

    /** Samples all keys, or only one. Returns null if too many samples are being taken. The future completes on the executor. */
    public @Nullable CompletableFuture<TrafficSample> sample(
            final long forNs, final byte @Nullable [] onlyKey, final Executor executor) {
        if (!places.tryAcquire()) {
            return null;
        }
        final List<CompletableFuture<LoopSample.Part>> parts = loops.stream()
                .map(loop -> loop.sample(Math.min(forNs, LONGEST_NS), MAX_CALLS / loops.size(), onlyKey))
                .toList();
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApplyAsync(
                        ended -> merge(
                                parts.stream().map(CompletableFuture::join).toList()),
                        executor)
                .whenComplete((sample, fault) -> places.release());
    }

    private static TrafficSample merge(final List<LoopSample.Part> parts) {
        final double threshold =
                parts.stream().mapToDouble(LoopSample.Part::threshold).min().orElseThrow();
        final List<Client> clients = new ArrayList<>();
        final List<Call> calls = new ArrayList<>();
        for (final LoopSample.Part part : parts) {
            final int[] indexes = addTo(clients, part);
            for (final Call call : part.calls()) {
                if (call.priority() < threshold) {
                    final int client =
                            call.client() == TrafficSample.UNLISTED ? TrafficSample.UNLISTED : indexes[call.client()];
                    calls.add(new Call(
                            call.id(), call.weight(), call.use(), call.key(), call.isKeyCut(), call.bytes(), client));
                }
            }
        }
        return new TrafficSample(
                parts.stream().mapToLong(LoopSample.Part::elapsedNs).max().orElseThrow(), threshold, clients, calls);
    }

    /** Returns the index that each connection of the part has got. */
    private static int[] addTo(final List<Client> clients, final LoopSample.Part part) {
        final int[] indexes = new int[part.clients().size()];
        for (int i = 0; i < indexes.length; i++) {
            final Client client = part.clients().get(i);
            indexes[i] = client == null ? TrafficSample.UNLISTED : clients.size();
            if (client != null) {
                clients.add(client);
            }
        }
        return indexes;
    }
}
