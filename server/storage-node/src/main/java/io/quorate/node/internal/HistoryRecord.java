package io.quorate.node.internal;

import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.ring.StoreRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the ring's source records about its cluster: that it has been bootstrapped, and by which stores. It outlives all
 * disks.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param history the history; not settled until the cluster has been bootstrapped
 * @param stores the latest store of each member that has been recorded; at first, the initial members
 */
public record HistoryRecord(ClusterHistory history, List<StoreRecord> stores) {

    /** Nothing has been recorded. */
    public static final HistoryRecord EMPTY = new HistoryRecord(ClusterHistory.UNKNOWN, List.of());

    /** Copies the list. */
    public HistoryRecord {
        Objects.requireNonNull(history, "history");
        stores = List.copyOf(stores);
    }

    /**
     * Adds to this record. The first settled history stays for ever, which is why a cluster is bootstrapped only once.
     *
     * @param more what a node or an operator wants to add
     * @return the record with both; this one if the other belongs to another cluster
     */
    public HistoryRecord merge(final HistoryRecord more) {
        if (history.contradicts(more.history)) {
            return this;
        }
        final Map<String, StoreRecord> latest = new TreeMap<>();
        Stream.concat(stores.stream(), more.stores.stream())
                .forEach(store -> latest.merge(
                        store.member(), store, (known, other) -> other.isLaterThan(known) ? other : known));
        final ClusterHistory both =
                history.isSettled() ? history.withFactsOf(more.history) : more.history.withFactsOf(history);
        return new HistoryRecord(both, List.copyOf(latest.values()));
    }
}
