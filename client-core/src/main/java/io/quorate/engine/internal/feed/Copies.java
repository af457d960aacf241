package io.quorate.engine.internal.feed;

import io.quorate.transport.internal.fields.FeedFields;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * A client's copies that have not been dropped, by their keys. So notices and the client's own writes find them, also amid their gets.
 *
 * <p><b>Threads.</b> Thread-safe. A client without copies pays one test per write.
 */
public final class Copies {
    private final ConcurrentHashMap<Long, Copy> firstById = new ConcurrentHashMap<>();
    private volatile boolean isUsed;

    public boolean isUsed() {
        return isUsed;
    }

    /** Call it when a write has ended in any way, before its caller learns of that. */
    public void onOwnWrite(final byte[] key, final int offset, final int length, final boolean isAtomic) {
        dropIf(FeedFields.keyId(key, offset, length, isAtomic), copy -> true);
    }

    /** Drops the copies of one key that a feed has. */
    public void invalidate(final Feed feed, final byte[] key, final boolean isAtomic) {
        dropIf(FeedFields.keyId(key, 0, key.length, isAtomic), copy -> copy.feed == feed);
    }

    public void invalidateAll(final Feed feed) {
        firstById.keySet().forEach(keyId -> dropIf(keyId, copy -> copy.feed == feed));
    }

    private void dropIf(final long keyId, final Predicate<Copy> condition) {
        for (Copy copy = firstById.get(keyId); copy != null; copy = copy.next) {
            if (condition.test(copy)) {
                copy.drop();
            }
        }
    }

    void onNotice(final long keyId, final long versionId) {
        for (Copy copy = firstById.get(keyId); copy != null; copy = copy.next) {
            copy.onNotice(versionId);
        }
    }

    void add(final Copy copy) {
        isUsed = true;
        firstById.compute(copy.keyId, (id, first) -> {
            copy.next = first;
            return copy;
        });
    }

    /** Returns whether it was here. It keeps its own link, for whoever walks the list just now. */
    boolean remove(final Copy copy) {
        final boolean[] isFound = new boolean[1];
        firstById.computeIfPresent(copy.keyId, (id, first) -> {
            isFound[0] = first == copy;
            for (Copy before = first; before != null && !isFound[0]; before = before.next) {
                if (before.next == copy) {
                    before.next = copy.next;
                    isFound[0] = true;
                }
            }
            return first == copy ? copy.next : first;
        });
        return isFound[0];
    }
}
