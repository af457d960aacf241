package io.quorate.comparison.internal.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import io.quorate.comparison.internal.rounds.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsTest {

    @Test
    void shouldWriteTheOtherFiguresWhenOneIsNotFinite(@TempDir final Path folder) throws IOException {
        final Path file = folder.resolve("results.json");
        final List<Object> rows =
                List.of(Map.of("ratio", Double.POSITIVE_INFINITY, "rate", 1.5), new Spread(2.5, 1, Double.NaN));

        new Results().section("rows", rows, true).write(file);

        assertEquals(
                JsonParser.parseString("[{'rate': 1.5}, {'median': 2.5, 'min': 1.0}]"),
                JsonParser.parseString(Files.readString(file)).getAsJsonObject().get("rows"));
    }
}
