package io.quorate.load.internal.cli.doctor;

import io.quorate.metrics.LatencySnapshot;
import java.util.Map;

/**
 * Latency to the servers.
 *
 * @param replies times from a request to its reply, by member
 * @param unreachable listed servers that cannot be reached, with the reason
 * @param down other members that are not connected, with their state
 */
record NodeLatencies(Map<String, LatencySnapshot> replies, Map<String, String> unreachable, Map<String, String> down) {

    static final NodeLatencies NONE = new NodeLatencies(Map.of(), Map.of(), Map.of());
}
