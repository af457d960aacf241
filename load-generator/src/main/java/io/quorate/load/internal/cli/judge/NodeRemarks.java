package io.quorate.load.internal.cli.judge;

import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.record.PluginNodes;
import io.quorate.load.internal.record.Recorded;
import io.quorate.load.internal.record.ReplicaSummary;
import io.quorate.load.internal.report.ReplicaJson;
import io.quorate.load.internal.report.ReplicaTable;
import io.quorate.load.internal.report.SummaryText;
import io.quorate.load.internal.target.ReplicaView;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.verdict.RemarkKind;
import io.quorate.target.NodeReporter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** How single nodes have behaved during a command's loads, if the target tells that. */
public final class NodeRemarks {
    private final @Nullable ReplicaView replicas;
    private final PluginNodes nodes;

    /** Begins to listen, before the target makes its calls. */
    public NodeRemarks(final LoadSession session, final RunEvents events) {
        this.replicas = session.replicas();
        this.nodes = events.nodes();
        session.forEachClient(client -> {
            if (client instanceof NodeReporter reporter) {
                reporter.reportTo(nodes);
            }
        });
    }

    /** {@return the nodes' times} */
    public Recorded recorded() {
        return replicas == null ? nodes.recorded() : replicas.recorded();
    }

    /** What happens counts from so long ago. */
    public void startMeasuring(final long lateNs) {
        if (replicas != null) {
            replicas.startMeasuring(lateNs);
        }
        nodes.startMeasuring(lateNs);
    }

    /** Adds its member of {@code run.json}, and returns its lines. */
    public List<String> describe(
            final BiConsumer<String, Object> sections, final long warmupNs, final SummaryText.Detail detail) {
        final List<String> lines = new ArrayList<>();
        final ReplicaSummary summary = summary();
        if (replicas != null) {
            sections.accept("replicas", ReplicaJson.members(summary));
            lines.addAll(ReplicaTable.lines(summary, warmupNs));
        } else if (!summary.nodes().isEmpty()) {
            sections.accept("replicas", ReplicaJson.membersWithoutQuorums(summary, nodes.redirects()));
            lines.addAll(ReplicaTable.linesWithoutQuorums(summary, warmupNs, nodes.redirects()));
        }
        if (!detail.shows(summary) && nodes.redirects() == 0) {
            lines.clear();
        }
        if (replicas != null) {
            lines.addAll(NodeStatuses.notConnected(replicas.nodes()));
        }
        return lines;
    }

    /** {@return a line for each node that had trouble} */
    public List<Remark> remarks() {
        return summary().nodes().stream()
                .filter(node -> node.outageCount() + node.failures() > 0)
                .map(node -> "node " + node.name() + ": " + Numbers.counted(node.outageCount(), "outage") + ", "
                        + Numbers.counted(node.failures(), "failed request"))
                .map(RemarkKind.NODE_TROUBLE::of)
                .toList();
    }

    private ReplicaSummary summary() {
        return replicas == null ? nodes.summary() : replicas.summary();
    }
}
