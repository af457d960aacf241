package io.quorate.quorum.internal.atomic;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An intrusive linked list. It keeps the order of insertion, which Agrona's sets do not, finds and removes any element in
 * constant time, and allocates nothing.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * @param <T> the elements
 */
public final class Chain<T extends Chain.Link<T>> {
    /**
     * An element. It is in at most one chain at a time.
     *
     * @param <T> the class that extends this one
     */
    public static class Link<T extends Link<T>> {
        @Nullable
        Chain<T> chain;

        @Nullable
        T previous;

        @Nullable
        T next;

        /** Null at the end, and after its removal. */
        public final @Nullable T next() {
            return next;
        }
    }

    private @Nullable T first;
    private @Nullable T last;
    private int size;

    public void add(final T element) {
        if (element.chain != null) {
            throw new IllegalStateException("the element is in a chain already");
        }
        element.chain = this;
        element.previous = last;
        if (last == null) {
            first = element;
        } else {
            last.next = element;
        }
        last = element;
        size++;
    }

    public boolean contains(final T element) {
        return element.chain == this;
    }

    /** Returns whether it was here. */
    public boolean remove(final T element) {
        if (!contains(element)) {
            return false;
        }
        if (element.previous == null) {
            first = element.next;
        } else {
            element.previous.next = element.next;
        }
        if (element.next == null) {
            last = element.previous;
        } else {
            element.next.previous = element.previous;
        }
        element.chain = null;
        element.previous = null;
        element.next = null;
        size--;
        return true;
    }

    /** The oldest element; there must be one. */
    public T first() {
        return Objects.requireNonNull(first);
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public List<T> toList() {
        return oldest(size);
    }

    /** Copies up to so many elements, at least one if there is any. */
    public List<T> oldest(final int limit) {
        if (size == 1) {
            return List.of(first());
        }
        final List<T> copy = new ArrayList<>(Math.min(size, limit));
        for (T element = first; element != null && copy.size() < limit; element = element.next) {
            copy.add(element);
        }
        return copy;
    }
}
