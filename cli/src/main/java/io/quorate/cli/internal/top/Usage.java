package io.quorate.cli.internal.top;

import io.quorate.serving.internal.traffic.TrafficSample.Call;
import io.quorate.serving.internal.traffic.TrafficSample.Use;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The estimated calls of a key or prefix. */
final class Usage {
    /** An estimate is shown if it is at least so many times its standard error. Anything less may be one lucky draw. */
    private static final int STANDARD_ERRORS = 3;

    final Subject subject;
    double calls;
    double writes;
    double bytes;
    double collisions;

    private double callsVariance;
    private double bytesVariance;

    // Most keys are sampled only once, and so need no map.
    private @Nullable ClientTally firstClient;
    private double firstClientCalls;
    private @Nullable Map<ClientTally, Double> otherClients;
    private @Nullable Set<ClientTally> rivals;

    Usage(final Subject subject) {
        this.subject = subject;
    }

    /** Adds a sampled call, which stands for {@code count} calls. */
    void add(final Call call, final double count, final @Nullable ClientTally client) {
        if (subject.isAtomic() && call.use().competes() && client != null) {
            rivals = Objects.requireNonNullElseGet(rivals, HashSet::new);
            rivals.add(client);
        }
        if (call.use() == Use.COLLISION) {
            collisions += count;
            return;
        }
        calls += count;
        writes += call.use().writes() ? count : 0;
        bytes += count * call.bytes();
        callsVariance += count * (count - 1);
        bytesVariance += count * (count - 1) * call.bytes() * call.bytes();
        if (client == null) {
            return;
        }
        if (firstClient == null || firstClient == client) {
            firstClient = client;
            firstClientCalls += count;
        } else {
            otherClients = Objects.requireNonNullElseGet(otherClients, HashMap::new);
            otherClients.merge(client, count, Double::sum);
        }
    }

    boolean hasCertainCalls() {
        return calls > 0 && calls >= STANDARD_ERRORS * Math.sqrt(callsVariance);
    }

    boolean hasCertainBytes() {
        return bytes > 0 && bytes >= STANDARD_ERRORS * Math.sqrt(bytesVariance);
    }

    /** The number of clients that have tried to change it. */
    int rivalCount() {
        return rivals == null ? 0 : rivals.size();
    }

    /** The client with the most calls, and its share of all; null if none is known. */
    Map.@Nullable Entry<ClientTally, Double> busiestClient() {
        if (firstClient == null) {
            return null;
        }
        final Map<ClientTally, Double> all = new HashMap<>(Objects.requireNonNullElse(otherClients, Map.of()));
        all.put(firstClient, firstClientCalls);
        final Map.Entry<ClientTally, Double> busiest = Collections.max(all.entrySet(), Map.Entry.comparingByValue());
        return Map.entry(busiest.getKey(), busiest.getValue() / calls);
    }
}
