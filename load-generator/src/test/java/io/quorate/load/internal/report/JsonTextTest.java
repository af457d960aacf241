package io.quorate.load.internal.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTextTest {

    @Test
    void shouldWriteMembersInOrderWhenTheyAreNested() {
        final Map<String, Object> all = new LinkedHashMap<>();
        all.put("map", Map.of("list", List.of(1L, 2.5, true, "x", List.of(), Map.of())));
        all.put("nothing", null);
        all.put("listed", Arrays.asList(null, 3));
        all.put("ms", BigDecimal.valueOf(5, 6));
        all.put("nan", Double.NaN);
        all.put("read", JsonParser.parseString("{\"a\": 1.50}"));
        final String expected = "{\"map\":{\"list\":[1,2.5,true,\"x\",[],{}]},\"nothing\":null,\"listed\":[null,3],"
                + "\"ms\":0.000005,\"nan\":null,\"read\":{\"a\":1.50}}";

        assertEquals(expected, JsonText.line(all));
        assertEquals(JsonParser.parseString(expected), JsonParser.parseString(JsonText.of(all)));
        assertEquals("{\n  \"a\": 1\n}\n", JsonText.of(Map.of("a", 1)));
    }

    @Test
    void shouldWriteTextThatCanBeEncodedWhenHalfAPairIsInIt() {
        final String text = "\"\\\n\t\u0000 é <a> \ud83d\ude00 half \ud83d";
        final String json = JsonText.line(Map.of("text", text));

        assertEquals(json, new String(json.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
        assertEquals(
                text, JsonParser.parseString(json).getAsJsonObject().get("text").getAsString());
    }
}
