package io.quorate.cli.internal.top;

import io.quorate.serving.internal.traffic.TrafficSample;
import io.quorate.serving.internal.traffic.TrafficSample.Call;
import io.quorate.serving.internal.traffic.TrafficSample.Client;
import io.quorate.serving.internal.traffic.TrafficSample.Use;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds up the samples of all nodes, and counts a call once, however many replicas have seen it. */
final class Tally {
    /** A prefix says nothing of its own if a longer one has this share of its calls. */
    private static final double REDUNDANT_SHARE = 0.95;

    private static final double NS_PER_SECOND = 1e9;

    /** Clients that are not ours may use the same request ids. */
    private record CallId(long id, int keyHash) {}

    private record Seen(Call call, @Nullable ClientTally client) {}

    private final UsageTable keys = new UsageTable();
    private final UsageTable prefixes = new UsageTable();
    private final Map<ClientTally.Id, ClientTally> clients = new HashMap<>();
    private final Map<String, String> problems = new TreeMap<>();
    private final Set<String> answered = new TreeSet<>();
    private long elapsedNs;
    private double calls;
    private double bytes;

    /** Adds what the nodes have sampled at the same time. */
    void add(final Round round) {
        problems.putAll(round.problems());
        answered.addAll(round.samples().keySet());
        final Collection<TrafficSample> samples = round.samples().values();
        elapsedNs += samples.stream().mapToLong(TrafficSample::elapsedNs).max().orElse(0);
        // Below the lowest threshold, every node has kept all calls that it saw.
        final double threshold =
                samples.stream().mapToDouble(TrafficSample::threshold).min().orElse(1);
        final Map<CallId, Seen> distinct = new HashMap<>();
        for (final TrafficSample sample : samples) {
            final List<ClientTally> listed =
                    sample.clients().stream().map(this::add).toList();
            for (final Call call : sample.calls()) {
                if (call.priority() < threshold) {
                    final ClientTally client =
                            call.client() == TrafficSample.UNLISTED ? null : listed.get(call.client());
                    distinct.merge(
                            new CallId(call.id(), Arrays.hashCode(call.key())),
                            new Seen(call, client),
                            (one, other) -> isFuller(one.call(), other.call()) ? one : other);
                }
            }
        }
        distinct.values().forEach(seen -> add(seen.call(), 1 / seen.call().chanceBelow(threshold), seen.client()));
    }

    /** A replica may lack the value, or may alone have met a rival. */
    private static boolean isFuller(final Call one, final Call other) {
        final int order =
                one.weight() == other.weight() ? one.use().compareTo(other.use()) : one.weight() - other.weight();
        return order > 0 || (order == 0 && one.bytes() >= other.bytes());
    }

    private ClientTally add(final Client connection) {
        final ClientTally client = clients.computeIfAbsent(
                ClientTally.Id.of(connection.identity()), id -> new ClientTally(connection.identity()));
        client.counts = client.counts.plus(connection.counts());
        return client;
    }

    private void add(final Call call, final double count, final @Nullable ClientTally client) {
        final Subject key = Subject.of(call);
        keys.of(key).add(call, count, client);
        if (call.use() == Use.COLLISION) {
            return;
        }
        key.prefixes().forEach(prefix -> prefixes.of(prefix).add(call, count, client));
        calls += count;
        bytes += count * call.bytes();
        if (client != null) {
            client.calls += count;
            client.writes += call.use().writes() ? count : 0;
            client.bytes += count * call.bytes();
        }
    }

    double seconds() {
        return elapsedNs / NS_PER_SECOND;
    }

    double perSecond(final double sum) {
        return elapsedNs == 0 ? 0 : sum / seconds();
    }

    double calls() {
        return calls;
    }

    double bytes() {
        return bytes;
    }

    /** The members that have answered at least once. */
    Set<String> answered() {
        return answered;
    }

    /** The members that have failed at least once, and why. */
    Map<String, String> problems() {
        return problems;
    }

    Ranking keys(final int limit) {
        return Ranking.of(keys.stream().filter(Ranking::isCertain).toList(), limit);
    }

    Ranking prefixes(final int limit) {
        final List<Usage> certain =
                prefixes.stream().filter(Ranking::isCertain).collect(Collectors.toCollection(ArrayList::new));
        final Set<Usage> redundant = new HashSet<>();
        for (final Usage longer : certain) {
            for (final Subject prefix : longer.subject.prefixes()) {
                final Usage shorter = prefixes.find(prefix);
                if (shorter != null
                        && shorter != longer
                        && longer.calls >= REDUNDANT_SHARE * shorter.calls
                        && longer.bytes >= REDUNDANT_SHARE * shorter.bytes) {
                    redundant.add(shorter);
                }
            }
        }
        certain.removeAll(redundant);
        return Ranking.of(certain, limit);
    }

    /** The atomic keys that several clients change. */
    List<Usage> contested(final int limit) {
        return keys.stream()
                .filter(usage -> usage.rivalCount() > 1)
                .sorted(UsageTable.BY_RIVALS)
                .limit(limit)
                .toList();
    }

    /** The busiest first. */
    List<ClientTally> clients() {
        return clients.values().stream()
                .sorted(Comparator.<ClientTally>comparingDouble(client -> -client.calls)
                        .thenComparingLong(client -> -client.counts.requests())
                        .thenComparing(ClientTally::address))
                .toList();
    }
}
