package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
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

        public void setCents(final long cents) {
            balance = cents / 100;
        }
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
                "{'best':{'sku':'a','price':1.50,'gift':true},'method':['card',{'year':1,'bank':'b'}],'rate':0.50}",
                cart -> {
                    cart.best = new Item("b", 1.5);
                    cart.method = new Card(2);
                    cart.rate = 0.75;
                },
                "{'best':{'sku':'b','price':1.50,'gift':true},'method':['card',{'year':2,'bank':'b'}],'rate':0.75}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotBringAPropertyBackWhenItWasReadOrCleared(final Mappers mapper) throws IOException {
        check(mapper, "{'credit':5,'new':1}", cart -> cart.balance = null, "{'new':1}");
        check(mapper, "{'credit':null,'new':1}", cart -> cart.balance = 6L, "{'balance':6,'new':1}");
        check(mapper, "{'cents':500,'new':1}", cart -> cart.balance++, "{'balance':6,'new':1}");
        check(mapper, "{'best':{'sku':'a','price':1,'gift':true},'new':1}", cart -> cart.best = null, "{'new':1}");
        check(mapper, "{'note':{'old':'a','new':1}}", cart -> {}, "{'note':{'text':'a','new':1}}");
        check(mapper, "{'free':{'a':1,'b':2},'new':1}", cart -> cart.free.remove("a"), "{'free':{'b':2},'new':1}");
        check(
                mapper,
                "{'top':{'sku':'a','cost':1.10,'gift':true}}",
                cart -> cart.balance = 1L,
                "{'balance':1,'best':{'sku':'a','price':1.10,'gift':true}}");
    }

    private static String item(final int id) {
        return "{'sku':'s" + id + "','price':" + id % 3 + ".10,'mark':" + id + "}";
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepThePropertiesOfElementsWhenTheyMove(final Mappers mapper) throws IOException {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        for (int round = 0; round < 100; round++) {
            final List<Integer> ids = IntStream.range(0, 12).boxed().collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(ids, random);
            final String stored = "{'items':"
                    + ids.subList(0, 4).stream().map(UpdatesTest::item).toList()
                    + ",'saved':"
                    + ids.subList(4, 6).stream().map(UpdatesTest::item).toList()
                    + ",'wishes':"
                    + ids.subList(6, 12).stream().map(UpdatesTest::item).toList() + "}";
            final int count = random.nextInt(13);

            final Json.Fields result = (Json.Fields) Json.parse(update(mapper, stored, cart -> {
                final List<Item> all = new ArrayList<>(cart.items);
                all.addAll(cart.saved);
                all.addAll(cart.wishes);
                Collections.shuffle(all, random);
                cart.items = all.subList(0, count / 3);
                cart.saved = all.subList(count / 3, count / 2);
                cart.wishes = new HashSet<>(all.subList(count / 2, count));
            }));

            final List<?> elements = result.values().stream()
                    .flatMap(list -> ((List<?>) list).stream())
                    .toList();
            assertEquals(count, elements.size(), "seed " + seed);
            for (final Object element : elements) {
                final String sku = (String) ((Json.Fields) element).get("sku");
                assertEquals(Json.parse(bytes(item(Integer.parseInt(sku.substring(1))))), element, "seed " + seed);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldChangeAListWhenNoSkippedPropertyLosesItsPlace(final Mappers mapper) throws IOException {
        check(
                mapper,
                "{'items':[" + item(1) + ",{'sku':'b','price':2.000000000000000000001}]}",
                cart -> {
                    cart.items.set(1, new Item("c", 2));
                    cart.items.add(0, new Item("d", 3));
                },
                "{'items':[{'sku':'d','price':3.0}," + item(1) + ",{'sku':'c','price':2.000000000000000000001}]}");
        check(
                mapper,
                "{'byName':{'a':" + item(1) + "}}",
                cart -> cart.byName.put("b", cart.byName.remove("a")),
                "{'byName':{'b':" + item(1) + "}}");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhenThePlaceOfASkippedPropertyCannotBeTold(final Mappers mapper) {
        final String twins = "[{'sku':'a','price':1,'mark':1},{'sku':'a','price':1,'mark':2}]";
        final Map<String, Consumer<Cart>> updates = Map.of(
                "{'items':[" + item(1) + "]}", cart -> cart.items.set(0, new Item("other", 1.1)),
                "{'items':[" + item(2) + "]}",
                        cart -> cart.saved =
                                List.of(new Item(cart.items.remove(0).sku(), 9)),
                "{'items':" + twins + "}", cart -> cart.items.remove(0),
                "{'wishes':" + twins + "}", cart -> cart.balance = 1L);

        updates.forEach((stored, change) -> {
            final ValidationException refusal =
                    assertThrows(ValidationException.class, () -> update(mapper, stored, change), stored);
            assertTrue(refusal.getMessage().endsWith("put the whole value to drop them"), refusal.getMessage());
        });
    }

    @Test
    void shouldReadFewTimesWhenALongListHasAliasesAndSkippedProperties() throws IOException {
        final String elements = IntStream.range(0, 5_000)
                .mapToObj(id -> "{'sku':'s" + id + "','cost':1.5,'mark':" + id + "}")
                .collect(Collectors.joining(","));

        check(
                Mappers.DEFAULT,
                "{'items':[" + elements + "]}",
                cart -> cart.balance = 1L,
                "{'balance':1,'items':[" + elements.replace("cost", "price") + "]}");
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
