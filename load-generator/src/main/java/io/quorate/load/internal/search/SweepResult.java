package io.quorate.load.internal.search;

import io.quorate.load.internal.verdict.LoadVerdict;
import io.quorate.load.internal.verdict.Trouble;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a sweep.
 *
 * @param probes the loads, in order
 * @param reason why some are missing, null if none is
 * @param interrupted whether someone stopped it; its last load is then incomplete
 */
public record SweepResult(List<Probe> probes, @Nullable String reason, boolean interrupted) {

    /** Copies the list. */
    public SweepResult {
        probes = List.copyOf(probes);
    }

    /** {@return what its loads have found} */
    public LoadVerdict verdict() {
        return Probe.resultOf(probes)
                .with(Trouble.INTERRUPTED, interrupted)
                .with(Trouble.OVERLOAD, !interrupted && reason != null);
    }

    /** {@return these loads and later ones, which decide how the sweep has ended} */
    public SweepResult followedBy(final SweepResult later) {
        return new SweepResult(
                Stream.concat(probes.stream(), later.probes.stream()).toList(), later.reason, later.interrupted);
    }
}
