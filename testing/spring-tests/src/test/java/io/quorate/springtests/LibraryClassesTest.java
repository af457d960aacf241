package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Ordering;
import com.google.common.collect.Range;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultimap;
import com.google.common.primitives.Ints;
import io.quorate.serializer.internal.ValueSerializer;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OrderColumn;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kotlin.LazyKt;
import kotlin.Pair;
import kotlin.Triple;
import kotlin.collections.CollectionsKt;
import kotlin.collections.MapsKt;
import kotlin.collections.SetsKt;
import kotlin.text.Regex;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import org.springframework.data.geo.Point;
import org.springframework.util.ClassUtils;

/** Real objects of common libraries, in the versions that Spring Boot chooses. */
class LibraryClassesTest {
    private final ValueSerializer serializer = ValueSerializer.allowing(
            List.of(Account.class.getName(), Shop.class.getName()),
            "the setting",
            getClass().getClassLoader());

    private Object copyOf(final Object value) throws IOException, ClassNotFoundException {
        return serializer.read(serializer.write(value, part -> part), null);
    }

    private void assertSurvive(final Object... values) {
        assertAll(Arrays.stream(values)
                .map(value -> () -> assertEquals(value.toString(), copyOf(value).toString())));
    }

    private void assertRefused(final String name, final Object value) {
        final Throwable cause =
                NestedExceptionUtils.getMostSpecificCause(assertThrows(IOException.class, () -> copyOf(value), name));
        assertTrue(cause.getMessage().contains(name + " is not allowed"), cause::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void shouldReadContainersWhenTheyHaveSoManyElements(final int size) {
        final List<Integer> list = IntStream.range(0, size).boxed().toList();
        final Map<Integer, Integer> map = list.stream().collect(Collectors.toMap(i -> i, i -> i));
        final ImmutableSetMultimap<Integer, Integer> multimap = ImmutableSetMultimap.copyOf(map.entrySet());
        final ImmutableTable<Integer, Integer, Integer> table =
                list.stream().collect(ImmutableTable.toImmutableTable(i -> i, i -> i, i -> i));
        assertSurvive(
                ImmutableList.copyOf(list),
                ImmutableList.copyOf(list).reverse(),
                ImmutableSet.copyOf(list),
                ImmutableSet.copyOf(list).asList(),
                ImmutableMap.copyOf(map),
                ImmutableMap.copyOf(map).keySet(),
                ImmutableMap.copyOf(map).values(),
                ImmutableBiMap.copyOf(map).inverse(),
                ImmutableSortedSet.copyOf(list).descendingSet(),
                ImmutableSortedMap.copyOf(map),
                ImmutableMultiset.copyOf(list),
                ImmutableSortedMultiset.copyOf(list),
                multimap,
                ImmutableListMultimap.copyOf(multimap),
                HashMultimap.create(multimap),
                ArrayListMultimap.create(multimap),
                LinkedHashMultimap.create(multimap),
                TreeMultimap.create(multimap),
                MultimapBuilder.hashKeys().arrayListValues().build(multimap),
                HashMultiset.create(list),
                HashBiMap.create(map),
                table,
                HashBasedTable.create(table),
                Sets.immutableEnumSet(List.of(TimeUnit.values()).subList(0, size)),
                Ints.asList(new int[size]),
                ImmutableRangeSet.of(Range.closedOpen(0, size)),
                Range.atLeast(size),
                com.google.common.base.Optional.fromNullable(map.get(0)));

        final List<Integer> builtList = CollectionsKt.createListBuilder();
        final Set<Integer> builtSet = SetsKt.createSetBuilder();
        final Map<Integer, Integer> builtMap = MapsKt.createMapBuilder();
        builtList.addAll(list);
        builtSet.addAll(list);
        builtMap.putAll(map);
        assertSurvive(
                CollectionsKt.toList(list),
                CollectionsKt.toSet(list),
                MapsKt.toMap(map),
                CollectionsKt.build(builtList),
                SetsKt.build(builtSet),
                MapsKt.build(builtMap),
                new Pair<>(1, list),
                new Triple<>(1, 2, list),
                new Regex("a+"),
                LazyKt.lazyOf(list));

        assertSurvive(
                Page.empty(PageRequest.ofSize(1)),
                new PageImpl<>(list, PageRequest.of(0, 3, Sort.by("name").descending()), 9),
                new SliceImpl<>(list, PageRequest.ofSize(3), false),
                Sort.unsorted(),
                new Point(1, 2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "[]",
                "[1]",
                "{\"a\":[1.5,null]}",
                "\"a\"",
                "1",
                "12345678901",
                "123456789012345678901",
                "1.5",
                "true",
                "null"
            })
    void shouldReadATreeWhenJacksonHasMadeIt(final String json) throws ReflectiveOperationException {
        final Class<?> mapper = jackson("ObjectMapper");
        assertSurvive(mapper.getMethod("readTree", String.class)
                .invoke(mapper.getConstructor().newInstance(), json));
    }

    private static Class<?> jackson(final String name) throws ClassNotFoundException {
        final String three = "tools.jackson.databind." + name;
        return Class.forName(ClassUtils.isPresent(three, null) ? three : "com.fasterxml.jackson.databind." + name);
    }

    @Entity(name = "Account")
    @SuppressWarnings("serial") // as applications write it
    static class Account implements Serializable {
        @Id
        int id;

        @ManyToOne(fetch = FetchType.LAZY)
        Account boss;

        @ElementCollection
        Set<String> roles = new HashSet<>();

        @ElementCollection
        SortedSet<String> tags = new TreeSet<>();

        @ElementCollection
        List<String> notes = new ArrayList<>();

        @ElementCollection
        @OrderColumn
        List<String> steps = new ArrayList<>();

        @ElementCollection
        Map<String, String> settings = new HashMap<>();
    }

    @Test
    void shouldReadAnEntityWhenItsPartsAreLazyOrLoaded() throws Exception {
        try (SessionFactory database = new Configuration()
                .addAnnotatedClass(Account.class)
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:accounts")
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .buildSessionFactory()) {
            database.inTransaction(session -> {
                final Account ada = new Account();
                ada.id = 1;
                ada.boss = new Account();
                ada.roles.add("user");
                session.persist(ada.boss);
                session.persist(ada);
            });
            final Account lazy = database.fromSession(session -> session.find(Account.class, 1));
            assertFalse(Hibernate.isInitialized(((Account) copyOf(lazy)).boss));
            final Account loaded = database.fromSession(session -> {
                final Account ada = session.find(Account.class, 1);
                List.of(ada.boss, ada.roles, ada.tags, ada.notes, ada.steps, ada.settings)
                        .forEach(Hibernate::initialize);
                return ada;
            });
            assertEquals(Set.of("user"), ((Account) copyOf(loaded)).roles);

            assertRefused("ByteArrayOutputStream", List.of(ByteArrayOutputStream.class, lazy));
            assertRefused("Shop", List.of(lazy, Shop.class));
        }
    }

    @Test
    void shouldRefuseAClassWhenItIsAKnownGadget() throws ClassNotFoundException {
        for (final String name : List.of(
                jackson("node.POJONode").getName(),
                "org.hibernate.engine.spi.TypedValue",
                "org.hibernate.type.ComponentType",
                "org.hibernate.property.access.spi.GetterMethodImpl",
                "kotlin.jvm.internal.FunctionReferenceImpl",
                "kotlin.SynchronizedLazyImpl",
                "com.google.common.collect.ByFunctionOrdering",
                Ordering.usingToString().getClass().getName(),
                Lists.transform(List.of(), part -> part).getClass().getName())) {
            assertRefused(name, Class.forName(name));
        }
    }
}
