package io.quorate.load.internal.warmup;

import io.quorate.load.internal.verdict.WarmUpSigns;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Whether a measurement was warm. That is no part of the verdict, which judges only the generator's timing.
 *
 * @param warmed what came before the load; null for nothing
 * @param compilingShare the compilers' time during the measurement, as a share of one processor
 * @param gain the target's speed in the last third of the measurement, as a multiple of that in the first
 * @param signs what shows that it was still warming up; empty if nothing does
 */
public record Warmth(@Nullable Warmed warmed, double compilingShare, double gain, List<String> signs) {

    /** Copies the list. */
    public Warmth {
        signs = List.copyOf(signs);
    }

    /** {@return the members for {@code run.json}} */
    public Map<String, Object> members() {
        final Map<String, Object> members = new LinkedHashMap<>();
        if (warmed != null) {
            members.put("autoNs", warmed.elapsedNs());
            members.put("autoOperations", warmed.operations());
            members.put("autoSteady", warmed.isSteady());
        }
        members.put("compilingShare", compilingShare);
        members.put("gain", gain);
        members.put(WarmUpSigns.SIGNS, signs);
        return members;
    }
}
