package io.quorate.load.internal.report;

import com.google.gson.JsonNull;
import io.quorate.load.internal.record.ReplicaOutage;
import io.quorate.load.internal.record.ReplicaSummary;
import io.quorate.load.internal.record.ReplicaTraffic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;

/**
 * Formats the behaviour of the replicas as JSON.
 *
 * <p><b>Threads.</b> Any.
 */
public final class ReplicaJson {

    private static final Set<String> OF_QUORUMS =
            Set.of("lateReplies", "repairs", "slowestInQuorum", "shareSlowestInQuorum", "last", "shareLast");

    private ReplicaJson() {}

    /** The member {@code replicas} of {@code run.json}. */
    public static Map<String, Object> members(final ReplicaSummary summary) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put(
                "nodes",
                summary.nodes().stream().map(node -> node(summary, node)).toList());
        final Map<String, Object> quorum = new LinkedHashMap<>();
        summary.quorum().forEach((type, times) -> quorum.put(type.label(), RunJson.times(times)));
        members.put("quorum", quorum);
        final Map<String, Object> straggler = new LinkedHashMap<>();
        summary.straggler().forEach((type, times) -> straggler.put(type.label(), RunJson.times(times)));
        members.put("straggler", straggler);
        members.put("traffic", traffic(summary.traffic()));
        return members;
    }

    /**
     * The same of a target that asks one server for each operation.
     *
     * @param redirects how often one named another
     */
    public static Map<String, Object> membersWithoutQuorums(final ReplicaSummary summary, final long redirects) {
        final List<Map<String, Object>> nodes =
                summary.nodes().stream().map(node -> node(summary, node)).toList();
        nodes.forEach(node -> node.keySet().removeAll(OF_QUORUMS));
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("nodes", nodes);
        members.put("redirects", redirects);
        return members;
    }

    private static Map<String, Object> node(final ReplicaSummary summary, final ReplicaSummary.Node node) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("name", node.name());
        members.put(
                "replies",
                node.service().values().stream()
                        .mapToLong(Histogram::getTotalCount)
                        .sum());
        members.put("failures", node.failures());
        members.put("timeouts", node.timeouts());
        members.put("lateReplies", node.lateReplies());
        members.put("repairs", node.repairs());
        // No single reply decides an operation on an atomic key, so a load of those has not counted these.
        final double slowest = summary.shareSlowestInQuorum(node);
        members.put("slowestInQuorum", Double.isNaN(slowest) ? JsonNull.INSTANCE : node.slowestInQuorum());
        members.put("shareSlowestInQuorum", slowest);
        final double last = summary.shareLast(node);
        members.put("last", Double.isNaN(last) ? JsonNull.INSTANCE : node.last());
        members.put("shareLast", last);
        final Map<String, Object> service = new LinkedHashMap<>();
        node.service().forEach((request, times) -> service.put(request.label(), RunJson.times(times)));
        members.put("service", service);
        members.put("outageCount", node.outageCount());
        members.put("downNs", node.downNs());
        members.put("outages", node.outages().stream().map(ReplicaJson::outage).toList());
        return members;
    }

    private static Map<String, Object> outage(final ReplicaOutage outage) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("fromNs", outage.fromNs());
        members.put("toNs", outage.toNs());
        members.put("over", outage.over());
        final String cause = outage.cause();
        if (cause != null) {
            members.put("cause", cause);
        }
        return members;
    }

    private static Map<String, Object> traffic(final ReplicaTraffic traffic) {
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("sends", traffic.sends());
        members.put("retries", traffic.retries());
        members.put("writeBacks", traffic.writeBacks());
        members.put("replies", traffic.replies());
        members.put("lateReplies", traffic.lateReplies());
        members.put("failures", traffic.failures());
        members.put("givenUp", traffic.givenUp());
        members.put("repairsSent", traffic.repairsSent());
        members.put("repairsDropped", traffic.repairsDropped());
        members.put("repairsFailed", traffic.repairsFailed());
        return members;
    }
}
