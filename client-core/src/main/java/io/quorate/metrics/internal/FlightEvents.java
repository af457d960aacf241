package io.quorate.metrics.internal;

import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Enabled;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.SettingControl;
import jdk.jfr.SettingDefinition;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;
import org.jspecify.annotations.Nullable;

/**
 * The client's events for the JDK's Flight Recorder. Off until a recording enables them; {@code deploy/jfr/quorate.jfc} does. They show a key only if the client says so.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None while the event is off, and none for operations faster than the recording's threshold.
 */
public final class FlightEvents {
    /** Runtimes put together by jlink may lack it. */
    private static final boolean PRESENT =
            ModuleLayer.boot().findModule("jdk.jfr").isPresent();

    private FlightEvents() {}

    /**
     * Whether a recording takes operations that took this long.
     *
     * @param latencyNs time since the start of an operation
     * @return false without a recording
     */
    public static boolean takesOperation(final long latencyNs) {
        return mayRecord() && OperationEvent.PROBE.isEnabled() && latencyNs >= LatencyThreshold.minNs;
    }

    /**
     * An operation was decided.
     *
     * @param operation {@link OperationKind#code()}
     * @param latencyNs time since its start
     * @param error why it failed, or null
     * @param account where its time went; null if that is not known
     */
    public static void operation(
            final byte operation,
            final long latencyNs,
            final @Nullable QuorateException error,
            final @Nullable SlowCall account) {
        final long calledAgoNs = account == null ? latencyNs : account.latencyNs();
        if (takesOperation(calledAgoNs)) {
            final OperationEvent event = new OperationEvent();
            event.operation = nameOf(operation);
            event.latencyNs = calledAgoNs;
            event.error = error == null ? null : error.getClass().getSimpleName();
            if (account != null) {
                event.call = account.operation();
                event.cause = account.cause().name();
                event.account = account.toString();
            }
            event.commit();
        }
    }

    /**
     * A request was sent to a replica again.
     *
     * @param operation {@link OperationKind#code()}
     * @param node member name
     */
    public static void retry(final byte operation, final String node) {
        if (mayRecord() && RetryEvent.PROBE.isEnabled()) {
            final RetryEvent event = new RetryEvent();
            event.operation = nameOf(operation);
            event.node = node;
            event.commit();
        }
    }

    /**
     * A read repair was sent or dropped.
     *
     * @param node member name of the stale replica
     * @param dropped why it was dropped, or null if it was sent
     */
    public static void repair(final String node, final @Nullable String dropped) {
        if (mayRecord() && RepairEvent.PROBE.isEnabled()) {
            final RepairEvent event = new RepairEvent();
            event.node = node;
            event.dropped = dropped;
            event.commit();
        }
    }

    /**
     * A node was connected, or a connection or dial failed.
     *
     * @param node member name
     * @param connected whether the node is connected now
     * @param cause why not, or null
     */
    public static void connection(final String node, final boolean connected, final @Nullable String cause) {
        if (mayRecord() && ConnectionEvent.PROBE.isEnabled()) {
            final ConnectionEvent event = new ConnectionEvent();
            event.node = node;
            event.connected = connected;
            event.cause = cause;
            event.commit();
        }
    }

    /**
     * The client uses a new ring.
     *
     * @param previousEpoch epoch of the previous ring, 0 if there was none
     * @param epoch epoch of the new ring
     * @param members member names
     */
    public static void ringChange(final long previousEpoch, final long epoch, final List<String> members) {
        if (mayRecord() && RingChangeEvent.PROBE.isEnabled()) {
            final RingChangeEvent event = new RingChangeEvent();
            event.previousEpoch = previousEpoch;
            event.epoch = epoch;
            event.members = String.join(",", members);
            event.commit();
        }
    }

    /**
     * A limit of the client refused an operation.
     *
     * @param operation {@link OperationKind#code()}
     * @param error names the limit
     */
    public static void overload(final byte operation, final QuorateException error) {
        if (mayRecord() && OverloadEvent.PROBE.isEnabled()) {
            final OverloadEvent event = new OverloadEvent();
            event.operation = nameOf(operation);
            event.reason = error.getMessage();
            event.commit();
        }
    }

    /** Loading an event's class starts the recorder's machinery, which takes a cold JVM a fifth of a second. */
    private static boolean mayRecord() {
        return PRESENT && FlightRecorder.isInitialized();
    }

    private static String nameOf(final byte operation) {
        return OperationKind.of(operation).name();
    }

    /*
     * Each event has an instance that is never committed. Asking it whether the event is on costs nothing, since the JDK gives the class a method
     * that says no, and replaces that when a recording starts.
     */

    @Name("quorate.Operation")
    @Label("Operation")
    @Description("An operation that took at least the time in the setting latency.")
    @Category("Quorate")
    @Enabled(false)
    @StackTrace(false)
    static final class OperationEvent extends Event {
        static final OperationEvent PROBE = new OperationEvent();

        @Label("Operation")
        @Nullable
        String operation;

        @Label("Latency")
        @Timespan(Timespan.NANOSECONDS)
        long latencyNs;

        @Label("Error")
        @Nullable
        String error;

        @Label("Call")
        @Nullable
        String call;

        @Label("Main Cause")
        @Nullable
        String cause;

        @Label("Account")
        @Nullable
        String account;

        /** Called by the Flight Recorder when it commits the event. */
        @SettingDefinition
        @Name("latency")
        @Label("Least latency")
        boolean latency(final LatencyThreshold threshold) {
            return threshold.accepts(latencyNs);
        }
    }

    /** The setting {@code latency} of {@code quorate.Operation}, such as {@code 20 ms}. The shortest of all recordings holds. */
    static final class LatencyThreshold extends SettingControl {
        private static final long DEFAULT_NS = TimeUnit.MILLISECONDS.toNanos(20);

        static volatile long minNs = DEFAULT_NS;

        private String value = "20 ms";

        @Override
        public String combine(final Set<String> values) {
            return values.stream()
                    .min((a, b) -> Long.compare(parse(a), parse(b)))
                    .orElse(value);
        }

        @Override
        public void setValue(final String newValue) {
            value = newValue;
            minNs = parse(newValue);
        }

        @Override
        public String getValue() {
            return value;
        }

        boolean accepts(final long latencyNs) {
            return latencyNs >= minNs;
        }

        private static long parse(final String text) {
            final String[] parts = text.strip().split("\\s+", 2);
            final long count = Long.parseLong(parts[0]);
            return switch (parts.length == 1 ? "ns" : parts[1]) {
                case "ns" -> count;
                case "us" -> TimeUnit.MICROSECONDS.toNanos(count);
                case "ms" -> TimeUnit.MILLISECONDS.toNanos(count);
                case "s" -> TimeUnit.SECONDS.toNanos(count);
                default -> throw new IllegalArgumentException(text + " must be a number with ns, us, ms or s");
            };
        }
    }

    @Name("quorate.Retry")
    @Label("Retry")
    @Description("A request that was sent to a replica again.")
    @Category("Quorate")
    @Enabled(false)
    @StackTrace(false)
    static final class RetryEvent extends Event {
        static final RetryEvent PROBE = new RetryEvent();

        @Label("Operation")
        @Nullable
        String operation;

        @Label("Node")
        @Nullable
        String node;
    }

    @Name("quorate.Repair")
    @Label("Read Repair")
    @Description("A read repair that was sent, or dropped before it was sent.")
    @Category("Quorate")
    @Enabled(false)
    @StackTrace(false)
    static final class RepairEvent extends Event {
        static final RepairEvent PROBE = new RepairEvent();

        @Label("Node")
        @Nullable
        String node;

        @Label("Dropped Because")
        @Nullable
        String dropped;
    }

    @Name("quorate.Connection")
    @Label("Connection")
    @Description("A connection to a node that was made or lost, or a dial that failed.")
    @Category("Quorate")
    @Enabled(false)
    @StackTrace(false)
    static final class ConnectionEvent extends Event {
        static final ConnectionEvent PROBE = new ConnectionEvent();

        @Label("Node")
        @Nullable
        String node;

        @Label("Connected")
        boolean connected;

        @Label("Cause")
        @Nullable
        String cause;
    }

    @Name("quorate.RingChange")
    @Label("Ring Change")
    @Description("A new ring that the client uses from now on.")
    @Category("Quorate")
    @Enabled(false)
    @StackTrace(false)
    static final class RingChangeEvent extends Event {
        static final RingChangeEvent PROBE = new RingChangeEvent();

        @Label("Previous Epoch")
        long previousEpoch;

        @Label("Epoch")
        long epoch;

        @Label("Members")
        @Nullable
        String members;
    }

    @Name("quorate.Overload")
    @Label("Overload")
    @Description("An operation refused by a limit of the client.")
    @Category("Quorate")
    @Enabled(false)
    @StackTrace(false)
    static final class OverloadEvent extends Event {
        static final OverloadEvent PROBE = new OverloadEvent();

        @Label("Operation")
        @Nullable
        String operation;

        @Label("Reason")
        @Nullable
        String reason;
    }
}
