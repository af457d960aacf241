package io.quorate.serving.internal.traffic;

import io.quorate.serving.internal.traffic.TrafficSample.Call;
import io.quorate.serving.internal.traffic.TrafficSample.Client;
import io.quorate.serving.internal.traffic.TrafficSample.Counts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of a sample that one event loop takes. When it is full, it lowers its threshold, and drops the calls above that.
 *
 * <p><b>Threads.</b> That of the loop.
 */
final class LoopSample {
    /** Beside those that were open at the start, which the node's limit of connections bounds. */
    private static final int MAX_NEW_CONNECTIONS = 1_000;

    /** The key bytes that a call may have on average. Longer keys make the sample smaller. */
    private static final int KEY_BYTES_PER_CALL = 128;

    private static final double THRESHOLD_STEP = 0.7;

    /** A connection's index among the clients, and its counts at the start. */
    private record Listed(int index, Counts before) {}

    private final int maxCalls;
    private final byte @Nullable [] onlyKey;
    private final int maxConnections;
    private final long startNs = System.nanoTime();
    private final Map<ClientConnection, Listed> connections = new LinkedHashMap<>();
    private final List<Call> calls = new ArrayList<>();
    private long keyBytes;
    private double threshold;

    LoopSample(
            final int maxCalls,
            final double threshold,
            final byte @Nullable [] onlyKey,
            final Collection<ClientConnection> open) {
        this.maxCalls = maxCalls;
        this.threshold = threshold;
        this.onlyKey = onlyKey;
        this.maxConnections = open.size() + MAX_NEW_CONNECTIONS;
        open.forEach(this::list);
    }

    void list(final ClientConnection connection) {
        if (connections.size() < maxConnections) {
            connections.put(connection, new Listed(connections.size(), connection.counts()));
        }
    }

    void offer(final SeenRequest request, final ClientConnection from) {
        if (request.priority() >= threshold || (onlyKey != null && !request.hasKey(onlyKey))) {
            return;
        }
        final Listed listed = connections.get(from);
        final Call call = request.asCall(listed == null ? TrafficSample.UNLISTED : listed.index());
        calls.add(call);
        keyBytes += call.key().length;
        while (calls.size() > maxCalls || keyBytes > (long) maxCalls * KEY_BYTES_PER_CALL) {
            threshold *= THRESHOLD_STEP;
            calls.removeIf(this::dropsAboveThreshold);
        }
    }

    private boolean dropsAboveThreshold(final Call call) {
        final boolean drops = call.priority() >= threshold;
        keyBytes -= drops ? call.key().length : 0;
        return drops;
    }

    boolean isOfAllKeys() {
        return onlyKey == null;
    }

    /** The threshold at which the same load would just fit. A sample that begins with it need not keep and then drop most of its calls. */
    double fittingThreshold() {
        return calls.isEmpty() ? 1 : Math.min(1, threshold * THRESHOLD_STEP * maxCalls / calls.size());
    }

    /** Ends it. The result may go to another thread. */
    Part end() {
        final List<@Nullable Client> clients = new ArrayList<>();
        connections.forEach((connection, listed) -> clients.add(
                connection.isClient()
                        ? new Client(connection.identity(), connection.counts().since(listed.before()))
                        : null));
        return new Part(System.nanoTime() - startNs, threshold, clients, calls);
    }

    /** As a {@link TrafficSample}, but with null for a connection that is no client's. */
    record Part(long elapsedNs, double threshold, List<@Nullable Client> clients, List<Call> calls) {}
}
