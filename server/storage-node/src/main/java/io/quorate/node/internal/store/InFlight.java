package io.quorate.node.internal.store;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tells when the work that is in flight now has ended, while later work goes on. So a busy store cannot starve the one who waits.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None for the work.
 */
public final class InFlight {
    /** All work that has begun between two calls of {@link #afterCurrent}. */
    public static final class Group {
        /** Its work, one more while it is the current group, and one more until the group before it has ended. */
        private final AtomicInteger count;

        private Runnable action = () -> {};
        private @Nullable Group next;

        private Group(final int count) {
            this.count = new AtomicInteger(count);
        }

        /** For work of this group that continues elsewhere. One more {@link #leave} must follow. */
        public void extend() {
            count.incrementAndGet();
        }

        public void leave() {
            for (Group group = this; group != null && group.count.decrementAndGet() == 0; group = group.next) {
                group.action.run();
            }
        }
    }

    private volatile Group current = new Group(1);

    /** Exactly one {@link Group#leave} must follow. */
    public Group enter() {
        while (true) {
            final Group group = current;
            final int count = group.count.get();
            if (count > 0 && group.count.compareAndSet(count, count + 1)) {
                return group;
            }
        }
    }

    /** Actions run in their order, on any thread. They must not block or throw. */
    public void afterCurrent(final Runnable action) {
        final Group next = new Group(2);
        final Group closed;
        synchronized (this) {
            closed = current;
            closed.action = action;
            closed.next = next;
            current = next;
        }
        closed.leave();
    }
}
