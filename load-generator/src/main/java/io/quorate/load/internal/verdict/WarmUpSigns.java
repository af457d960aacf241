package io.quorate.load.internal.verdict;

import com.google.gson.JsonObject;
import io.quorate.load.internal.recorded.Members;
import java.util.List;

/** How the signs of a short warm-up are saved and told. */
public final class WarmUpSigns {

    /** The warm-up's name in {@code run.json}. */
    public static final String MEMBER = "warmup";

    /** The name of the signs in there. */
    public static final String SIGNS = "stillWarmingUp";

    private WarmUpSigns() {}

    /** {@return the summary's line for these signs; none if there are none} */
    public static List<String> lines(final List<String> signs) {
        return signs.isEmpty()
                ? List.of()
                : List.of("still warming up: " + String.join("; ", signs) + ": use a longer --warmup");
    }

    /** {@return the signs that a saved run has} */
    public static List<String> signsIn(final JsonObject run) {
        return Members.texts(Members.object(run, MEMBER), SIGNS);
    }
}
