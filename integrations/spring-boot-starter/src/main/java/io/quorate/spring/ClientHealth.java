package io.quorate.spring;

import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.Replication;
import io.quorate.engine.RingHealth;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the health endpoint says of a client, in the terms of no Spring Boot version. It sends no request.
 *
 * <p>A lost node is no reason to take the application out of service: other instances would have lost it too. So the client is down only if no key
 * can have its quorum.
 *
 * @param isUp whether operations can succeed
 * @param details for operators
 */
record ClientHealth(boolean isUp, Map<String, Object> details) {

    static ClientHealth of(final QuorateClient client) {
        final RingHealth ring = client.ringHealth();
        final Map<String, Object> details = new LinkedHashMap<>();
        if (ring.problem() != null) {
            details.put("problem", ring.problem());
        }
        if (ring.members() == 0) {
            return new ClientHealth(false, details);
        }
        if (ring.warning() != null) {
            details.put("warning", ring.warning());
        }
        final Map<String, String> unavailable = new TreeMap<>();
        int available = 0;
        for (final NodeStatus node : client.nodes()) {
            final String problem = problemOf(node);
            if (problem == null) {
                available++;
            } else {
                unavailable.put(node.name(), problem);
            }
        }
        final Replication replication = client.replication();
        final int needed = Math.max(replication.readQuorum(), replication.writeQuorum());
        details.put("epoch", ring.epoch());
        details.put("members", ring.members());
        details.put("available", available);
        details.put("needed", needed);
        details.put("unavailable", unavailable);
        return new ClientHealth(available >= needed, details);
    }

    private static @Nullable String problemOf(final NodeStatus node) {
        if (node.noVote() != null) {
            return node.noVote();
        }
        if (node.lastProblem() != null) {
            return node.lastProblem();
        }
        return node.connected() && !node.sick() ? null : "it does not answer";
    }
}
