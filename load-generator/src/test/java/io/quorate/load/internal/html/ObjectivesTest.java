package io.quorate.load.internal.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.load.internal.report.JsonText;
import io.quorate.load.internal.report.ObjectiveText;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.slo.ObjectiveResult;
import io.quorate.load.internal.slo.Observed;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectivesTest {

    @ParameterizedTest
    @CsvSource({
        "p99<10ms,'',100,10e6",
        "get:p99.9<50us,get,1000,50e3",
        "put:p50<2s,put,2,2e9",
        "p99.99<1.5ms,'',10000,1.5e6"
    })
    void shouldPlaceAPercentile(final String text, final String type, final double x, final double ns) {
        final JsonObject place = judged(text, true, "1 ms").getAsJsonObject("place");

        assertEquals(type, place.get("type").getAsString());
        assertEquals(x, place.get("x").getAsDouble(), x * 1e-9);
        assertEquals(ns, place.get("ns").getAsDouble(), 1e-3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"errors<0.1%", "max<1s", "throughput>950"})
    void shouldShowWithoutAPlaceWhatIsNoPercentile(final String text) {
        final JsonObject shown = judged(text, true, "1");
        assertEquals(text, shown.get("text").getAsString());
        assertFalse(shown.has("place"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTellWhetherItWasMet(final boolean passed) {
        final JsonObject objective = judged("p99<5ms", passed, "7.1 ms");

        assertEquals(passed, objective.get("passed").getAsBoolean());
        assertEquals("7.1 ms", objective.get("measured").getAsString());
    }

    @Test
    void shouldNotCallMissedWhatWasNotJudged() {
        final ObjectiveResult unjudged =
                Objective.parse("p99<5ms").get(0).judge(Observed.of((type, outcome) -> null, type -> 0, 0));

        assertEquals(List.of("slo p99<5ms: not judged, no operations"), ObjectiveText.lines(List.of(unjudged)));
        assertFalse(shown(unjudged).get("judged").getAsBoolean());
        assertFalse(judged("p99<5ms", false, "7.1 ms").has("judged"));
    }

    @Test
    void shouldShowWhatALaterVersionAsksFor() {
        final JsonArray shown = Objectives.of(JsonParser.parseString(
                        "{\"objectives\": [{\"text\": \"outside-faults:p99<5ms\", \"passed\": true}, {}, 3]}")
                .getAsJsonObject());

        assertEquals("[{\"text\":\"outside-faults:p99<5ms\",\"passed\":true}]", shown.toString());
    }

    /** An objective as {@code run.json} records it. */
    private static JsonObject judged(final String text, final boolean passed, final String measured) {
        return shown(new ObjectiveResult(Objective.parse(text).get(0), measured, passed, 3, 1_000));
    }

    private static JsonObject shown(final ObjectiveResult result) {
        final String run = JsonText.of(Map.of("objectives", ObjectiveText.members(List.of(result))));
        return Objectives.of(JsonParser.parseString(run).getAsJsonObject())
                .get(0)
                .getAsJsonObject();
    }
}
