package io.quorate.jackson;

import java.lang.reflect.Member;
import java.util.Collection;
import java.util.Date;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Recognizes the usual value, which comes back part for part and in the same order, at a fraction of the cost of a {@link Comparison}. */
final class Sameness {

    /** A cycle, or a getter that makes new objects forever, ends here. The first part that reaches it ends the whole walk. */
    private static final int MAX_DEPTH = 16;

    private final StoredClasses classes;

    Sameness(final StoredClasses classes) {
        this.classes = classes;
    }

    /** False says nothing. */
    boolean isObvious(final Object written, final Object read) {
        try {
            return areSame(written, read, 0);
        } catch (final ReflectiveOperationException e) {
            return false;
        }
    }

    static boolean isSamePlainValue(final @Nullable Object written, final @Nullable Object read) {
        return written == read
                || (written instanceof Comparable
                        && written.getClass().getClassLoader() == null
                        && !(written instanceof Date)
                        && written.equals(read));
    }

    private boolean areSame(final @Nullable Object written, final @Nullable Object read, final int depth)
            throws ReflectiveOperationException {
        if (isSamePlainValue(written, read)) {
            return true;
        }
        if (written == null || read == null || depth == MAX_DEPTH) {
            return false;
        }
        // Other collections may be lazy.
        if (StoredClass.isOfJdk(written.getClass())) {
            if (written instanceof Collection<?> elements && read instanceof Collection<?> back) {
                return haveSameElements(elements, back, depth);
            }
            return written instanceof Map<?, ?> map
                    && read instanceof Map<?, ?> back
                    && haveSameElements(map.keySet(), back.keySet(), depth)
                    && haveSameElements(map.values(), back.values(), depth);
        }
        return written.getClass() == read.getClass() && haveSameProperties(written, read, depth);
    }

    private boolean haveSameElements(final Collection<?> written, final Collection<?> read, final int depth)
            throws ReflectiveOperationException {
        final Iterator<?> back = read.iterator();
        for (final Object element : written) {
            if (!back.hasNext() || !areSame(element, back.next(), depth + 1)) {
                return false;
            }
        }
        return !back.hasNext();
    }

    private boolean haveSameProperties(final Object written, final Object read, final int depth)
            throws ReflectiveOperationException {
        final StoredClass stored = classes.get(written.getClass());
        if (!stored.isBean() || stored.lacksKotlinModule()) {
            return false;
        }
        for (final StoredClass.Property property : stored.properties()) {
            final Member getter = property.getter();
            if (!areSame(StoredClass.valueOf(getter, written), StoredClass.valueOf(getter, read), depth + 1)) {
                return false;
            }
        }
        return true;
    }
}
