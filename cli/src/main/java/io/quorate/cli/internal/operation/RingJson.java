package io.quorate.cli.internal.operation;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.QuorateClient;
import io.quorate.cli.internal.data.ItemJson;
import io.quorate.cli.support.internal.option.FailureTolerance;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.engine.Explanation;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.RingHealth;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RepairAge;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.StoreCondition;
import io.quorate.server.grpc.internal.calls.NodeReport.Build;
import io.quorate.server.grpc.internal.calls.NodeReport.Limits;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** What {@code quorate ring --json} prints. What is unknown is null. */
final class RingJson {
    private RingJson() {}

    static JsonObject of(final QuorateClient client, final MemberView view, final byte @Nullable [] key) {
        final RingHealth health = client.ringHealth();
        final JsonObject ring = new JsonObject();
        ring.addProperty("epoch", health.epoch());
        ring.addProperty("healthy", NodeStatuses.areHealthy(client) && !view.hasFailingVoter());
        ring.addProperty("problem", health.problem());
        ring.addProperty("warning", health.warning());
        final JsonArray members = new JsonArray();
        final RingSnapshot placement = TargetCluster.of(client).ring();
        final StopVerdict stop = StopCheck.verdictOf(client, view);
        view.nodes().forEach(node -> members.add(memberOf(node, view, placement, stop)));
        ring.add("members", members);
        final JsonArray unreached = new JsonArray();
        view.leftOutOf(client).forEach(node -> unreached.add(memberOf(node, view, placement, stop)));
        ring.add("unreachedAddresses", unreached);
        final FailureTolerance tolerance = view.toleranceOf(placement);
        ring.addProperty("survivesZoneLoss", tolerance.hasZones() ? tolerance.survivesAZone() : null);
        ring.addProperty("mayStopNode", stop.allowsAny());
        ring.addProperty("stopBlockedBy", stop.reason());
        final JsonArray unknown = new JsonArray();
        stop.unknown().forEach(unknown::add);
        ring.add("stopUnknown", unknown);
        if (key != null) {
            final Explanation placed = client.explain(key);
            final JsonArray replicas = new JsonArray();
            placed.replicas().forEach(node -> replicas.add(node.name()));
            ItemJson.addBytes(ring, "key", key);
            ring.addProperty("hash", HexFormat.of().toHexDigits(placed.hash()));
            ring.addProperty("token", HexFormat.of().toHexDigits(placed.token()));
            ring.add("replicas", replicas);
        }
        return ring;
    }

    private static JsonObject memberOf(
            final NodeStatus node, final MemberView view, final RingSnapshot placement, final StopVerdict stop) {
        final Build build = view.buildOf(node);
        final JsonObject member = new JsonObject();
        member.addProperty("name", node.name());
        member.addProperty("address", node.address());
        member.addProperty("up", node.connected());
        member.addProperty("votes", node.connected() && node.lastProblem() == null && node.noVote() == null);
        member.addProperty("problem", node.lastProblem() == null ? node.noVote() : node.lastProblem());
        member.addProperty("release", build.release() == ReleaseNumber.UNKNOWN ? null : build.release());
        member.addProperty("commit", build.commit());
        final NodeSpace space = view.spaceOf(node);
        member.add("space", space == null ? null : spaceOf(space));
        member.addProperty(
                "clockOffsetMs",
                node.clockOffsetMs().isPresent() ? node.clockOffsetMs().getAsLong() : null);
        member.addProperty("clockProblem", view.clocks().problemOf(node));
        final int index = placement.indexOf(node.name());
        member.addProperty(
                "zone",
                index < 0 || placement.node(index).zone().isEmpty()
                        ? null
                        : placement.node(index).zone());
        final StoreCondition condition = view.conditionOf(node);
        member.addProperty("stalled", condition == null ? null : condition.isStalled());
        member.addProperty("damaged", condition == null ? null : condition.isDamaged());
        member.addProperty("mayStop", stop.stoppable().contains(node.name()));
        final RepairAge repair = view.repairAgeOf(node);
        member.addProperty(
                "repairAgeMs", repair == null || repair.ageMs() == RepairAge.UNKNOWN ? null : repair.ageMs());
        member.addProperty("behind", repair == null ? null : repair.isBehind());
        member.addProperty("comparing", view.comparing().contains(node.name()));
        final Limits limits = view.limitsOf(node);
        member.addProperty("maxKeyBytes", limits == null ? null : limits.maxKeyBytes());
        member.addProperty("maxValueBytes", limits == null ? null : limits.maxValueBytes());
        member.addProperty("restoring", view.isRestoring(node));
        return member;
    }

    private static JsonObject spaceOf(final NodeSpace space) {
        final JsonObject json = new JsonObject();
        json.addProperty("usedBytes", known(space.usedBytes()));
        json.addProperty("allowedBytes", known(space.allowedBytes()));
        json.addProperty("liveRecords", known(space.liveCount()));
        json.addProperty("deadRecords", known(space.deadCount()));
        json.addProperty("full", space.isFull());
        json.addProperty("purgeBlockedBy", space.purgeObstacle());
        return json;
    }

    private static @Nullable Long known(final long figure) {
        return figure == NodeSpace.UNKNOWN ? null : figure;
    }
}
