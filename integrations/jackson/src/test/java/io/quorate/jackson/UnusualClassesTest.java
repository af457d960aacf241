package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.error.UndecodableValueException;
import io.quorate.error.ValidationException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Classes whose getters and fields do not correspond, as generators and frameworks write them. */
class UnusualClassesTest {
    private static final AtomicLong TICKS = new AtomicLong();

    public static class Generated {
        @JsonIgnore
        private final Map<String, Object> more = new HashMap<>();

        @JsonAnyGetter
        public Map<String, Object> getMore() {
            return more;
        }

        @JsonAnySetter
        public void add(final String name, final Object value) {
            more.put(name, value);
        }
    }

    public static class Unmapped {
        private transient RefusalsTest.Payment payment;

        public RefusalsTest.Payment getPayment() {
            return payment;
        }

        public void setPayment(final RefusalsTest.Payment payment) {
            this.payment = payment;
        }
    }

    public record Event(Map<String, Object> details) {}

    public static class Rights {
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public Map<String, Boolean> may = new TreeMap<>(Map.of("read", true, "write", false));
    }

    public static class Vector {
        private final int x;

        public Vector(final String text) {
            x = Integer.parseInt(text);
        }

        public Vector getNegated() {
            return new Vector(Integer.toString(-x));
        }

        @Override
        public String toString() {
            return Integer.toString(x);
        }
    }

    public static class Place {
        @JsonSerialize(using = ToStringSerializer.class)
        public Vector at = new Vector("3");
    }

    public static class Customer {
        public List<Order> orders = new ArrayList<>();
    }

    public static class Order {
        private String card = "4111";
        private boolean dirty;

        @JsonIgnoreProperties("orders")
        public Customer customer;

        @JsonIgnore
        public boolean isDirty() {
            return dirty;
        }

        public String getCard() {
            return TICKS.incrementAndGet() + ":" + card;
        }

        public void setCard(final String sealed) {
            card = sealed.substring(sealed.indexOf(':') + 1);
        }
    }

    private static <V> void assertRefused(final Mappers mapper, final Class<V> type, final V value) {
        assertThrows(ValidationException.class, () -> mapper.of(type).encode(value), type::getName);
    }

    private static <V> V back(final Mappers mapper, final Class<V> type, final V value) {
        return mapper.of(type).decode(mapper.of(type).encode(value));
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhenALossHidesBehindAnIgnoredFieldOrInAMap(final Mappers mapper) {
        final Generated generated = new Generated();
        generated.add("rate", new BigDecimal("1.000000000000000001"));
        assertRefused(mapper, Generated.class, generated);

        final Unmapped unmapped = new Unmapped();
        unmapped.setPayment(new RefusalsTest.Refund());
        assertRefused(mapper, Unmapped.class, unmapped);

        assertRefused(mapper, Event.class, new Event(Map.of("mean", Double.NaN, "count", 0)));

        final Rights rights = new Rights();
        rights.may.replaceAll((action, isAllowed) -> !isAllowed);
        assertRefused(mapper, Rights.class, rights);
    }

    @ParameterizedTest
    @EnumSource
    void shouldStoreWhenAGetterEncryptsBesideIgnoredState(final Mappers mapper) {
        final Order order = new Order();
        order.dirty = true;
        order.customer = new Customer();
        order.customer.orders.add(order);

        assertEquals("4111", back(mapper, Customer.class, order.customer).orders.get(0).card);
    }

    @Test
    void shouldStoreWhenAGetterMakesNewObjectsForever() {
        assertEquals(3, back(Mappers.DEFAULT, Place.class, new Place()).at.x);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as Kotlin and Lombok do
    private static <E extends Exception> String fail(final Exception checked) throws E {
        throw (E) checked;
    }

    @Test
    void shouldShowNoValueWhenACodecThrowsACheckedException() {
        final Codec<String> codec =
                Codec.of(Codec.TEXT::encode, bytes -> fail(new ParseException(Codec.TEXT.decode(bytes), 0)));
        try (QuorateClient client = QuorateClient.connect("quorate+embedded://")) {
            client.map("cards", codec).put("a", "SECRET");

            final StringWriter trace = new StringWriter();
            assertThrows(UndecodableValueException.class, () -> client.map("cards", codec)
                            .get("a"))
                    .printStackTrace(new PrintWriter(trace));

            assertFalse(trace.toString().contains("SECRET"), trace::toString);
        }
    }
}
