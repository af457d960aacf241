package io.quorate.cache;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Describes a key in the same way in every JVM.
 *
 * <p>Equal keys must have the same <em>text</em>, or an evict would miss. So an object of an unknown class counts by its
 * {@code toString()}, as on Redis: its fields may hold more than {@code equals} looks at. But {@code toString()} may also show less.
 * So the fields make a <em>fingerprint</em>, and an entry with another one is a miss. So does the order of a map or a set.
 * A key for which equal keys may still have another text is not cached.
 *
 * <p>Texts must never change, or evicts would not reach the entries of other releases.
 */
final class CacheKey {
    /** A key may refer to a whole graph of objects. */
    private static final int MAX_DEPTH = 64;

    private static final int MAX_OBJECTS = 10_000;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(final Class<?> type) {
            final List<Field> fields = new ArrayList<>();
            ReflectionUtils.doWithFields(
                    type,
                    fields::add,
                    field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && !field.isSynthetic()
                            && field.trySetAccessible());
            fields.sort(Comparator.comparing(Field::getName));
            return fields;
        }
    };

    private static final RareWarning NEVER_HITS = new RareWarning();

    private CacheKey() {}

    static String textOf(final Object key, final KeyConverters converters) {
        return new Naming(converters, part -> false).of(key);
    }

    /** Whether equal keys have its text. This costs more than the text, so only puts ask. */
    static boolean isFoundByEqualKeys(final Object key, final KeyConverters converters) {
        final Naming naming = new Naming(converters, EqualTwins::existWithOtherText);
        naming.of(key);
        return naming.isFoundByEqualKeys;
    }

    /** Whether it cannot change, and its text tells all about it. */
    static boolean isPlain(final Object key) {
        return key instanceof String || ClassUtils.isPrimitiveWrapper(key.getClass());
    }

    /** The class of a key, or those of a method's arguments. A log must not show their content. */
    static String typesOf(final Object key) {
        if (!(key instanceof SimpleKey)) {
            return nameOf(key.getClass());
        }
        return fieldsOf(key)
                .flatMap(field -> field instanceof Object[] arguments ? Stream.of(arguments) : Stream.empty())
                .map(argument -> argument == null ? "null" : nameOf(argument.getClass()))
                .collect(Collectors.joining(", "));
    }

    private static final class Naming {
        private final KeyConverters converters;
        private final Predicate<Object> hasTwinWithOtherText;
        private boolean isFoundByEqualKeys = true;
        private int depth;
        private int objects;

        Naming(final KeyConverters converters, final Predicate<Object> hasTwinWithOtherText) {
            this.converters = converters;
            this.hasTwinWithOtherText = hasTwinWithOtherText;
        }

        private void noteTwinsOf(final Object part) {
            isFoundByEqualKeys = false;
            KeyClass.of(part).warnOnceOfEqualTwins();
        }

        String of(final @Nullable Object given) {
            final Object part = given == null ? null : converters.convert(given);
            if (part instanceof Record && KeyClass.of(part).hasOwnEquals()) {
                noteTwinsOf(part);
            }
            return describe(part, this::of, this::ofOther);
        }

        private String ofOther(final Object part) {
            if (hasOwnText(part)) {
                if (hasTwinWithOtherText.test(part)) {
                    noteTwinsOf(part);
                }
                return part.toString();
            }
            final KeyClass type = KeyClass.of(part);
            if (!type.showsItsState() || isProxy(part) || depth > MAX_DEPTH || ++objects > MAX_OBJECTS) {
                throw new IllegalStateException(
                        "a cache key has a " + part.getClass().getName()
                                + ", which means nothing in another instance: give it a toString() or a key converter, or name the key, as in key = \"#id\"");
            }
            if (type.hasStableHash(part)) {
                return "hash " + part.hashCode();
            }
            if (type.hasOwnEquals()) {
                noteTwinsOf(part);
            }
            depth++;
            final String fields = join(fieldsOf(part).map(this::of));
            depth--;
            return "fields " + fields;
        }
    }

    /** A key that cannot be looked at in full gets one that matches no other, and so never hits. */
    static String fingerprintOf(final Object key, final KeyConverters converters) {
        try {
            return new Walk(converters).of(key);
        } catch (final RuntimeException e) {
            NEVER_HITS.log(
                    "a cache key cannot be compared, so it always misses; name the key, as in key = \"#id\"",
                    e instanceof TooLarge
                            ? e.getMessage()
                            : typesOf(key) + " has thrown " + e.getClass().getName());
            return UUID.randomUUID().toString();
        }
    }

    /** Unlike the exceptions of a key's own code, it shows no content. */
    private static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooLarge(final Class<?> type) {
            super(type.getName() + " is a proxy, or lies beyond " + MAX_DEPTH + " levels or " + MAX_OBJECTS
                    + " objects");
        }
    }

    private static final class Walk {
        /** The depth of each object on the way to the present one. */
        private final IdentityHashMap<@Nullable Object, Integer> path = new IdentityHashMap<>();

        private final KeyConverters converters;
        private int objects;

        Walk(final KeyConverters converters) {
            this.converters = converters;
        }

        String of(final @Nullable Object given) {
            final Object part = given == null ? null : converters.convert(given);
            if (part != null && isLazyCollection(part) && objects > 0) {
                // To look would load it, and its entity has an ID.
                return "";
            }
            final Integer depth = path.putIfAbsent(part, path.size());
            if (depth != null) {
                return "cycle " + depth;
            }
            final String text = ofContent(part);
            path.remove(part);
            return text;
        }

        private String ofContent(final @Nullable Object part) {
            if (part instanceof Map<?, ?> map) {
                // The entries count as a level, since stored fingerprints have the depths of cycles.
                final Set<?> entries = map.entrySet();
                path.put(entries, path.size());
                final String text = "map " + ofElements(entries);
                path.remove(entries);
                return text;
            }
            return part instanceof Set<?> set ? ofElements(set) : describe(part, this::of, this::ofOther);
        }

        /** The order of a hash table means nothing to a caller, and may differ between JVMs. */
        private String ofElements(final Set<?> elements) {
            final Stream<String> texts = elements.stream().map(this::of);
            return "set "
                    + join(elements.spliterator().hasCharacteristics(Spliterator.ORDERED) ? texts : texts.sorted());
        }

        private String ofOther(final Object part) {
            if (!isOpen(part.getClass())) {
                return hasOwnText(part) ? part.toString() : "";
            }
            if (++objects > MAX_OBJECTS || path.size() > MAX_DEPTH || isProxy(part)) {
                throw new TooLarge(part.getClass());
            }
            return join(fieldsOf(part).map(this::of));
        }
    }

    @SuppressWarnings("JavaUtilDate") // its text lacks the milliseconds
    private static String describe(
            final @Nullable Object key,
            final Function<@Nullable Object, String> ofPart,
            final Function<Object, String> ofOther) {
        if (key == null) {
            return "null";
        } else if (key instanceof String text) {
            return "text " + text;
        } else if (key instanceof Enum<?> constant) {
            return constant.getDeclaringClass().getName() + " " + constant.name();
        } else if (key instanceof Timestamp time) {
            return "timestamp " + time.toInstant();
        } else if (key instanceof Date date) {
            return "date " + date.getTime();
        } else if (key instanceof Calendar date) {
            return "calendar " + date.getTimeInMillis() + " "
                    + date.getTimeZone().getID();
        } else if (key instanceof Optional<?> optional) {
            return "optional " + ofPart.apply(optional.orElse(null));
        } else if (key instanceof Set<?> set) {
            return "set " + join(set.stream().map(ofPart).sorted());
        } else if (key instanceof Collection<?> list) {
            return "list " + join(list.stream().map(ofPart));
        } else if (key instanceof Map<?, ?> map) {
            return "map " + ofPart.apply(map.entrySet());
        } else if (key instanceof Map.Entry<?, ?> entry) {
            return "entry " + join(Stream.of(ofPart.apply(entry.getKey()), ofPart.apply(entry.getValue())));
        } else if (key instanceof ByteBuffer buffer) {
            return "buffer " + StandardCharsets.ISO_8859_1.decode(buffer.duplicate());
        } else if (key.getClass().isArray()) {
            return "array "
                    + join(IntStream.range(0, Array.getLength(key)).mapToObj(i -> ofPart.apply(Array.get(key, i))));
        }
        final boolean isTuple = (key instanceof SimpleKey || key instanceof Record) && isOpen(key.getClass());
        return nameOf(key.getClass()) + " " + (isTuple ? join(fieldsOf(key).map(ofPart)) : ofOther.apply(key));
    }

    /** The proxy of an entity or a bean counts as its class. */
    private static String nameOf(final Class<?> type) {
        return (type.getName().contains("$HibernateProxy") ? type.getSuperclass() : ClassUtils.getUserClass(type))
                .getName();
    }

    /** The JDK's classes never are, whatever a JVM has opened. */
    static boolean isOpen(final Class<?> type) {
        return !type.getName().startsWith("java.") && !FIELDS.get(type).isEmpty();
    }

    private static Stream<@Nullable Object> fieldsOf(final Object key) {
        return FIELDS.get(key.getClass()).stream().map(field -> ReflectionUtils.getField(field, key));
    }

    /** With lengths, so that no part can pass for two. */
    static String join(final Stream<String> parts) {
        return parts.map(part -> part.length() + ":" + part).collect(Collectors.joining());
    }

    private static boolean hasOwnText(final Object key) {
        return !String.valueOf(key).startsWith(nameOf(key.getClass()) + "@");
    }

    static boolean isLazyCollection(final Object part) {
        return part.getClass().getName().startsWith("org.hibernate.collection.");
    }

    static boolean isProxy(final Object key) {
        return !nameOf(key.getClass()).equals(key.getClass().getName());
    }
}
