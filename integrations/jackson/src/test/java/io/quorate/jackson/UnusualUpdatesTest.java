package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.quorate.Codec;
import io.quorate.error.ValidationException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Updates of classes that do not write what they have read. */
class UnusualUpdatesTest {
    private static final AtomicLong TICKS = new AtomicLong();

    public enum Status {
        OPEN,
        UNKNOWN;

        @JsonCreator
        static Status of(final String name) {
            return name.equals("OPEN") ? OPEN : UNKNOWN;
        }
    }

    /** Each write differs, as with a random IV. */
    public static final class Secret {
        private final String text;

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Secret(final String sealed) {
            text = sealed.substring(sealed.indexOf(':') + 1);
        }

        @JsonValue
        String sealed() {
            return TICKS.incrementAndGet() + ":" + text;
        }
    }

    public static class Tag {
        public String name;
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static class Job {
        public String id;
        public String doneBy;
        public Secret secret;
        public Set<Tag> tags;
    }

    public static class Loan {
        public int due;

        public int getDaysLeft() {
            return due - 1;
        }

        public int getHoursLeft() {
            return 24 * getDaysLeft();
        }
    }

    public record Book(@JsonAlias("title") String name) {}

    public record Author(String name) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", defaultImpl = Other.class)
    @JsonSubTypes(@JsonSubTypes.Type(value = Other.class, name = "other"))
    public interface Payment {}

    public record Other(int cents) implements Payment {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    @JsonPropertyOrder({"x", "y"})
    public static class Point {
        public int x;
        public int y;
    }

    public static class User {
        public String email;

        public String getDomain() {
            return email.substring(email.indexOf('@') + 1);
        }
    }

    /** Reads an old price in cents as one in whole units. */
    public record Price(String unit, long amount) {
        public Price {
            amount = unit.equals("cents") ? amount / 100 : amount;
            unit = "whole";
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static class Office {
        public Integer n;
        public Status status;
        public Job current;
        public List<Job> queue;
        public List<Job> done;
        public List<Loan> loans;
        public Book book;
        public Author author;
        public Payment payment;
        public Point point;
        public User user;
        public Price price;
    }

    private static byte[] bytes(final String json) {
        return Codec.TEXT.encode(json.replace('\'', '"'));
    }

    private static Json.Fields update(final Mappers mapper, final String stored, final Consumer<Office> change)
            throws IOException {
        final Codec<Office> codec = mapper.of(Office.class);
        final Office office = codec.decode(bytes(stored));
        change.accept(office);
        return (Json.Fields) Json.parse(codec.encodeUpdate(bytes(stored), office));
    }

    private static void check(
            final Mappers mapper, final String stored, final Consumer<Office> change, final String expected)
            throws IOException {
        assertEquals(Json.parse(bytes(expected)), update(mapper, stored, change), stored);
    }

    private static void checkBeside(final Mappers mapper, final String stored, final String expected)
            throws IOException {
        check(mapper, "{" + stored + "}", office -> office.n = 1, "{'n':1," + expected + "}");
    }

    private static String listOf(final int size, final IntFunction<String> element) {
        return IntStream.range(0, size).mapToObj(element).collect(Collectors.joining(",", "[", "]"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepAStoredValueWhenItsReaderKnowsOnlyADefault(final Mappers mapper) throws IOException {
        final String newer = "'status':'LOCKED','payment':{'type':'voucher','cents':1,'code':'c'}";
        checkBeside(mapper, newer, newer);
        check(mapper, "{'status':'LOCKED'}", office -> office.status = Status.OPEN, "{'status':'OPEN'}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldWriteTheNewFormWhenTheStoredOneWouldChangeTheValue(final Mappers mapper) throws IOException {
        check(
                mapper,
                "{'price':{'unit':'cents','amount':500,'new':1}}",
                office -> office.price = new Price("whole", 7),
                "{'price':{'unit':'whole','amount':7,'new':1}}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepEachElementsOwnWhenDerivedPropertiesHaveShifted(final Mappers mapper) throws IOException {
        final String loan = "{'due':%d,'daysLeft':%d,'hoursLeft':%d,'mark':%1$d}";
        checkBeside(
                mapper,
                "'loans':" + listOf(20, i -> loan.formatted(i, i, 24 * i)),
                "'loans':" + listOf(20, i -> loan.formatted(i, i - 1, 24 * (i - 1))));
    }

    @ParameterizedTest
    @EnumSource
    void shouldKnowAnUnchangedElementWhenEachWriteOfItDiffers(final Mappers mapper) throws IOException {
        final String tags = listOf(10, i -> "{'name':'t" + i + "'}");
        final String stored = "{'queue':[{'id':'a','secret':'0:4111','tags':" + tags + ",'mark':'a'}]}";

        final List<?> queue =
                (List<?>) update(mapper, stored, office -> office.n = 1).get("queue");

        assertEquals("a", ((Json.Fields) queue.get(0)).get("mark"));
        assertThrows(
                ValidationException.class,
                () -> update(mapper, stored, office -> office.queue.get(0).secret = new Secret("5500")));
    }

    @ParameterizedTest
    @EnumSource
    void shouldTellClassesApartWhenTheyWriteTheSameNames(final Mappers mapper) throws IOException {
        final String author = ",'author':{'name':'a','title':'Dr'}";
        checkBeside(mapper, "'book':{'title':'b'}" + author, "'book':{'name':'b'}" + author);
    }

    @ParameterizedTest
    @EnumSource
    void shouldUpdateWhenADerivedGetterFailsOnTheStoredValue(final Mappers mapper) throws IOException {
        final Consumer<Office> fill = office -> office.user.email = "a@b";
        check(mapper, "{'user':{}}", fill, "{'user':{'email':'a@b','domain':'b'}}");
        assertThrows(ValidationException.class, () -> update(mapper, "{'user':{'new':1}}", fill));
    }

    private static final String JOBS = "{'current':{'id':'a','mark':'a'},'queue':[{'id':'b','mark':'b'}],'done':[]}";

    @ParameterizedTest
    @EnumSource
    void shouldMoveSkippedPropertiesWhenAnElementTakesAName(final Mappers mapper) throws IOException {
        check(
                mapper,
                JOBS,
                office -> {
                    office.done.add(office.current);
                    office.current = office.queue.remove(0);
                },
                "{'current':{'id':'b','mark':'b'},'queue':[],'done':[{'id':'a','mark':'a'}]}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhenSkippedPropertiesCouldBeLostOrMisplaced(final Mappers mapper) {
        final Map<String, Consumer<Office>> updates = Map.of(
                JOBS,
                office -> {
                    office.done.add(office.current);
                    office.current = new Job();
                },
                JOBS + " ",
                office -> {
                    office.done.add(office.queue.remove(0));
                    office.done.get(0).doneBy = "me";
                },
                JOBS + "  ",
                office -> {
                    office.current = office.queue.remove(0);
                    office.current.doneBy = "me";
                },
                "{'point':[1,2,3]}",
                office -> office.n = 1);

        updates.forEach((stored, change) -> {
            final String refusal = assertThrows(ValidationException.class, () -> update(mapper, stored, change), stored)
                    .getMessage();
            assertTrue(refusal.endsWith("put the whole value to drop them"), refusal);
        });
    }
}
