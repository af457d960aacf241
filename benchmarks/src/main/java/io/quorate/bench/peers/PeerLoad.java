package io.quorate.bench.peers;

import com.google.gson.Gson;
import io.quorate.QuorateClient;
import io.quorate.bench.Logs;
import io.quorate.load.engine.LoadEngine;
import io.quorate.load.engine.LoadPlan;
import io.quorate.load.engine.LoadResult;
import io.quorate.load.engine.OperationCheck;
import io.quorate.load.engine.Preload;
import io.quorate.load.plugin.PluginName;
import io.quorate.load.plugin.Plugins;
import io.quorate.load.record.RunRecorder;
import io.quorate.load.slo.Observed;
import io.quorate.load.slo.ResponseTimes;
import io.quorate.load.target.QuorateTarget;
import io.quorate.load.workload.KeyChoice;
import io.quorate.load.workload.Preset;
import io.quorate.load.workload.Schedule;
import io.quorate.load.workload.ValueSizes;
import io.quorate.load.workload.Workload;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Puts one peer under one closed loop after the other, and prints a line of JSON for each. Runs in a JVM of its own, so that the clients of
 * different peers share no compiled code.
 */
final class PeerLoad {

    static final List<String> WORKLOADS = List.of("ycsb-a", "ycsb-b", "ycsb-c");
    static final List<Integer> IN_FLIGHT = List.of(1, 16, 128);

    /** Only the mixes are YCSB's. These two keep results comparable with the published ones. */
    static final String KEY_DIST = "zipf:0.99";

    static final int VALUE_BYTES = 128;

    private static final int KEYS = 10_000;
    private static final int MOST_IN_FLIGHT = 128;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);
    private static final double WARM_UP_SECONDS = 3;
    private static final double SETTLE = 0.2;
    private static final double NS_PER_SECOND = 1e9;
    private static final double NS_PER_US = 1e3;
    private static final double P99 = 99;

    private final Target target;
    private final double seconds;

    private PeerLoad(final Target target, final double seconds) {
        this.target = target;
        this.seconds = seconds;
    }

    /**
     * Measures.
     *
     * @param args the target, the folder of the plugins, and the seconds of each load
     */
    public static void main(final String[] args) throws TargetException, InterruptedException {
        Logs.onlyWarnings();
        final Gson gson = new Gson();
        try (Target target = open(args[0], Path.of(args[1]))) {
            target.connect();
            new PeerLoad(target, Double.parseDouble(args[2])).run(line -> System.out.println(gson.toJson(line)));
        }
        System.exit(0);
    }

    private static Target open(final String name, final Path plugins) {
        if (PluginName.isUrl(name)) {
            return PluginName.of(name, new Plugins(List.of(plugins)))
                    .create(TIMEOUT, CONNECT_TIMEOUT, MOST_IN_FLIGHT, TargetEvents.NONE);
        }
        final boolean isUnary = name.startsWith(Peer.UNARY);
        final GrpcTransportOptions options = GrpcTransportOptions.builder()
                .wire(isUnary ? GrpcWire.UNARY : GrpcWire.STREAM)
                .dialTimeout(CONNECT_TIMEOUT)
                .build();
        return new QuorateTarget(
                listener -> QuorateClient.builder()
                        .target(isUnary ? name.substring(Peer.UNARY.length()) : name)
                        .transport(GrpcTransport.create(options))
                        .requestTimeout(TIMEOUT)
                        .dialTimeout(CONNECT_TIMEOUT)
                        .listener(listener)
                        .connect(),
                Promise.REGULAR,
                new Capabilities(true, false, Integer.MAX_VALUE, Integer.MAX_VALUE),
                TargetEvents.NONE);
    }

    private void run(final Consumer<Map<String, Object>> out) throws InterruptedException {
        final String problem = new Preload(workload(WORKLOADS.get(0)), target, MOST_IN_FLIGHT, 2 * TIMEOUT.toNanos())
                .run(begun -> {}, () -> false);
        if (problem != null) {
            throw new IllegalStateException("the keys could not be written: " + problem);
        }
        out.accept(Map.of("facts", target.facts()));
        measure(WORKLOADS.get(0), MOST_IN_FLIGHT, WARM_UP_SECONDS);
        for (final String name : WORKLOADS) {
            for (final int inFlight : IN_FLIGHT) {
                out.accept(measure(name, inFlight, seconds));
            }
        }
    }

    private static Workload workload(final String name) {
        return Workload.builder()
                .seed(1)
                .preset(Preset.parse(name))
                .keyChoice(KeyChoice.parse(KEY_DIST))
                .valueSizes(ValueSizes.fixed(VALUE_BYTES))
                .keyCount(KEYS)
                .build();
    }

    private Map<String, Object> measure(final String name, final int inFlight, final double length) {
        final LoadPlan plan = LoadPlan.builder(workload(name), Schedule.constant(1))
                .closed(true)
                .maxInFlight(inFlight)
                .warmupNs((long) (SETTLE * NS_PER_SECOND))
                .durationNs((long) (length * NS_PER_SECOND))
                .drainNs(TIMEOUT.toNanos())
                .build();
        final RunRecorder recorder = new RunRecorder();
        final LoadResult result =
                new LoadEngine(plan, target, OperationCheck.NONE, recorder, SystemNanoClock.INSTANCE).run(now -> {});
        recorder.endInterval(interval -> {});
        final Observed seen = Observed.of(recorder, result.measuredNs() / NS_PER_SECOND);
        final Map<String, Object> members = new LinkedHashMap<>();
        members.put("op", name);
        members.put("inFlight", inFlight);
        members.put("opsPerSecond", ResponseTimes.throughput(seen, null));
        members.put("p99Us", ResponseTimes.percentile(seen, null, P99) / NS_PER_US);
        members.put("failed", ResponseTimes.unanswered(seen, null));
        return members;
    }
}
