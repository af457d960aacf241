package io.quorate.engine.internal.feed;

import io.quorate.transport.internal.fields.FeedFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The single keys that a client follows, for its watches and the waiters of its leases. All share one subscription.
 *
 * <p><b>Threads.</b> Under the lock of {@link Feeds}.
 */
final class FollowedKeys {

    /** {@code revision} is the first that lists it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Followed(byte[] key, int revision, List<KeyFollower> followers) {}

    private final Map<Long, Followed> byId = new TreeMap<>();
    private int revision = 1;

    boolean isEmpty() {
        return byId.isEmpty();
    }

    int revision() {
        return revision;
    }

    boolean tryAdd(final long keyId, final byte[] key, final KeyFollower follower) {
        final Followed known = byId.get(keyId);
        if (known == null ? byId.size() >= FeedFields.MAX_KEYS : !Arrays.equals(known.key(), key)) {
            return false;
        }
        byId.computeIfAbsent(keyId, first -> new Followed(key, ++revision, new ArrayList<>(1)))
                .followers()
                .add(follower);
        return true;
    }

    /** Returns whether nobody follows the key any more. */
    boolean remove(final long keyId, final KeyFollower follower) {
        final Followed known = byId.get(keyId);
        if (known == null
                || !known.followers().remove(follower)
                || !known.followers().isEmpty()) {
            return false;
        }
        byId.remove(keyId);
        return true;
    }

    /** Whether a node with this revision tells of the key. */
    boolean isListed(final long keyId, final byte[] key, final int nodesRevision) {
        final Followed known = byId.get(keyId);
        return known != null && known.revision() <= nodesRevision && Arrays.equals(known.key(), key);
    }

    /** Returns its followers. Nodes get a list without a removed key only once that key costs something. */
    List<KeyFollower> onNotice(final long keyId) {
        final Followed known = byId.get(keyId);
        revision += known == null ? 1 : 0;
        return known == null ? List.of() : known.followers();
    }

    /** Those of the keys that were added after one revision, up to another. */
    List<KeyFollower> followersBetween(final int after, final int upTo) {
        return byId.values().stream()
                .filter(known -> known.revision() > after && known.revision() <= upTo)
                .flatMap(known -> known.followers().stream())
                .toList();
    }

    long[] ids() {
        return byId.keySet().stream().mapToLong(Long::longValue).toArray();
    }

    /** Whoever may read all of the keys may read this prefix too, since a permission has one prefix. */
    byte[] commonPrefix() {
        return byId.values().stream()
                .map(Followed::key)
                .reduce(FollowedKeys::commonPrefix)
                .orElseThrow();
    }

    static byte[] commonPrefix(final byte[] one, final byte[] other) {
        final int length = Arrays.mismatch(one, other);
        return length < 0 || length == one.length ? one : Arrays.copyOf(one, length);
    }
}
