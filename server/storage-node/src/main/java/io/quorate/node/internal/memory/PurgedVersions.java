package io.quorate.node.internal.memory;

import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The versions that were purged, by key. Without them, a write-back in flight could bring one back. Only operators purge,
 * and rarely, so these are ordinary objects.
 *
 * <p><b>Threads.</b> Thread-safe; the lock of a key's segment orders the calls for that key.
 */
public final class PurgedVersions {
    /** What one counts towards the store's limit. */
    public static final int BYTES_EACH = 32;

    private final ConcurrentNavigableMap<HashedKey, List<Version>> byKey = new ConcurrentSkipListMap<>();

    public boolean contains(final HashedKey key, final ReplicaRequest request) {
        final List<Version> versions = byKey.get(key);
        return versions != null && versions.contains(new Version(request.timestamp(), request.writerId()));
    }

    public void add(final HashedKey key, final ReplicaRequest request) {
        byKey.computeIfAbsent(HashedKey.ofPlace(key.place()), added -> new ArrayList<>(1))
                .add(new Version(request.timestamp(), request.writerId()));
    }

    /** Returns the bytes that this frees. */
    public long forget(final HashedKey key) {
        final List<Version> versions = byKey.remove(key);
        return versions == null ? 0 : (long) versions.size() * BYTES_EACH;
    }
}
