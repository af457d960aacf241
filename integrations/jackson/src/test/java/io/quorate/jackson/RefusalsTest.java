package io.quorate.jackson;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.QuorateMap;
import io.quorate.error.Outcome;
import io.quorate.error.UndecodableValueException;
import io.quorate.error.ValidationException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("JavaUtilDate") // users store that class
class RefusalsTest {

    private static final AtomicLong TICKS = new AtomicLong();

    public static class Payment {
        public long cents = 5;
    }

    public static class Refund extends Payment {}

    public record Ledger(List<Payment> payments) {}

    public static class Account {
        private boolean isLocked;

        public boolean isLocked() {
            return isLocked;
        }

        Account lock() {
            isLocked = true;
            return this;
        }
    }

    public static class ReadOnly {
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public long id;
    }

    public static class Defaulted {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        public String role = "admin";
    }

    public static class Extras {
        private final Map<String, String> more = new java.util.HashMap<>();

        @JsonAnyGetter
        Map<String, String> others() {
            return more;
        }
    }

    public record Event(Map<String, Object> details) {}

    public record Bank(Map<String, Account> accounts, Secret card) {}

    public record Amount(BigDecimal exact, Map<String, String> notes) {}

    /** Each encoding has another salt, as a cipher has another IV. */
    public static final class Secret {
        private final String text;

        Secret(final String text) {
            this.text = text;
        }

        @JsonCreator
        static Secret open(final String sealed) {
            return new Secret(sealed.substring(sealed.indexOf(':') + 1));
        }

        @JsonValue
        String seal() {
            return TICKS.incrementAndGet() + ":" + text;
        }
    }

    private static <V> String refusal(final Mappers mapper, final Class<V> type, final V value) {
        final ValidationException refusal =
                assertThrows(ValidationException.class, () -> mapper.of(type).encode(value));
        assertEquals(Outcome.NOT_APPLIED, refusal.outcome());
        assertFalse(traceOf(refusal).contains("SECRET"), traceOf(refusal));
        return refusal.getMessage();
    }

    private static String traceOf(final Throwable error) {
        final StringWriter trace = new StringWriter();
        error.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }

    private static void assertNames(final String message, final String... parts) {
        for (final String part : parts) {
            assertTrue(message.contains(part), message);
        }
    }

    private static <V> V survivor(final Mappers mapper, final Class<V> type, final V value) {
        return mapper.of(type).decode(mapper.of(type).encode(value));
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameThePropertyAndTheFixWhenATypeWouldChange(final Mappers mapper) {
        assertNames(refusal(mapper, Payment.class, new Refund()), "Refund", "@JsonTypeInfo");
        assertNames(
                refusal(mapper, Ledger.class, new Ledger(List.of(new Payment(), new Refund()))),
                "\"payments\"",
                "Refund");
        for (final Object untyped : List.of(new Payment(), UUID.randomUUID(), Map.of(1, 2), Double.NaN)) {
            assertNames(refusal(mapper, Event.class, new Event(Map.of("SECRET", untyped))), "\"details\"");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameThePropertyAndTheFixWhenAFieldWouldNotComeBack(final Mappers mapper) {
        final ReadOnly readOnly = new ReadOnly();
        readOnly.id = 7;
        final Defaulted cleared = new Defaulted();
        cleared.role = null;
        final Extras extras = new Extras();
        extras.more.put("SECRET", "SECRET");

        assertNames(refusal(mapper, Account.class, new Account().lock()), "\"locked\"", "setter");
        assertNames(
                refusal(mapper, Bank.class, new Bank(Map.of("SECRET", new Account().lock()), new Secret("SECRET"))),
                "\"accounts.locked\"");
        assertNames(refusal(mapper, ReadOnly.class, readOnly), "\"id\"");
        assertNames(refusal(mapper, Defaulted.class, cleared), "\"role\"");
        assertNames(refusal(mapper, Extras.class, extras), "would come back changed");
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheTypesOfUntypedNumbersUnlessTheyWouldLoseDigits(final Mappers mapper) {
        assertEquals(
                Map.of("a", 5, "b", 19.9, "c", 1.1, "d", Long.MAX_VALUE),
                survivor(
                                mapper,
                                Event.class,
                                new Event(
                                        Map.of("a", 5L, "b", new BigDecimal("19.90"), "c", 1.1f, "d", Long.MAX_VALUE)))
                        .details());
        assertNames(
                refusal(mapper, Event.class, new Event(Map.of("SECRET", new BigDecimal("1.000000000000000001")))),
                "\"details\"",
                "BigDecimal");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseAValueWhenItExceedsTheLimitsOfTheReader(final Mappers mapper) {
        assertNames(
                refusal(mapper, Amount.class, new Amount(new BigDecimal("1.0025").pow(360), Map.of())),
                "longer or deeper");
        assertNames(
                refusal(mapper, Amount.class, new Amount(BigDecimal.ONE, Map.of("SECRET".repeat(10_000), ""))),
                "\"notes\"",
                "longer or deeper");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Circle.class), @JsonSubTypes.Type(Square.class)})
    public abstract static class Shape {}

    public static class Circle extends Shape {
        public long radius = TICKS.incrementAndGet();
    }

    public static class Square extends Shape {
        public Secret side = new Secret("s");
    }

    public static class Customer {
        public String name = "Zoë";
        public List<Order> orders = new ArrayList<>();
    }

    public static class Order {
        public Set<Shape> shapes = new HashSet<>();
        public Secret card;

        @JsonFormat(pattern = "yyyy-MM-dd HH:mm")
        public LocalDateTime made;

        @JsonIgnoreProperties("orders")
        public Customer customer;

        @JsonIgnore
        public String password;

        private final Object lock = new Object();
        private transient boolean isNew;

        public long getAge() {
            synchronized (lock) {
                return TICKS.incrementAndGet();
            }
        }

        public boolean isProtected() {
            return password != null;
        }

        public boolean isNew() {
            return isNew;
        }

        @Override
        public boolean equals(final Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldStoreAValueWhenOnlyIgnoredDerivedOrEncryptedPropertiesDiffer(final Mappers mapper) {
        final Order order = new Order();
        for (int i = 0; i < 20; i++) {
            order.shapes.add(i % 2 == 0 ? new Circle() : new Square());
        }
        order.card = new Secret("4111");
        order.made = LocalDateTime.parse("2027-01-02T03:04:05.678");
        order.password = "x";
        order.isNew = true;
        order.customer = new Customer();
        order.customer.orders = new AbstractList<>() {
            @Override
            public Order get(final int index) {
                throw new AssertionError("a lazy collection was loaded");
            }

            @Override
            public int size() {
                throw new AssertionError("a lazy collection was loaded");
            }
        };

        final Order read = survivor(mapper, Order.class, order);

        assertEquals("4111", read.card.text);
        assertEquals(20, read.shapes.size());
    }

    public record Contract(java.sql.Date ends, Date begins, Timestamp signed) {}

    public record Patterned(
            @JsonFormat(pattern = "yyyy-MM-dd") java.sql.Date ends) {}

    @ParameterizedTest
    @ValueSource(strings = {"America/New_York", "UTC", "Asia/Tokyo"})
    void shouldKeepTheDayOrRefuseWhenADateHasNoTime(final String zone) {
        final TimeZone usual = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try {
            final java.sql.Date day = java.sql.Date.valueOf("2031-03-15");
            final Timestamp signed = Timestamp.from(Instant.parse("2031-03-15T01:02:03.123456Z"));
            final Contract contract = new Contract(day, day, signed);

            assertEquals(contract, survivor(Mappers.DEFAULT, Contract.class, contract));
            assertTrue(Codec.TEXT
                    .decode(JacksonCodec.of(Contract.class).encode(contract))
                    .startsWith("{\"ends\":\"2031-03-15\",\"begins\":\"2031-03-15\""));
            for (final Mappers mapper : Mappers.values()) {
                try {
                    assertEquals(
                            "2031-03-15",
                            survivor(mapper, Contract.class, contract).ends() + "");
                    assertEquals(
                            "2031-03-15",
                            survivor(mapper, Patterned.class, new Patterned(day))
                                            .ends() + "");
                } catch (final ValidationException e) {
                    assertFalse(zone.equals("UTC"), e.getMessage());
                    assertNames(e.getMessage(), "another day", "LocalDate");
                }
            }
        } finally {
            TimeZone.setDefault(usual);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheOffsetWhenTheMapperWouldAdjustIt(final Mappers mapper) {
        final OffsetDateTime time = OffsetDateTime.parse("2026-07-01T00:30+02:00");

        assertEquals(time, survivor(mapper, OffsetDateTime.class, time));
    }

    public record Login(Map<String, UUID> keys) {}

    @ParameterizedTest
    @EnumSource
    void shouldShowTheValueOnlyOnRequestWhenItCannotBeRead(final Mappers mapper) {
        try (QuorateClient client = QuorateClient.connect("quorate+embedded://")) {
            client.put("logins/1", "{\"keys\":{\"SECRET\":\"SECRET\"}}");

            final UndecodableValueException error =
                    assertThrows(UndecodableValueException.class, () -> client.map("logins", mapper.of(Login.class))
                            .get("1"));

            assertFalse(traceOf(error).contains("SECRET"), traceOf(error));
            assertNames(traceOf(error), "\"keys\"", "InvalidFormatException");
            assertNotNull(error.original());
            assertNames(error.original().getMessage(), "SECRET");
        }
    }

    @Test
    void shouldSendNothingWhenOneValueOfABatchIsRefused() {
        try (QuorateClient client = QuorateClient.connect("quorate+embedded://")) {
            final QuorateMap<Payment> payments = client.map("payments", JacksonCodec.of(Payment.class));

            assertThrows(
                    ValidationException.class, () -> payments.putAll(Map.of("1", new Payment(), "2", new Refund())));

            assertEquals(Optional.empty(), payments.get("1"));
        }
    }

    @Test
    void shouldRefuseAMapperWhenItWritesNoJson() {
        final ObjectMapper other = new ObjectMapper(new JsonFactory() {
            private static final long serialVersionUID = 1L;

            @Override
            public String getFormatName() {
                return "CBOR";
            }
        });

        assertNames(
                assertThrows(IllegalArgumentException.class, () -> JacksonCodec.of(other, Payment.class))
                        .getMessage(),
                "Codec.of");
    }
}
