package io.quorate.load.internal.guard;

import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.target.ForwardingTarget;
import io.quorate.load.internal.verdict.Remark;
import io.quorate.load.internal.workload.Footprint;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches the servers while a command uses them. It reports what they signal. For those that hold other keys, it also sets the in-flight
 * cap before a load, and stops the load before they are full, or as soon as they lose anything. No measured operation waits for it.
 *
 * <p>It assembles its parts: {@link ServerMonitor} looks, {@link ServerReport} tells the user, {@link LoadLimits} limits the measured load, and
 * {@link Throttle} the work around it.
 *
 * <p><b>Threads.</b> Thread-safe. It has a thread of its own.
 */
public final class ServerWatch implements AutoCloseable {

    /** The member of a result file with each signal before and after the load. */
    public static final String MEMBER = "serverSignals";

    /** How a command uses the servers. */
    public enum Use {
        /** It may add data. */
        WRITES,
        /** It only reads. */
        READS,
        /** Reads or removes the keys of an earlier load. It is never stopped, since that is the way out of a full server. */
        CLEANS_UP
    }

    /** What a command sends. Each of its {@code generators} gets an equal part of the room. */
    public record Traffic(Use use, double meanValueBytes, int longestValueBytes, int generators) {
        /** Describes the traffic of a workload. */
        public Traffic(final Workload workload, final Use use, final int generators) {
            this(use, Footprint.meanValueBytes(workload), workload.valueSizes().max(), generators);
        }
    }

    private final int generators;
    private final ServerReport report;
    private final LoadStop stop;
    private final ServerMonitor monitor;
    private final LoadLimits limits;
    private final Throttle throttle;

    private ServerWatch(
            final Supplier<List<ServerState>> reader,
            final Traffic traffic,
            final boolean guards,
            final Consumer<String> warn) {
        this.generators = traffic.generators();
        this.report = new ServerReport(warn);
        this.stop = new LoadStop(traffic.use() != Use.CLEANS_UP);
        this.monitor = new ServerMonitor(reader, traffic, guards, report, stop);
        this.limits = new LoadLimits(monitor, traffic, stop);
        this.throttle = new Throttle(monitor, limits, stop, traffic);
    }

    /** {@return one for a target that nobody else uses} */
    public static ServerWatch none() {
        return new ServerWatch(List::of, new Traffic(Use.READS, 0, 0, 1), false, line -> {});
    }

    /** Takes the first look. Unless it {@code guards}, it only reports. */
    public static ServerWatch start(
            final Target target, final Traffic traffic, final boolean guards, final Consumer<String> warn) {
        final ServerWatch watch = new ServerWatch(target::states, traffic, guards, warn);
        watch.monitor.start();
        return watch;
    }

    /** {@return how many generators share the room} */
    public int generators() {
        return generators;
    }

    /** {@return the servers at the first look} */
    public List<ServerState> atStart() {
        return monitor.atStart();
    }

    /** {@return the same client for the work around a load} Its gets and puts block until there is room. */
    public Target bound(final Target client) {
        return !monitor.isGuarding()
                ? client
                : new ForwardingTarget(client) {
                    @Override
                    public Call newCall(final Completion completion) {
                        return throttle.newCall(client, completion);
                    }
                };
    }

    /** Whether a read that does not fit is sent alone, and stops nothing. That is the only way to learn whose keys a full server holds. */
    public void allowLargeReads(final boolean isAllowed) {
        limits.allowLargeReads(isAllowed);
    }

    /** Sets the estimate of the load's new data. Inserts may go beyond it. */
    public void expect(final double bytes, final boolean hasInserts) {
        monitor.expect(bytes, hasInserts);
    }

    /** Further clients connect, within their budget. Until {@link #onConnected}, only harm stops the load. */
    public void onConnecting() {
        monitor.onConnecting();
    }

    /** The load's growth counts from here, so that connections are not taken for data. */
    public void onConnected() {
        monitor.onConnected();
    }

    /** {@return whether a server had evicted keys before the first look} */
    public boolean hasEvicted(final ServerSpace server) {
        return report.hasEvictedBefore(server.server());
    }

    /** {@return whether a server is a cache that evicts anyway, and has no space to budget} One that has space may have evicted long ago. */
    public boolean isFullCache(final ServerSpace server) {
        return monitor.isFullCache(server);
    }

    /** Sets the cap, once the clients are connected and the keys written. There is a {@link #problem} if not even one operation fits. */
    public InFlightCap limit(final LoadPlan plan, final boolean isPreloaded, final int connectionsPerClient) {
        return limits.limit(plan, isPreloaded, throttle.found(), connectionsPerClient);
    }

    /** {@return the same check, which also counts the writes of a load that may grow} */
    public OperationCheck counting(final OperationCheck check, final Workload workload, final boolean isPreloaded) {
        return limits.counting(check, workload, isPreloaded);
    }

    /** The servers have turned out to hold only the load's own keys. */
    public void stopGuarding() {
        monitor.stopGuarding();
    }

    /** {@return why the load must stop, with the fix; null while it may go on} */
    public @Nullable String problem() {
        final Remark found = stop.reason();
        return found == null ? null : found.text();
    }

    /** Runs an action when the load must stop; at once if it must already. */
    public void onStop(final Runnable action) {
        stop.onStop(action);
    }

    /** {@return a remark if a preload has had to wait for room} Ask on its thread. */
    public Optional<Remark> heldBack() {
        return throttle.heldBack();
    }

    /** Makes {@link #problem} reflect all harm so far. */
    public void lookAtSignals() {
        monitor.lookAtSignals();
    }

    /** Takes a last look, and returns all that there is to say of the servers. */
    public List<Remark> finish() {
        monitor.finish();
        return Stream.concat(Stream.ofNullable(stop.reason()), report.remarks().stream())
                .toList();
    }

    /** {@return the content of {@link #MEMBER}} */
    public List<Map<String, Object>> members() {
        return report.members();
    }

    /** {@return how to go on after a server has had too little room} */
    public static String adviceOn(final ServerSpace server) {
        return GuardRemarks.adviceOn(server);
    }

    /** Takes a look at once. */
    void look() {
        monitor.look();
    }

    @Override
    public void close() {
        monitor.close();
    }
}
