package io.quorate.serializer.internal;

import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The allow-list of Java serialization. The user's patterns decide first, then the application's classes and the defaults. */
final class AllowedClasses {

    private static final String DEFAULT_LIMITS = "maxdepth=40";

    /** Hash tables have more slots than entries. */
    private static final int MAX_SLOTS_PER_BYTE = 8;

    private final String setting;
    private final ObjectInputFilter classes;
    private final ObjectInputFilter limits;
    private final Map<String, String> limitsByName = new TreeMap<>(Map.of("maxdepth", DEFAULT_LIMITS));

    /** Spares each reading the walk through all patterns. */
    private final ClassValue<Status> statuses = new ClassValue<>() {
        @Override
        protected Status computeValue(final Class<?> type) {
            return statusOf(type);
        }
    };

    /** The patterns are those of {@link ObjectInputFilter}, and the first that matches decides. */
    AllowedClasses(final List<String> patterns, final String setting, final @Nullable ClassLoader loader) {
        this.setting = setting;
        final String all = String.join(" ", patterns) + " " + DefaultClasses.patterns(loader);
        final List<String> names = new ArrayList<>();
        for (final String pattern : all.strip().split("[;\\s]+", -1)) {
            if (pattern.contains("=")) {
                limitsByName.put(pattern.substring(0, pattern.indexOf('=')), pattern);
            } else {
                names.add(pattern);
            }
        }
        try {
            this.classes = ObjectInputFilter.Config.createFilter(String.join(";", names));
            this.limits = ObjectInputFilter.Config.createFilter(String.join(";", limitsByName.values()));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    setting + " has a bad pattern (" + e.getMessage()
                            + "): write com.example.Cart, com.example.** or maxdepth=100",
                    e);
        }
    }

    boolean allows(final Class<?> type) {
        return statuses.get(type) == Status.ALLOWED;
    }

    /** A class brings its nested classes, since its serial form often is one. */
    private Status statusOf(final Class<?> type) {
        final Status status = classes.checkInput(new OfClass(type, -1, 0, 0, 0));
        if (status == Status.UNDECIDED && type.getName().contains("$HibernateProxy")) {
            return statusOf(type.getSuperclass());
        }
        final Class<?> outer = status == Status.UNDECIDED ? type.getEnclosingClass() : null;
        return outer == null ? status : statusOf(outer);
    }

    private record OfClass(Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
            implements FilterInfo {}

    /** The filter for one reading of a value. It rejects by an exception, because a status has no reason. */
    ObjectInputFilter filterFor(final int bytes) {
        return new Reading(limitsByName.containsKey("maxarray") ? Long.MAX_VALUE : (long) MAX_SLOTS_PER_BYTE * bytes);
    }

    private final class Reading implements ObjectInputFilter {

        private final List<Class<?>> admitted = new ArrayList<>();
        private long slotsLeft;
        private boolean hasLazyEntity;

        /** A class that the stream only names. */
        private @Nullable Class<?> named;

        Reading(final long slots) {

            this.slotsLeft = slots;
        }

        @Override
        public Status checkInput(final FilterInfo next) {
            slotsLeft -= Math.max(0, next.arrayLength());
            if (slotsLeft < 0) {
                throw new Refusal("it has more than " + MAX_SLOTS_PER_BYTE
                        + " array elements per byte: store a simpler value, or add maxarray=N to " + setting);
            }
            if (limits.checkInput(next) == Status.REJECTED) {
                throw new Refusal("it exceeds " + String.join(" or ", limitsByName.values())
                        + ": store a simpler value, or put a higher limit into " + setting);
            }
            final Class<?> type = next.serialClass();
            if (type != null) {
                check(Proxy.isProxyClass(type) ? Proxy.class : type);
            }
            return Status.ALLOWED;
        }

        private void check(final Class<?> type) {
            final Status status = statuses.get(type);
            if (status == Status.ALLOWED) {
                admitted.add(type);
                hasLazyEntity |= type.getName().equals(DefaultClasses.LAZY_ENTITY);
            } else if (status == Status.REJECTED || !needsNoPattern(type)) {
                throw new Refusal(type.getTypeName().replace("[]", "") + " is not allowed: "
                        + (type.getName().startsWith("org.hibernate.type.")
                                ? "known attacks use it, so load lazy entities before you store them"
                                : "if the application stores it, add it to " + setting));
            }
            if (isProxyableNonEntity(type)) {
                named = type;
            }
            // Hibernate runs the constructor of whatever class the stream gives as an entity's.
            if (hasLazyEntity && named != null) {
                throw new Refusal(
                        named.getName() + " is not allowed beside a lazy entity: load that before you store it");
            }
        }

        private static boolean isProxyableNonEntity(final Class<?> type) {
            return !type.isInterface()
                    && !Modifier.isFinal(type.getModifiers())
                    && !Serializable.class.isAssignableFrom(type)
                    && type != Object.class
                    && Arrays.stream(type.getAnnotations())
                            .noneMatch(each -> each.annotationType().getName().startsWith("jakarta.persistence."));
        }

        private boolean needsNoPattern(final Class<?> type) {
            // A stream cannot give these a state of its choice. The elements of an array are checked one by one.
            final boolean isInert = type.isArray()
                    || type.isInterface()
                    || type.isHidden()
                    || Enum.class.isAssignableFrom(type)
                    || !Serializable.class.isAssignableFrom(type);
            return isInert
                    // The superclass of an allowed class is read with it.
                    || admitted.stream().anyMatch(type::isAssignableFrom);
        }
    }
}
