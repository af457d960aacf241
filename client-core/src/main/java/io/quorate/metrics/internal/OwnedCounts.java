package io.quorate.metrics.internal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Counts that a few busy threads each keep in an array of their own, so that they need no atomic step: an operation
 * counts about ten things. Other threads must count elsewhere.
 *
 * <p><b>Threads.</b> Thread-safe and lock-free. Sums never decrease.
 *
 * <p><b>Allocation.</b> One array per stripe, when a thread first owns it.
 */
final class OwnedCounts {

    private static final VarHandle STRIPE = MethodHandles.arrayElementVarHandle(Stripe[].class);
    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);

    /** One in so many additions claims a free stripe, so that a thread which rarely counts rarely takes one. */
    private static final int ADDITIONS_PER_CLAIM = 256;

    @SuppressWarnings("ArrayRecordComponent") // shared on purpose, and never compared
    private record Stripe(@Nullable Thread owner, long[] counts) {}

    /**
     * A placeholder instead of null, so that a new thread takes a branch that the JIT compiler has already seen, and
     * causes no deoptimisation.
     */
    private static final Stripe UNUSED = new Stripe(null, new long[0]);

    private final int length;
    private final Stripe[] stripes;
    /** Additions that found their stripe free. Races may lose some, which only delays a claim. */
    private int unclaimed;

    /** Keeps {@code length} counts for at most {@code threads} threads, a power of two. */
    OwnedCounts(final int length, final int threads) {
        this.length = length;
        this.stripes = new Stripe[threads];
        Arrays.fill(stripes, UNUSED);
    }

    /** Adds to a count if this thread owns a stripe; otherwise returns false. Never throws. */
    boolean tryAdd(final int index, final long amount) {
        final Thread current = Thread.currentThread();
        final int place = (int) current.getId() & (stripes.length - 1);
        if (tryAddAt(place, current, index, amount)) {
            return true;
        }
        // Try a second stripe. Otherwise an idle thread with a colliding id would keep an event loop from ever getting
        // one.
        final int other = (place + stripes.length / 2) & (stripes.length - 1);
        if (tryAddAt(other, current, index, amount)) {
            return true;
        }
        if (!claimIfFree(place)) {
            claimIfFree(other);
        }
        return false;
    }

    private boolean tryAddAt(final int place, final Thread current, final int index, final long amount) {
        // A plain read is enough: only this thread can have stored a stripe that it owns.
        final Stripe stripe = stripes[place];
        if (stripe.owner != current) {
            return false;
        }
        COUNT.setRelease(stripe.counts, index, stripe.counts[index] + amount);
        return true;
    }

    @SuppressWarnings("EmptyCatch") // without a stripe, the thread only counts more slowly
    private boolean claimIfFree(final int place) {
        final Stripe before = (Stripe) STRIPE.getAcquire(stripes, place);
        // The state is cheap to read. Whoever learns from isAlive that a thread has ended also sees all that it wrote.
        final boolean isFree =
                before.owner == null || (before.owner.getState() == Thread.State.TERMINATED && !before.owner.isAlive());
        if (isFree && ++unclaimed % ADDITIONS_PER_CLAIM == 0) {
            try {
                final long[] counts = before.owner == null ? new long[length] : before.counts;
                STRIPE.compareAndSet(stripes, place, before, new Stripe(Thread.currentThread(), counts));
            } catch (final OutOfMemoryError e) {
                // It tries again later.
            }
        }
        return isFree;
    }

    long sum(final int index) {
        long sum = 0;
        for (int place = 0; place < stripes.length; place++) {
            final Stripe stripe = (Stripe) STRIPE.getAcquire(stripes, place);
            sum += stripe.owner == null ? 0 : (long) COUNT.getAcquire(stripe.counts, index);
        }
        return sum;
    }
}
