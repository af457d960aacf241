package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.quorate.Codec;
import io.quorate.error.ValidationException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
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

    public record Author(String name, String shown) {
        public Author {
            shown = shown == null ? name : shown;
        }
    }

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
        public Set<Status> states;
        public List<Job> queue;

        @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
        public List<Tag> numbered;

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
    void shouldKeepAPartWhenItsReaderLosesElementsOrConvertsThem(final Mappers mapper) throws IOException {
        final String stored = "'states':['OPEN','LOCKED','GONE'],'point':[1,2,3],'price':{'unit':'cents','amount':500}";
        checkBeside(mapper, stored, stored);
    }

    @ParameterizedTest
    @EnumSource
    void shouldChangeAnElementWhenOnlyDerivedOrEncryptedPropertiesAreStoredDifferently(final Mappers mapper)
            throws IOException {
        check(
                mapper,
                "{'loans':[{'due':5,'daysLeft':9,'hoursLeft':216}]}",
                office -> office.loans.get(0).due = 2,
                "{'loans':[{'due':2,'daysLeft':1,'hoursLeft':24}]}");

        final String tags = listOf(10, i -> "{'name':'t" + i + "'}");
        final String stored = "{'queue':[{'id':'a','secret':'0:4111','tags':" + tags + "}],'new':1}";
        final Json.Fields result = update(mapper, stored, office -> office.queue.get(0).id = "b");
        assertEquals("b", ((Json.Fields) ((List<?>) result.get("queue")).get(0)).get("id"));
        assertTrue(result.containsKey("new"));
    }

    @ParameterizedTest
    @EnumSource
    void shouldWriteADefaultOnlyWhenItWouldOtherwiseChange(final Mappers mapper) throws IOException {
        checkBeside(mapper, "'author':{'name':'a'}", "'author':{'name':'a'}");
        check(
                mapper,
                "{'author':{'name':'a'}}",
                office -> office.author = new Author("b", "a"),
                "{'author':{'name':'b','shown':'a'}}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldTakeAnAliasOnlyForItsOwnClassWhenAnotherDoesNotKnowThatName(final Mappers mapper) throws IOException {
        final String stored = "{'book':{'title':'b'},'author':{'name':'a','title':'Dr'}}";
        check(
                mapper,
                stored,
                office -> office.book = new Book("c"),
                "{'book':{'name':'c'},'author':{'name':'a','title':'Dr'}}");
        assertThrows(
                ValidationException.class,
                () -> update(mapper, stored, office -> office.author = new Author("c", "c")));
    }

    @ParameterizedTest
    @EnumSource
    void shouldUpdateWhenADerivedGetterFailsOnTheStoredValue(final Mappers mapper) throws IOException {
        final Consumer<Office> fill = office -> office.user.email = "a@b";
        check(mapper, "{'user':{}}", fill, "{'user':{'email':'a@b','domain':'b'}}");
        assertThrows(ValidationException.class, () -> update(mapper, "{'user':{'new':1}}", fill));
    }

    public static class Filled {
        private final List<Tag> tagList = new ArrayList<>();

        public List<Tag> getTags() {
            return tagList;
        }
    }

    @Test
    void shouldRefuseWhenAChangedElementIsInAListThatIsReadThroughItsGetter() {
        final Codec<Filled> codec = JacksonCodec.of(Filled.class);
        final byte[] stored = bytes("{'tags':[{'name':'a','mark':1}]}");
        final Filled filled = codec.decode(stored);
        filled.getTags().get(0).name = "b";

        assertThrows(ValidationException.class, () -> codec.encodeUpdate(stored, filled));
    }

    public record Edge(List<Integer> ends, List<String> labels) {}

    public record Graph(Set<Edge> edges) {}

    @ParameterizedTest
    @EnumSource
    void shouldChangeASetWhenItsElementsDifferOnlyInNestedParts(final Mappers mapper) {
        final Codec<Graph> codec = mapper.of(Graph.class);
        final byte[] stored = bytes("{'edges':"
                + listOf(400, i -> "{'ends':[" + -i / 2 + "],'labels':" + listOf(i % 2, one -> "'a'") + "}") + "}");
        final Graph graph = codec.decode(stored);
        graph.edges().add(new Edge(List.of(), List.of()));

        assertEquals(graph, codec.decode(codec.encodeUpdate(stored, graph)));
    }

    @ParameterizedTest
    @EnumSource
    void shouldNumberObjectsAnewWhenTheValueIsWhole(final Mappers mapper) throws IOException {
        check(
                mapper,
                "{'numbered':[{'@id':1,'name':'a'}, {'@id':2,'name':'b'}]}",
                office -> office.numbered.remove(0),
                "{'numbered':[{'@id':1,'name':'b'}]}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhenWhatTheClassDoesNotReadCouldBeLostOrMisplaced(final Mappers mapper) {
        final Map<String, Consumer<Office>> updates = Map.of(
                "{'point':[1,2,3]}", office -> office.point.x = 5,
                "{'states':['LOCKED']}", office -> office.states.add(Status.OPEN),
                "{'price':{'unit':'cents','amount':500}}", office -> office.price = new Price("whole", 7),
                "{'queue':[{'id':'a','secret':'0:4111','mark':1}]}",
                        office -> office.queue.get(0).secret = new Secret("5500"),
                "{'numbered':[{'@id':1,'name':'a'},{'@id':2,'name':'b'}],'lead':2}",
                        office -> office.numbered.remove(0),
                "{'numbered':[{'@id':1,'name':'a','aliases':[]}]}", office -> office.n = 1,
                "{'numbered':[],'lead':{'@id':1,'name':'a'}}", office -> office.numbered.add(new Tag()));

        updates.forEach((stored, change) ->
                assertThrows(ValidationException.class, () -> update(mapper, stored, change), stored));
    }
}
