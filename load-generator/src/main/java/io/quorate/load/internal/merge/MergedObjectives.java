package io.quorate.load.internal.merge;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.Members;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.slo.Observed;
import java.util.ArrayList;
import java.util.List;

/** Judges the objectives for all shards together: even if each shard meets a percentile, the whole load may not. */
final class MergedObjectives {

    private static final String OPTION = "slo";

    private MergedObjectives() {}

    /**
     * Parses the objectives of the run.
     *
     * @throws IllegalArgumentException if an objective is none that this version knows; with a message for people
     */
    static List<Objective> of(final JsonObject config) {
        final List<Objective> objectives = new ArrayList<>();
        for (final JsonElement text : texts(config)) {
            try {
                objectives.addAll(Objective.parse(text.getAsString()));
            } catch (final IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "--" + OPTION + "=" + text.getAsString()
                                + " of the shards is unknown to this version: merge with the version that made the run",
                        e);
            }
        }
        return List.copyOf(objectives);
    }

    private static Iterable<JsonElement> texts(final JsonObject config) {
        final JsonArray texts = Members.array(config, OPTION);
        final String single = Members.text(config, OPTION);
        if (!single.isEmpty()) {
            texts.add(single);
        }
        return texts;
    }

    static List<ObjectiveResult> judge(final List<Objective> objectives, final Observed observed) {
        return objectives.stream().map(objective -> objective.judge(observed)).toList();
    }
}
