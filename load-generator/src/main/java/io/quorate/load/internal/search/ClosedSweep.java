package io.quorate.load.internal.search;

import io.quorate.load.internal.slo.Objective;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Runs a closed loop for each of several concurrencies. A closed loop builds no queue, so the target needs no time to settle. */
public final class ClosedSweep {
    private ClosedSweep() {}

    /** Makes the loads. */
    public static SweepResult run(
            final List<Integer> counts,
            final List<Objective> objectives,
            final IntFunction<ProbeResult> load,
            final Consumer<Probe> onProbe) {
        final List<Probe> probes = new ArrayList<>();
        for (final int inFlight : counts) {
            final ProbeResult result = load.apply(inFlight);
            final Probe probe = new ProbeJudge(objectives, 0, 0, false)
                    .conclude(Probe.Kind.SWEEP, 0, result)
                    .ofClosedLoop(inFlight);
            probes.add(probe);
            onProbe.accept(probe);
            if (result.interrupted()) {
                return new SweepResult(probes, "interrupted at " + inFlight + " in flight", true);
            }
        }
        return new SweepResult(probes, null, false);
    }
}
