package io.quorate.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.testkit.internal.Poll;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.MimeType;

class CacheableKeysTest {
    private final QuorateClient client = QuorateClient.connect("quorate+embedded://?timeout=60s");
    private final Cache cache = new QuorateCacheManager(client, new GenericApplicationContext()).getCache("c");

    @AfterEach
    void close() {
        client.close();
    }

    /** The ways in which a method's result gets into a cache. */
    enum Style {
        PLAIN,
        FUTURE,
        SYNC,
        SYNC_FUTURE,
        IF_ABSENT;

        Object call(final Cache cache, final Object key, final Supplier<Object> method) {
            if (this == SYNC) {
                return cache.get(key, method::get);
            }
            if (this == SYNC_FUTURE) {
                return cache.retrieve(key, () -> CompletableFuture.completedFuture(method.get()))
                        .join();
            }
            final Object found = this == FUTURE ? cache.retrieve(key).join() : cache.get(key);
            if (found instanceof Cache.ValueWrapper hit) {
                return hit.get();
            }
            final Object value = method.get();
            if (this == IF_ABSENT) {
                assertNull(cache.putIfAbsent(key, value));
            } else {
                cache.put(key, value);
            }
            return value;
        }
    }

    /** It is equal by its ID. */
    static class User {
        long id = 1;
        final DayOfWeek day;
        final Instant seen;

        User(final DayOfWeek day, final Instant seen) {
            this.day = day;
            this.seen = seen;
        }

        @Override
        public final boolean equals(final Object other) {
            return other instanceof User that && id == that.id;
        }

        @Override
        public final int hashCode() {
            return Long.hashCode(id);
        }
    }

    static final class PrintedUser extends User {
        PrintedUser(final DayOfWeek day, final Instant seen) {
            super(day, seen);
        }

        @Override
        public String toString() {
            return id + " " + day + " " + seen;
        }
    }

    static final class UserById extends User {
        UserById(final DayOfWeek day) {
            super(day, null);
        }

        @Override
        public String toString() {
            return "user " + id;
        }
    }

    /** Like a data class of Kotlin or Lombok. */
    static final class Data {
        int page = 2;
        final Object part;

        Data(final Object part) {
            this.part = part;
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Data that && page == that.page && Objects.equals(part, that.part);
        }

        @Override
        public int hashCode() {
            return Objects.hash(page, part);
        }

        @Override
        public String toString() {
            return "Data(" + page + ", " + part + ")";
        }
    }

    static final class Name {
        final String text;

        Name(final String text) {
            this.text = text;
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Name that && text.equalsIgnoreCase(that.text);
        }

        @Override
        public int hashCode() {
            return text.toLowerCase(Locale.ROOT).hashCode();
        }

        @Override
        public String toString() {
            return text;
        }
    }

    record Phone(String number) {
        @Override
        public boolean equals(final Object other) {
            return other instanceof Phone that && digits().equals(that.digits());
        }

        @Override
        public int hashCode() {
            return digits().hashCode();
        }

        String digits() {
            return number.replace(" ", "");
        }
    }

    private static List<Object> twins(final boolean first) {
        final DayOfWeek day = first ? DayOfWeek.MONDAY : DayOfWeek.FRIDAY;
        final User printed = new PrintedUser(day, null);
        return List.of(
                new User(day, null),
                printed,
                new PrintedUser(null, first ? null : Instant.EPOCH),
                new SimpleKey(1, List.of(printed)),
                new Phone(first ? "1 2" : "12"),
                new Name(first ? "ada" : "Ada"),
                new Data(printed),
                new Data(List.of(1, printed)),
                new Data(Map.of(1, printed)),
                new Data(new QuorateCacheTest.Pair(1, printed)),
                new Data(new LinkedHashSet<>(first ? List.of(1, 2) : List.of(2, 1))));
    }

    @ParameterizedTest
    @EnumSource(Style.class)
    void shouldRunTheMethodWhenAnEvictByAnEqualKeyWouldMiss(final Style style) {
        final List<Object> keys = twins(true);
        final List<Object> equal = twins(false);
        assertEquals(keys, equal);
        for (int i = 0; i < keys.size(); i++) {
            assertEquals("admin", style.call(cache, keys.get(i), () -> "admin"));
            cache.evict(equal.get(i));
            assertEquals("none", style.call(cache, keys.get(i), () -> "none"), "key " + i);
        }
    }

    @ParameterizedTest
    @EnumSource(Style.class)
    void shouldHitWhenEqualKeysHaveTheSameText(final Style style) {
        final Supplier<List<Object>> keys = () -> List.of(
                new UserById(DayOfWeek.MONDAY),
                new Data("Text"),
                new Data(null),
                new Data(List.of(2, 1)),
                new Data(new TreeSet<>(Set.of(1, 2))),
                new Data(new Data(new QuorateCacheTest.Pair(DayOfWeek.MONDAY, "a"))),
                MimeType.valueOf("text/plain"),
                new Cursor(1));
        assertEquals("", Warnings.of(() -> keys.get().forEach(key -> style.call(cache, key, () -> "first"))));
        keys.get().forEach(key -> assertEquals("first", style.call(cache, key, () -> "second"), key::toString));
    }

    static class Cursor {
        int page;

        Cursor(final int page) {
            this.page = page;
        }

        Object next() {
            return "page " + page++;
        }
    }

    static final class NamedCursor extends Cursor {
        NamedCursor(final int page) {
            super(page);
        }

        @Override
        public String toString() {
            return "orders";
        }
    }

    @ParameterizedTest
    @EnumSource(Style.class)
    void shouldCacheNothingWhenTheMethodChangesItsKey(final Style style) {
        final String log = Warnings.of(() -> {
            for (final Function<Integer, Cursor> kind :
                    List.<Function<Integer, Cursor>>of(Cursor::new, NamedCursor::new)) {
                for (final int page : List.of(1, 2, 1)) {
                    final Cursor cursor = kind.apply(page);
                    assertEquals("page " + page, style.call(cache, new SimpleKey(7, cursor), cursor::next));
                    assertEquals(page + 1, cursor.page);
                }
            }
        });
        assertTrue(log.contains("has changed") && log.contains("Cursor"), log);

        final List<String> queue = new ArrayList<>(List.of("a", "b"));
        assertEquals("a", style.call(cache, queue, () -> queue.remove(0)));
        assertEquals("b", style.call(cache, List.of("b"), () -> "b"));
    }

    @Test
    void shouldCacheNothingWhenAnInnerCallMissesTheChangedKey() {
        final Cursor cursor = new Cursor(1);
        Style.PLAIN.call(cache, cursor, () -> {
            final Object result = cursor.next();
            assertNull(cache.get(cursor));
            return result;
        });
        assertNull(cache.get(new Cursor(2)));
    }

    @Test
    void shouldCacheWhenAKeyChangesOnlyBetweenCalls() {
        final Cursor reused = new Cursor(0);
        for (reused.page = 1; reused.page <= 3; reused.page++) {
            Style.PLAIN.call(cache, reused, () -> reused.page);
            assertEquals(reused.page, cache.get(new Cursor(reused.page), Integer.class));
        }
    }

    @Test
    void shouldLetWaitersLoadWhenTheLoadHasChangedItsKey() {
        final List<Cursor> cursors =
                Stream.generate(() -> new Cursor(1)).limit(3).toList();
        final CompletableFuture<Object> go = new CompletableFuture<>();
        final List<CompletableFuture<Object>> calls = cursors.stream()
                .map(cursor -> cache.retrieve(cursor, () -> go.thenApply(done -> cursor.next())))
                .toList();
        Poll.until("one loads", () -> go.getNumberOfDependents() > 0);

        go.complete("done");

        calls.forEach(call -> assertEquals("page 1", call.join()));
        cursors.forEach(cursor -> assertEquals(2, cursor.page));
    }
}
