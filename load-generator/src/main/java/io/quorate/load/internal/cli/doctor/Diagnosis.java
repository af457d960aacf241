package io.quorate.load.internal.cli.doctor;

import io.quorate.load.internal.health.Ceiling;
import io.quorate.load.internal.health.ClockProbe;
import io.quorate.load.internal.health.TimerProbe;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The findings of {@code doctor}.
 *
 * @param host facts about the machine, see {@link io.quorate.load.internal.health.HostFacts}
 * @param processors processors available to this process
 * @param collectors the garbage collectors in use
 * @param timers wake-up lateness for each way to wait
 * @param best the best way to wait
 * @param watchedNs how long hiccups were observed
 * @param hiccups stalls of this process
 * @param ceiling the highest rate of the generator
 * @param nodes latency to the servers
 * @param target the highest rate with the client of the target, or null if no server was reached
 */
record Diagnosis(
        Map<String, Object> host,
        int processors,
        List<String> collectors,
        ClockProbe clock,
        Map<TimerProbe.Way, Histogram> timers,
        TimerProbe.Way best,
        long watchedNs,
        Histogram hiccups,
        Ceiling ceiling,
        NodeLatencies nodes,
        @Nullable Ceiling target) {

    /** Returns half of the ceiling: the client and the target need the other half. */
    long safeRate() {
        return (long) ceiling.rate();
    }
}
