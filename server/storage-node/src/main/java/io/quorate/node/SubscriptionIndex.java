package io.quorate.node;

import io.quorate.transport.internal.fields.FeedFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;

/**
 * Finds the subscriptions of a key. Each is listed under the ids of its keys, or under that of its prefix. So a write costs one look per length
 * of a prefix, however many subscriptions there are.
 *
 * <p><b>Threads.</b> Under the lock of its {@link ChangeFeeds}, but for {@link #mayHave}.
 */
final class SubscriptionIndex {
    private static final int FILTER_SLOTS = 1 << 15;

    /** A tree, since clients choose the ids. */
    private final Map<Long, List<FeedSubscription>> byId = new TreeMap<>();

    /** Counts the ids by their low bits, so that a write of another key seldom takes the lock. */
    private final AtomicIntegerArray filter = new AtomicIntegerArray(FILTER_SLOTS);

    private final Map<Integer, Integer> countsByLength = new TreeMap<>();
    private volatile int[] prefixLengths = {};
    private int size;

    int size() {
        return size;
    }

    void addPrefix(final FeedSubscription subscription) {
        setKeys(subscription, new long[] {idOfPrefix(subscription.prefix, subscription.prefix.length)});
        countLength(subscription, 1);
    }

    /** The ids are ascending. */
    void setKeys(final FeedSubscription subscription, final long[] ids) {
        for (final long id : without(ids, subscription.indexedIds)) {
            byId.computeIfAbsent(id, first -> new ArrayList<>(1)).add(subscription);
            filter.incrementAndGet(slotOf(id));
        }
        for (final long id : without(subscription.indexedIds, ids)) {
            byId.computeIfPresent(
                    id, (same, listed) -> listed.remove(subscription) && listed.isEmpty() ? null : listed);
            filter.decrementAndGet(slotOf(id));
        }
        size += ids.length - subscription.indexedIds.length;
        subscription.indexedIds = ids;
    }

    private static long[] without(final long[] ids, final long[] others) {
        return Arrays.stream(ids)
                .filter(id -> Arrays.binarySearch(others, id) < 0)
                .toArray();
    }

    void remove(final FeedSubscription subscription) {
        setKeys(subscription, new long[0]);
        if (subscription.hasWholePrefix) {
            countLength(subscription, -1);
        }
    }

    private void countLength(final FeedSubscription subscription, final int change) {
        countsByLength.merge(
                subscription.prefix.length, change, (count, more) -> count + more == 0 ? null : count + more);
        prefixLengths =
                countsByLength.keySet().stream().mapToInt(Integer::intValue).toArray();
    }

    boolean mayHave(final byte[] key, final int length, final long keyId) {
        for (final int prefixLength : prefixLengths) {
            if (prefixLength <= length && filter.get(slotOf(idOfPrefix(key, prefixLength))) > 0) {
                return true;
            }
        }
        return filter.get(slotOf(keyId)) > 0;
    }

    /** It may pass one twice. */
    void forEach(final byte[] key, final int length, final long keyId, final Consumer<FeedSubscription> action) {
        visit(keyId, key, length, action);
        for (final int prefixLength : prefixLengths) {
            if (prefixLength <= length) {
                visit(idOfPrefix(key, prefixLength), key, length, action);
            }
        }
    }

    private void visit(final long id, final byte[] key, final int length, final Consumer<FeedSubscription> action) {
        for (final FeedSubscription subscription : byId.getOrDefault(id, List.of())) {
            // Permissions go by the prefix, so the id of a key outside it must find nothing.
            if (subscription.covers(key, length)) {
                action.accept(subscription);
            }
        }
    }

    /** Unlike that of the key with the same bytes. */
    private static long idOfPrefix(final byte[] key, final int length) {
        return FeedFields.keyId(key, 0, length, false) + 1;
    }

    private static int slotOf(final long id) {
        return (int) id & (FILTER_SLOTS - 1);
    }
}
