package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Codec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records, Lombok's classes and JPA's entities. The fixture has a line for each, as 0.9.0 wrote it and read it back whole. */
@Tag("slow")
@Tag("full")
class OrdinaryClassesTest {

    private static String resource(final String name) throws IOException {
        try (InputStream in = OrdinaryClassesTest.class.getResourceAsStream(name)) {
            return Codec.TEXT.decode(in.readAllBytes());
        }
    }

    @Test
    @SuppressWarnings("unchecked") // the codec is that of the value's class
    void shouldWriteAndReadTheSameJsonWhenTheLastReleaseStoredAClassWhole(@TempDir final Path folder) throws Exception {
        final List<?> values = CompiledClasses.samplesOf(
                resource("/ordinary-classes.txt"),
                folder,
                "-processor",
                "lombok.launch.AnnotationProcessorHider$AnnotationProcessor");
        final List<String> stored =
                resource("/ordinary-classes-0.9.0.jsonl").lines().toList();

        assertEquals(stored.size(), values.size());
        for (int i = 0; i < values.size(); i++) {
            final Object value = values.get(i);
            final Codec<Object> codec = JacksonCodec.of((Class<Object>) value.getClass());
            final byte[] json = Codec.TEXT.encode(stored.get(i));

            assertEquals(Json.parse(json), Json.parse(codec.encode(value)));
            assertEquals(CompiledClasses.describe(value), CompiledClasses.describe(codec.decode(json)));
            assertEquals(Json.parse(json), Json.parse(codec.encodeUpdate(json, codec.decode(json))));
            Mappers.OWN.of((Class<Object>) value.getClass()).encode(value);
        }
    }
}
