package io.quorate.node.internal.store;

import io.quorate.node.StorageEngine.Visitor;
import io.quorate.node.internal.ring.Range;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An engine on disk, for which a scan of each due key would cost more than its write did. Like a scan, both methods may wait for the disk, and
 * throw an {@link IllegalStateException} if the store is damaged or closed.
 */
public interface CleanupReader {
    /**
     * Visits at least the records of atomic keys in several ranges, by one pass. After a stop, it may visit the records of one range again.
     *
     * @param ranges one or more, in the order of the ring, and without overlaps
     * @return where to go on if the visitor has stopped it, or null at the end
     */
    byte @Nullable [] scan(List<Range> ranges, boolean wantValues, Visitor visitor);

    /** Visits the version at a place, unless its key is absent. Unlike a scan, it may answer from a cache. */
    void lookUpVersion(byte[] place, Visitor visitor);
}
