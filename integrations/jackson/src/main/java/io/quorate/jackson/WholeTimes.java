package io.quorate.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.DateDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.DateSerializer;
import com.fasterxml.jackson.datatype.jsr310.ser.ZonedDateTimeSerializer;
import java.io.IOException;
import java.sql.Timestamp;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Date;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what Jackson would lose of a time: the zone of a {@code ZonedDateTime}, the day of a {@code java.sql.Date}, and the nanoseconds of a {@code Timestamp}.
 * For a property with a pattern of its own, Jackson takes its usual classes in place of these.
 */
@SuppressWarnings({"serial", "JavaUtilDate"}) // users store these classes; Jackson's serializers are never serialized
final class WholeTimes {

    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern FRACTION = Pattern.compile(":\\d\\d\\.(\\d{4,9})");
    private static final int NANOS_PER_MS = 1_000_000;

    private WholeTimes() {}

    static Module module() {
        return new SimpleModule("quorate-whole-times")
                // Not by WRITE_DATES_WITH_ZONE_ID: that ignores a property's own pattern, which the reader then
                // expects.
                .addSerializer(ZonedDateTime.class, new ZonedDateTimeSerializer(DateTimeFormatter.ISO_ZONED_DATE_TIME))
                .addKeySerializer(ZonedDateTime.class, new ZonedKeyWriter())
                .addSerializer(Timestamp.class, new TimestampWriter())
                .addDeserializer(Date.class, new DateReader())
                .addDeserializer(java.sql.Date.class, new SqlDateReader())
                .addDeserializer(Timestamp.class, new TimestampReader());
    }

    /** Jackson writes the local day of a {@code java.sql.Date}, and would read it as midnight in UTC. It writes a fraction only to milliseconds. */
    private static @Nullable Date whole(final @Nullable Date read, final String text) {
        if (read == null) {
            return null;
        }
        if (DAY.matcher(text).matches()) {
            return java.sql.Date.valueOf(text);
        }
        final Matcher fraction = FRACTION.matcher(text);
        if (!fraction.find()) {
            return read;
        }
        final Timestamp exact = new Timestamp(read.getTime());
        exact.setNanos(Integer.parseInt((fraction.group(1) + "00000").substring(0, 9)));
        return exact;
    }

    private static final class ZonedKeyWriter extends JsonSerializer<ZonedDateTime> {
        @Override
        public void serialize(final ZonedDateTime key, final JsonGenerator out, final SerializerProvider provider)
                throws IOException {
            out.writeFieldName(DateTimeFormatter.ISO_ZONED_DATE_TIME.format(key));
        }
    }

    private static final class TimestampWriter extends DateSerializer {
        @Override
        public void serialize(final Date time, final JsonGenerator out, final SerializerProvider provider)
                throws IOException {
            if (time instanceof Timestamp exact && exact.getNanos() % NANOS_PER_MS != 0) {
                out.writeString(exact.toInstant().toString());
            } else {
                super.serialize(time, out, provider);
            }
        }
    }

    private static final class DateReader extends DateDeserializers.DateDeserializer {
        @Override
        public @Nullable Date deserialize(final JsonParser in, final DeserializationContext context)
                throws IOException {
            final Date read = whole(super.deserialize(in, context), in.getText());
            // A java.sql.Date has no toInstant, which a program may call on a Date.
            return read instanceof java.sql.Date ? new Date(read.getTime()) : read;
        }
    }

    private static final class SqlDateReader extends DateDeserializers.SqlDateDeserializer {
        @Override
        public java.sql.@Nullable Date deserialize(final JsonParser in, final DeserializationContext context)
                throws IOException {
            final java.sql.Date read = super.deserialize(in, context);
            return whole(read, in.getText()) instanceof java.sql.Date day ? day : read;
        }
    }

    private static final class TimestampReader extends DateDeserializers.TimestampDeserializer {
        @Override
        public @Nullable Timestamp deserialize(final JsonParser in, final DeserializationContext context)
                throws IOException {
            final Timestamp read = super.deserialize(in, context);
            return whole(read, in.getText()) instanceof Timestamp exact ? exact : read;
        }
    }
}
