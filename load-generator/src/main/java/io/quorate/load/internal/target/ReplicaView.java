package io.quorate.load.internal.target;

import io.quorate.engine.NodeStatus;
import io.quorate.load.internal.record.Recorded;
import io.quorate.load.internal.record.ReplicaSummary;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a target can tell of its replicas, beside the times of operations. Targets implement it if they know.
 *
 * <p><b>Threads.</b> One calls these methods, after the target has connected.
 */
public interface ReplicaView {

    /** {@return where the times of replicas are recorded} */
    Recorded recorded();

    /**
     * Ends the warm-up: what happens counts from now on.
     *
     * @param lateNs for how long the warm-up has been over
     */
    void startMeasuring(long lateNs);

    /** {@return what has happened since {@link #startMeasuring}, as far as the recorded intervals have ended} */
    ReplicaSummary summary();

    /** {@return the sums of the clients' counters, by name} */
    Map<String, Object> counters();

    /** {@return how many rounds on atomic keys the clients have lost to a rival so far} */
    long conflicts();

    /** {@return how each node fares now} */
    List<NodeStatus> nodes();

    /** {@return which nodes were started for the target and have ended by themselves, for people; null if none has} */
    @Nullable
    String casualties();
}
