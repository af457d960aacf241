package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.workload.OperationType;
import org.jspecify.annotations.Nullable;

/** The objectives of a run and their results. A percentile objective also marks a point in the percentile chart. */
final class Objectives {

    private Objectives() {}

    static JsonArray of(final JsonObject run) {
        final JsonArray objectives = new JsonArray();
        for (final JsonObject recorded : Members.objects(run, "objectives")) {
            final String text = MemberText.of(recorded, "text");
            if (text != null) {
                objectives.add(objective(recorded, text));
            }
        }
        return objectives;
    }

    private static JsonObject objective(final JsonObject recorded, final String text) {
        final JsonObject objective = new JsonObject();
        objective.addProperty("text", text);
        objective.addProperty("passed", "true".equals(MemberText.of(recorded, "passed")));
        if ("0".equals(MemberText.of(recorded, "total"))) {
            objective.addProperty("judged", false);
        }
        final String measured = MemberText.of(recorded, "measured");
        if (measured != null) {
            objective.addProperty("measured", measured);
        }
        final JsonObject place = place(text);
        if (place != null) {
            objective.add("place", place);
        }
        return objective;
    }

    /** Returns the objective's point in the percentile chart, or null if it does not limit a percentile. */
    private static @Nullable JsonObject place(final String text) {
        final Objective objective;
        try {
            objective = Objective.parse(text).get(0);
        } catch (final IllegalArgumentException e) {
            // The run was recorded by a newer version that has more kinds of objectives.
            return null;
        }
        if (objective.kind() != Objective.Kind.TIME || objective.allowedShare() == 0) {
            return null;
        }
        final OperationType type = objective.type();
        final JsonObject place = new JsonObject();
        place.addProperty("type", type == null ? "" : type.label());
        place.addProperty("x", 1 / objective.allowedShare());
        place.addProperty("ns", objective.limitNs());
        return place;
    }
}
