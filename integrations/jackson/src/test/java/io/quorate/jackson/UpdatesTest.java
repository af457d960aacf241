package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.quorate.AtomicMap;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.error.Outcome;
import io.quorate.error.ValidationException;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UpdatesTest {

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Item(String sku, @JsonAlias("cost") double price) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    public interface Method {}

    public record Card(int year) implements Method {}

    public record Note(@JsonAlias("old") Object text) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static class Cart {
        @JsonAlias("credit")
        public Long balance;

        @JsonAlias("top")
        public Item best;

        public Double rate;
        public Method method;
        public Note note;
        public List<Item> items;
        public List<Item> saved;
        public Set<Item> wishes;
        public Map<String, Item> byName;
        public Map<String, Object> free;
    }

    private static byte[] bytes(final String json) {
        return Codec.TEXT.encode(json.replace('\'', '"'));
    }

    private static byte[] update(final Mappers mapper, final String stored, final Consumer<Cart> change) {
        final Codec<Cart> codec = mapper.of(Cart.class);
        final Cart cart = codec.decode(bytes(stored));
        change.accept(cart);
        return codec.encodeUpdate(bytes(stored), cart);
    }

    /** Compares numbers digit for digit, and properties in any order. */
    private static void check(
            final Mappers mapper, final String stored, final Consumer<Cart> change, final String expected)
            throws IOException {
        assertEquals(Json.parse(bytes(expected)), Json.parse(update(mapper, stored, change)), stored);
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepSkippedPropertiesAndDigitsWhenAnotherPropertyChanges(final Mappers mapper) throws IOException {
        final String rest = "'new':{'a':[1.10,1e3,-0.0,123456789012345678901234567890.10,null,'😀']},'none':null,"
                + "'rate':0.10000000000000000001,'free':{'x':1.000000000000000001,'y':[2.50]},"
                + "'byName':{'a':{'sku':'a','price':1,'gift':true}}}";
        check(mapper, "{'balance':1," + rest, cart -> cart.balance++, "{'balance':2," + rest);
        check(
                mapper,
                "{'best':{'sku':'a','price':1.50},'rate':0.50,'new':1}",
                cart -> {
                    cart.best = new Item("b", 1.5);
                    cart.rate = 0.75;
                },
                "{'best':{'sku':'b','price':1.50},'rate':0.75,'new':1}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotBringAPropertyBackWhenItWasReadOrCleared(final Mappers mapper) throws IOException {
        check(mapper, "{'credit':5,'new':1}", cart -> cart.balance = null, "{'new':1}");
        check(mapper, "{'credit':null,'new':1}", cart -> cart.balance = 6L, "{'balance':6,'new':1}");
        check(mapper, "{'best':{'sku':'a','cost':1},'new':1}", cart -> cart.best = null, "{'new':1}");
        check(mapper, "{'free':{'a':1,'b':2},'new':1}", cart -> cart.free.remove("a"), "{'free':{'b':2},'new':1}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepAnAliasUntilItsPropertyChanges(final Mappers mapper) throws IOException {
        final String stored = "{'credit':1,'top':{'sku':'a','cost':1.10}}";
        check(mapper, stored, cart -> cart.balance++, "{'balance':2,'top':{'sku':'a','cost':1.10}}");
        check(mapper, stored, cart -> cart.best = new Item("a", 2), "{'credit':1,'best':{'sku':'a','price':2.0}}");
        check(mapper, "{'note':{'old':'a'}}", cart -> cart.note = new Note("b"), "{'note':{'text':'b'}}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheRootsUnknownNamesWhenItIsWrittenBehindItsType(final Mappers mapper) {
        assertEquals(
                "[\"card\",{\"year\":2,\"bank\":\"b\"}]",
                Codec.TEXT.decode(
                        mapper.of(Method.class).encodeUpdate(bytes("['card',{'year':1,'bank':'b'}]"), new Card(2))));
    }

    @ParameterizedTest
    @EnumSource
    void shouldStoreTheNewOrderWhenOnlyThatOfAMapChanges(final Mappers mapper) {
        final byte[] json =
                update(mapper, "{'free':{'a':1,'b':2},'new':1}", cart -> cart.free.put("a", cart.free.remove("a")));

        assertEquals(
                List.of("b", "a"),
                List.copyOf(mapper.of(Cart.class).decode(json).free.keySet()));
    }

    private static String item(final int id) {
        return "{'sku':'s" + id + "','price':" + id % 3 + ".10,'mark':" + id + "}";
    }

    @ParameterizedTest
    @EnumSource
    void shouldChangeAListWhenNoSkippedPropertyLosesItsPlace(final Mappers mapper) throws IOException {
        check(
                mapper,
                "{'items':[" + item(1) + ",{'sku':'b','price':2.0}," + item(2) + "]}",
                cart -> {
                    cart.items.set(1, new Item("c", 2));
                    Collections.reverse(cart.items);
                    cart.items.add(0, new Item("d", 3));
                },
                "{'items':[{'sku':'d','price':3.0}," + item(2) + ",{'sku':'c','price':2.0}," + item(1) + "]}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhenAPartThatIsNotWholeChangesMovesOrGoes(final Mappers mapper) {
        final String stored =
                "{'best':" + item(1) + ",'items':[" + item(2) + "],'byName':{'SECRET':" + item(3) + ",'b':" + item(4)
                        + "},'method':['card',{'year':1,'bank':'b'}],'saved':[{'sku':'a','price':1},{'sku':'a','price':1,'mark':2}]}";
        final List<Map.Entry<String, Consumer<Cart>>> updates = List.of(
                Map.entry("best", cart -> cart.best = new Item("other", 1.1)),
                Map.entry("best", cart -> cart.best = null),
                Map.entry("method", cart -> cart.method = new Card(2)),
                Map.entry("items", cart -> cart.items.set(0, new Item("s2", 9))),
                Map.entry("items", cart -> cart.items.clear()),
                Map.entry("items", cart -> cart.items.add(cart.best)),
                Map.entry("saved", cart -> cart.saved.remove(0)),
                Map.entry("byName", cart -> cart.byName.put("b", cart.byName.put("SECRET", cart.byName.get("b")))),
                Map.entry("byName", cart -> cart.byName.put("c", cart.byName.remove("SECRET"))));

        for (final Map.Entry<String, Consumer<Cart>> change : updates) {
            final String refusal = assertThrows(
                            ValidationException.class, () -> update(mapper, stored, change.getValue()), change.getKey())
                    .getMessage();
            assertTrue(refusal.contains("its property \"" + change.getKey() + "\" "), refusal);
            assertTrue(refusal.contains("@JsonAnySetter") && refusal.contains("@JsonIgnoreProperties"), refusal);
        }
    }

    @JsonIgnoreProperties("mark")
    public record Dropping(String sku) {}

    public static class Carrying {
        public String sku;

        @JsonAnySetter
        @JsonAnyGetter
        final Map<String, Object> unknown = new LinkedHashMap<>();
    }

    @JsonIgnoreProperties("gone")
    public record Cured(List<Dropping> dropping, List<Carrying> carrying) {}

    @ParameterizedTest
    @EnumSource
    void shouldUpdateWhenTheClassFollowsTheAdviceOfTheRefusal(final Mappers mapper) throws IOException {
        final byte[] stored =
                bytes("{'dropping':[{'sku':'a','mark':1}],'carrying':[{'sku':'a','mark':1}],'gone':1,'new':1}");
        final List<Carrying> carrying = mapper.of(Cured.class).decode(stored).carrying();
        carrying.get(0).sku = "b";

        assertEquals(
                Json.parse(bytes("{'dropping':[{'sku':'b'}],'carrying':[{'sku':'b','mark':1}],'new':1}")),
                Json.parse(
                        mapper.of(Cured.class).encodeUpdate(stored, new Cured(List.of(new Dropping("b")), carrying))));
    }

    @Test
    void shouldKeepEachElementsOwnWhenALongSetHasAnotherOrderThanIsStored() throws IOException {
        final String elements =
                IntStream.range(0, 5_000).mapToObj(UpdatesTest::item).collect(Collectors.joining(","));

        final Json.Fields result = (Json.Fields) Json.parse(
                update(Mappers.DEFAULT, "{'wishes':[" + elements + "]}", cart -> cart.wishes.add(new Item("new", 1))));

        assertEquals(
                new HashSet<>((List<?>) Json.parse(bytes("[" + elements + ",{'sku':'new','price':1.0}]"))),
                new HashSet<>((List<?>) result.get("wishes")));
    }

    @Test
    void shouldKeepOrChangeNothingWhenAnOlderClassUpdatesAKey() {
        try (QuorateClient client = QuorateClient.connect("quorate+embedded://")) {
            final Codec<Cart> codec = JacksonCodec.of(Cart.class);
            final AtomicMap<Cart> carts = client.atomic().map("carts", codec);
            client.atomic().put("carts/1", Codec.TEXT.decode(bytes("{'items':[" + item(1) + "],'locked':true}")));

            client.atomic()
                    .async()
                    .map("carts", codec)
                    .update("1", cart -> cart)
                    .join();
            final String stored = client.atomic().get("carts/1").text();
            final ValidationException refusal = assertThrows(
                    ValidationException.class,
                    () -> carts.update("1", cart -> {
                        cart.items.set(0, new Item("s1", 2));
                        return cart;
                    }));

            assertTrue(stored.contains("\"locked\":true"), stored);
            assertEquals(Outcome.NOT_APPLIED, refusal.outcome());
            assertTrue(refusal.getMessage().contains("\"items\""), refusal.getMessage());
            assertEquals(stored, client.atomic().get("carts/1").text());

            carts.put("1", carts.get("1").orElseThrow());
            assertFalse(client.atomic().get("carts/1").text().contains("locked"));
        }
    }
}
