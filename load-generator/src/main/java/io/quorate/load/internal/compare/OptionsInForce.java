package io.quorate.load.internal.compare;

import com.google.gson.JsonObject;
import io.quorate.load.internal.config.LaterOptions;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.workload.KeyChoice;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.Preset;
import java.util.List;
import java.util.Objects;

/** The options of a run, in one form for all releases. Some releases record what was typed, others what was in force. */
final class OptionsInForce {

    private static final String MIX = "mix";
    private static final String KEY_DIST = "key-dist";
    private static final String CHECK = "check";
    private static final String WARMUP = "warmup";
    private static final String WORKLOAD = "workload";

    /** What a release that did not record its mix used without --mix and --workload. */
    private static final String UNRECORDED_WORKLOAD = "mix:get=95,put=5";

    private static final List<String> OF_OPEN_LOOPS =
            List.of("rate", "steps", "arrival", "ramp", "max-in-flight", "overload");

    private OptionsInForce() {}

    static JsonObject of(final JsonObject run) {
        final JsonObject config =
                run.get("config") instanceof JsonObject recorded ? recorded.deepCopy() : new JsonObject();
        config.entrySet()
                .removeIf(option -> option.getValue().isJsonPrimitive()
                        && LaterOptions.isImplied(
                                option.getKey(), option.getValue().getAsString()));
        if (config.has("closed")) {
            OF_OPEN_LOOPS.forEach(config::remove);
        }
        if (config.has("steps")) {
            config.remove("rate");
        }
        if (Members.text(config, "loaded", "").equals("true")) {
            config.remove("no-preload");
        }
        if (config.has(WARMUP)) {
            config.addProperty(WARMUP, LaterOptions.plannedWarmup(Members.text(config, WARMUP, "")));
        }
        spellOutWorkload(config);
        if (!config.has(CHECK) && run.get(CHECK) instanceof JsonObject check && check.has("mode")) {
            config.add(CHECK, check.get("mode"));
        }
        // A run without a check has no result of one, whether or not it recorded the option.
        if (Members.text(config, CHECK, "").equals("off")) {
            config.remove(CHECK);
        }
        return config;
    }

    private static void spellOutWorkload(final JsonObject config) {
        try {
            final Preset preset = Preset.parse(Members.text(config, WORKLOAD, UNRECORDED_WORKLOAD));
            final Mix mix = config.has(MIX) ? Mix.parse(Members.text(config, MIX, "")) : preset.mix();
            final String ofPreset = Objects.requireNonNullElse(
                    LaterOptions.unrecordedKeyDist(preset.name()),
                    preset.keyChoice().toString());
            final String keys = Members.text(config, KEY_DIST, ofPreset);
            config.addProperty(MIX, mix.toString());
            // What a trace file holds by now says nothing about the run.
            config.addProperty(
                    KEY_DIST, isTrace(config) ? keys : KeyChoice.parse(keys).toString());
        } catch (final IllegalArgumentException e) {
            // A later release may know other workloads. They are compared as they were recorded.
        }
    }

    static boolean isTrace(final JsonObject config) {
        return Members.text(config, KEY_DIST, "").startsWith("trace:");
    }
}
