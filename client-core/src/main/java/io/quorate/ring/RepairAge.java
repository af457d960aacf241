package io.quorate.ring;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How long ago a node was last known to have every write. Nodes compare their keys with the other replicas about once a minute.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * <p><b>Guarantee.</b> If no member was skipped, the node has every write to its keys that was acknowledged more than {@code ageMs} ago, or
 * something newer.
 *
 * @param ageMs the time since its last complete comparison began, in milliseconds; {@link #UNKNOWN} if it has completed none
 * @param skipped the members that could not serve that comparison
 * @param behind why the next complete comparison is overdue, and what to do; null if it is not
 * @since 0.9.0
 */
public record RepairAge(
        long ageMs, List<String> skipped, @Nullable String behind) {

    /** The age of a node that has completed no comparison since its start, or since the members have changed. */
    public static final long UNKNOWN = -1;

    /** Copies the list. */
    public RepairAge {
        skipped = List.copyOf(skipped);
    }

    /** {@return whether the next complete comparison is overdue} */
    public boolean isBehind() {
        return behind != null;
    }
}
