package io.quorate.load.internal.record;

import io.quorate.target.NodeListener;
import java.util.concurrent.atomic.LongAdder;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Records how the single servers of a plugin's target answer.
 *
 * <p><b>Threads.</b> As {@link ReplicaRecorder}.
 */
public final class PluginNodes implements NodeListener {

    private final ReplicaRecorder recorder;
    private final LongAdder redirects = new LongAdder();

    /**
     * Creates an empty recorder.
     *
     * @param clock dates connections
     */
    public PluginNodes(final NanoClock clock) {
        this.recorder = new ReplicaRecorder(clock);
    }

    @Override
    public void onReply(final String node, final Request request, final long serviceNs) {
        final ReplicaRequestType type =
                switch (request) {
                    case GET -> ReplicaRequestType.GET;
                    case PUT -> ReplicaRequestType.PUT;
                    case DELETE -> ReplicaRequestType.DELETE;
                };
        recorder.reply(node, type, serviceNs);
    }

    @Override
    public void onRedirect(final String node) {
        redirects.increment();
    }

    @Override
    public void onFailure(final String node, final boolean timedOut) {
        recorder.failure(node, timedOut);
    }

    /**
     * Takes an event of the target, which may say that a connection came or went.
     *
     * @param node to which server
     * @param detail why
     */
    public void onEvent(final String kind, final String node, final @Nullable String detail) {
        if (kind.equals("connected")) {
            recorder.connected(node);
        } else if (kind.equals("disconnected")) {
            recorder.disconnected(node, detail);
        }
    }

    /** {@return where the times are recorded} */
    public Recorded recorded() {
        return recorder;
    }

    /**
     * Ends the warm-up.
     *
     * @param lateNs for how long it has been over
     */
    public void startMeasuring(final long lateNs) {
        redirects.reset();
        recorder.startMeasuring(lateNs);
    }

    /** {@return the servers that were asked; there are no quorums, and no traffic is counted} */
    public ReplicaSummary summary() {
        return recorder.summary(ReplicaTraffic.NONE);
    }

    /** {@return how often a server has named another one} */
    public long redirects() {
        return redirects.sum();
    }
}
