package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.quorate.Codec;
import io.quorate.error.ValidationException;
import java.io.File;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.BitSet;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.xml.datatype.DatatypeFactory;
import javax.xml.datatype.XMLGregorianCalendar;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Classes whose state the codec cannot see in fields. */
class JdkClassesTest {

    public static class Holder {
        public Calendar calendar;
        public XMLGregorianCalendar xml;
        public Pattern pattern;
        public BitSet bits;
        public File file;
        public AtomicBoolean flag;
        public Exception failure;
        public Locale locale;
        public TimeZone zone;
        public ZoneId zoneId;
        public Charset charset;
        public UUID id;
        public URI uri;
        public ByteBuffer buffer;
        public OptionalInt count;
    }

    public record Event(JsonNode body) {}

    public record NewerEvent(tools.jackson.databind.JsonNode body) {}

    private static Holder holder(final Consumer<Holder> fill) {
        final Holder holder = new Holder();
        fill.accept(holder);
        return holder;
    }

    private static <V> void assertRefused(final Codec<V> codec, final V value, final String property) {
        final String message = assertThrows(ValidationException.class, () -> codec.encode(value), property)
                .getMessage();
        assertTrue(message.contains("its property \"" + property), message);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhenStateWouldBeLostThatJsonDoesNotShow(final Mappers mapper) {
        final Codec<Holder> codec = mapper.of(Holder.class);
        final GregorianCalendar tokyo =
                GregorianCalendar.from(ZonedDateTime.parse("2031-03-15T07:00+09:00[Asia/Tokyo]"));

        assertRefused(codec, holder(holder -> holder.calendar = tokyo), "calendar");
        assertRefused(
                codec,
                holder(holder ->
                        holder.xml = DatatypeFactory.newDefaultInstance().newXMLGregorianCalendar(tokyo)),
                "xml");
        assertRefused(
                codec, holder(holder -> holder.pattern = Pattern.compile("spam", Pattern.CASE_INSENSITIVE)), "pattern");
        assertRefused(codec, holder(holder -> holder.file = new File("relative")), "file");
        assertRefused(codec, holder(holder -> holder.bits = BitSet.valueOf(new long[] {5})), "bits");
    }

    @ParameterizedTest
    @EnumSource
    void shouldStoreWhenAllStateComesBack(final Mappers mapper) {
        final Holder holder = new Holder();
        holder.calendar = new GregorianCalendar(TimeZone.getTimeZone("Etc/UTC"));
        holder.pattern = Pattern.compile("(?i)spam");
        holder.file = new File("absolute").getAbsoluteFile();
        holder.xml = DatatypeFactory.newDefaultInstance().newXMLGregorianCalendar("2031-03-15T07:00:00Z");
        holder.flag = new AtomicBoolean(true);
        holder.failure = new Exception("why");
        holder.locale = Locale.GERMANY;
        holder.zone = TimeZone.getTimeZone("Asia/Tokyo");
        holder.zoneId = ZoneId.of("Asia/Tokyo");
        holder.charset = StandardCharsets.UTF_8;
        holder.id = new UUID(1, 2);
        holder.uri = URI.create("urn:a");
        holder.buffer = ByteBuffer.allocateDirect(1).put((byte) 1).flip();
        holder.count = OptionalInt.of(1);

        final Holder back =
                mapper.of(Holder.class).decode(mapper.of(Holder.class).encode(holder));

        assertTrue(back.pattern.matcher("SPAM").matches());
        assertEquals(holder.calendar.get(Calendar.HOUR_OF_DAY), back.calendar.get(Calendar.HOUR_OF_DAY));
        assertEquals("why", back.failure.getMessage());
    }

    @Test
    void shouldRefuseANodeOnlyWhenItsDigitsWouldChange() {
        final Codec<Event> codec = JacksonCodec.of(Event.class);
        final JsonNodeFactory nodes = JsonNodeFactory.instance;
        final JsonNode whole = nodes.objectNode()
                .put("a", 1L)
                .put("b", 0.1f)
                .put("c", new BigDecimal("5.5"))
                .put("d", "5.00")
                .putNull("e");

        assertEquals(
                whole.toString(),
                codec.decode(codec.encode(new Event(whole))).body().toString());
        assertRefused(codec, new Event(nodes.objectNode().put("price", new BigDecimal("5.00"))), "body");
        assertRefused(codec, new Event(nodes.arrayNode().add(new BigDecimal("1.000000000000000001"))), "body");
        assertRefused(
                Mappers.JACKSON_3.of(NewerEvent.class),
                new NewerEvent(tools.jackson.databind.node.JsonNodeFactory.instance.numberNode(new BigDecimal("5.00"))),
                "body");
    }

    @Test
    void shouldReadAValueWhenItWasStoredBeforeSuchValuesWereRefused() {
        final Holder back = JacksonCodec.of(Holder.class)
                .decode(Codec.TEXT.encode("{\"calendar\":\"2031-03-14T22:00:00.000+00:00\",\"pattern\":\"spam\"}"));

        assertEquals(14, back.calendar.get(Calendar.DAY_OF_MONTH));
        assertEquals("spam", back.pattern.pattern());
    }
}
