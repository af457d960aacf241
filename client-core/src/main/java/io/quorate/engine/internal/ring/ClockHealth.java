package io.quorate.engine.internal.ring;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What the members' clocks say of this client's, and of each other.
 *
 * @param problem why most members refuse this client's writes, or null
 * @param warnings about other clocks that are off
 */
public record ClockHealth(@Nullable String problem, List<String> warnings) {

    /** Begins a problem that says nothing of the cluster. It is reported only if there is no other. */
    public static final String OWN_CLOCK = "this machine's clock is ";

    private static final long LIMIT_MS = HybridLogicalClock.DEFAULT_MAX_AHEAD_MS;

    static ClockHealth of(final Topology topology) {
        final List<Long> offsetsMs = new ArrayList<>();
        final List<String> ofMembers = new ArrayList<>();
        for (int i = 0; i < topology.ring().nodeCount(); i++) {
            final Node node = topology.node(i);
            node.clock().offsetMs().ifPresent(offsetMs -> {
                offsetsMs.add(offsetMs);
                if (Math.abs(offsetMs) > LIMIT_MS) {
                    ofMembers.add("node " + node.name() + ": its clock is " + distance(offsetMs) + " this machine's");
                }
            });
        }
        // One member of several is as likely to be wrong as this client.
        if (offsetsMs.size() < Math.min(2, topology.ring().nodeCount())) {
            return new ClockHealth(null, ofMembers);
        }
        Collections.sort(offsetsMs);
        final long upperMedianMs = offsetsMs.get(offsetsMs.size() / 2);
        final long lowerMedianMs = offsetsMs.get((offsetsMs.size() - 1) / 2);
        if (upperMedianMs < -LIMIT_MS) {
            return new ClockHealth(ofOwnClock(-upperMedianMs, "they refuse its writes"), List.of());
        }
        return new ClockHealth(
                null,
                lowerMedianMs > LIMIT_MS
                        ? List.of(ofOwnClock(-lowerMedianMs, "its writes may fail, or lose to older ones")
                                + ". If the members' clocks are wrong, TTLs that begin now last that much longer"
                                + " after their correction: see 'quorate atomic shorten-ttl --help'")
                        : ofMembers);
    }

    /** The warning that this machine is behind most members, or null. */
    @Nullable
    String ownWarning() {
        return warnings.stream()
                .filter(warning -> warning.startsWith(OWN_CLOCK))
                .findFirst()
                .orElse(null);
    }

    private static String ofOwnClock(final long offsetMs, final String effect) {
        return OWN_CLOCK + distance(offsetMs) + " most members', and the limit is "
                + TimeUnit.MILLISECONDS.toSeconds(LIMIT_MS) + " s, so " + effect + ": correct the wrong clock";
    }

    private static String distance(final long offsetMs) {
        return Math.round(Math.abs(offsetMs) / 1e3) + (offsetMs > 0 ? " s ahead of" : " s behind");
    }
}
