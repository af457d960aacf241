package io.quorate.cache;

import io.quorate.error.QuorateException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of results that have moved from event loops to a pool. Each takes a <em>ticket</em> on its loop. Its write then waits for the
 * running writes of its key, and is left out if one with a later ticket has overtaken it.
 *
 * <p>A write replaces one that still waits, and both share its result. So no backlog grows behind a key. If a write times out, those
 * behind it fail at once, so that an outage costs each one timeout.
 */
final class WriteOrder {
    /** A continuation that blocks keeps its ticket open. */
    static final int MAX_REMEMBERED = 16_384;

    /** Without a name, it stands for a clear. */
    record Key(Object cache, @Nullable String name) {}

    /**
     * A place in the order.
     *
     * @param isInherited whether it is that of an inner method's result. The outer method may have changed its data since
     */
    record Ticket(WriteOrder order, long number, boolean isInherited) {}

    /** The three ways in which a write can end. */
    interface Work {
        boolean write();

        /** Takes the place of a write whose order is unknown. */
        void remove();

        void giveUp();
    }

    private static final class Write {
        final CompletableFuture<Boolean> end = new CompletableFuture<>();
        long ticket;

        /** Null once it has begun. */
        @Nullable
        Work work;
    }

    private final NavigableSet<Long> open = new TreeSet<>();
    private final Map<Key, Write> last = new HashMap<>();
    private final NavigableMap<Long, List<Key>> keysByTicket = new TreeMap<>();
    private long lastTicket;
    private long forgottenUpTo;

    /** The open tickets of results. Without any, other writes need no order. */
    private final AtomicInteger moving = new AtomicInteger();

    Ticket open() {
        moving.incrementAndGet();
        return nextTicket();
    }

    void close(final Ticket ticket) {
        retire(ticket);
        moving.decrementAndGet();
    }

    /** For a write without a ticket. It comes after every result that is on its way. */
    boolean writeLast(final Key key, final Work work) {
        if (moving.get() == 0) {
            return work.write();
        }
        final Ticket ticket = nextTicket();
        try {
            return write(ticket, key, work);
        } finally {
            retire(ticket);
        }
    }

    private synchronized Ticket nextTicket() {
        open.add(++lastTicket);
        return new Ticket(this, lastTicket, false);
    }

    private synchronized void retire(final Ticket ticket) {
        open.remove(ticket.number());
        final var remembered = keysByTicket.entrySet().iterator();
        while (remembered.hasNext()) {
            final Map.Entry<Long, List<Key>> oldest = remembered.next();
            final long number = oldest.getKey();
            if (open.floor(number) != null && keysByTicket.size() <= MAX_REMEMBERED) {
                return;
            }
            if (!open.contains(number)) {
                oldest.getValue()
                        .forEach(key ->
                                last.computeIfPresent(key, (same, write) -> write.ticket == number ? null : write));
                forgottenUpTo = Math.max(forgottenUpTo, number);
                remembered.remove();
            }
        }
    }

    /** Blocks. Where the order is unknown, it removes the entry, and returns false. */
    boolean write(final Ticket ticket, final Key key, final Work work) {
        try {
            return plan(ticket, key, work).getAsBoolean();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Returns what the caller has to do outside the lock. */
    private synchronized BooleanSupplier plan(final Ticket ticket, final Key key, final Work work) {
        final Write previous = last.get(key);
        final Write clear = last.get(new Key(key.cache(), null));
        final Write latest = previous == null || (clear != null && clear.ticket > previous.ticket) ? clear : previous;
        final Write later = latest != null && latest.ticket > ticket.number() ? latest : null;
        if (later != null && !ticket.isInherited()) {
            return later.end::join;
        }
        final List<CompletableFuture<?>> before = new ArrayList<>();
        if (key.name() == null) {
            last.forEach((other, write) -> addUnfinished(other.cache().equals(key.cache()) ? write : null, before));
        } else {
            addUnfinished(previous, before);
            addUnfinished(clear, before);
        }
        if (later != null || ticket.number() < forgottenUpTo) {
            return () -> {
                awaitAll(before);
                work.remove();
                return false;
            };
        }
        keysByTicket
                .computeIfAbsent(ticket.number(), same -> new ArrayList<>(1))
                .add(key);
        final boolean replaces = previous != null && previous.work != null && before.size() == 1;
        final Write write = previous != null && replaces ? previous : new Write();
        write.ticket = ticket.number();
        write.work = work;
        last.put(key, write);
        return replaces ? write.end::join : () -> run(write, before);
    }

    private static void addUnfinished(final @Nullable Write write, final List<CompletableFuture<?>> ends) {
        if (write != null && !write.end.isDone()) {
            ends.add(write.end);
        }
    }

    /** Returns the error of one that has timed out, or null. */
    private static @Nullable QuorateException awaitAll(final List<CompletableFuture<?>> ends) {
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))
                .handle((done, error) -> Optional.ofNullable(Outage.timeoutIn(error)))
                .join()
                .orElse(null);
    }

    private boolean run(final Write write, final List<CompletableFuture<?>> before) {
        final QuorateException timeout = awaitAll(before);
        final Work work = begin(write);
        if (timeout == null) {
            return write.end.completeAsync(work::write, Runnable::run).join();
        }
        work.giveUp();
        write.end.completeExceptionally(timeout);
        throw timeout;
    }

    private synchronized Work begin(final Write write) {
        final Work work = Objects.requireNonNull(write.work);
        write.work = null;
        return work;
    }
}
