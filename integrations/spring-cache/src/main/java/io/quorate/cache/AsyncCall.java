package io.quorate.cache;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One call of an annotated method that returns a future, a {@code Mono} or a {@code Flux}, or that suspends. Spring passes no context to a cache, so the call is
 * <em>current</em> on whichever thread runs Spring's part of it. The method and its caller run outside.
 */
final class AsyncCall {
    private static final ThreadLocal<@Nullable AsyncCall> CURRENT = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable Move> MOVE = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable AsyncCall> LATE = new ThreadLocal<>();
    private static final CompletableFuture<?> NO_MOVE = CompletableFuture.completedFuture(true);

    /** A result that has left its event loop. */
    private record Move(AsyncCall call, WriteOrder.Ticket ticket) {}

    private final CacheThreads threads;
    private final AnnotatedCall annotated;
    private final Queue<Consumer<Transaction>> earlyRemovals = new ConcurrentLinkedQueue<>();
    private volatile boolean isSubscribed;
    private volatile CompletableFuture<?> lastMove = NO_MOVE;
    private volatile Runnable callerCheck = () -> {};
    private volatile @Nullable Transaction transaction = Transaction.ofThisThread();

    AsyncCall(final CacheThreads threads, final AnnotatedCall annotated) {
        this.threads = threads;
        this.annotated = annotated;
    }

    AnnotatedCall annotated() {
        return annotated;
    }

    Executor executor() {
        return threads;
    }

    /** That of the caller, or that of the last subscriber that had one. */
    @Nullable
    Transaction transaction() {
        return transaction;
    }

    void joinTransaction(final @Nullable Transaction ofCaller) {
        if (ofCaller != null) {
            transaction = ofCaller;
        }
    }

    void subscribeIn(final @Nullable Transaction ofSubscriber) {
        isSubscribed = true;
        joinTransaction(ofSubscriber);
        if (ofSubscriber != null) {
            earlyRemovals.forEach(removal -> removal.accept(ofSubscriber));
        }
    }

    /** The removal must not block. Once somebody has subscribed, writes know their transaction by themselves. */
    void onSubscriptionInTransaction(final Consumer<Transaction> removal) {
        if (!isSubscribed) {
            earlyRemovals.add(removal);
        }
    }

    interface Step<E extends Throwable> {
        @Nullable
        Object run() throws E;
    }

    static @Nullable AsyncCall current() {
        return CURRENT.get();
    }

    /** With null, the step runs outside every call. */
    static <E extends Throwable> @Nullable Object callIn(final @Nullable AsyncCall call, final Step<E> step) throws E {
        final AsyncCall before = CURRENT.get();
        CURRENT.set(call);
        try {
            return step.run();
        } finally {
            CURRENT.set(before);
        }
    }

    static void runIn(final @Nullable AsyncCall call, final Runnable step) {
        callIn(call, () -> {
            step.run();
            return null;
        });
    }

    /** Runs a signal that has reached the current call after its subscription was cancelled. */
    static void runLate(final Runnable signal) {
        final AsyncCall before = LATE.get();
        LATE.set(current());
        // A cancellation interrupts Reactor's worker, which would fail the evict.
        final boolean wasInterrupted = Thread.interrupted();
        try {
            signal.run();
        } finally {
            LATE.set(before);
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whether Spring is at work on such a signal. */
    static boolean isLate() {
        final AsyncCall call = current();
        return call != null && call.equals(LATE.get());
    }

    /** Null unless Spring is at work on a result that has come from an event loop. */
    static WriteOrder.@Nullable Ticket currentTicket() {
        final AsyncCall call = current();
        final Move move = call == null ? null : MOVE.get();
        return move == null
                ? null
                : new WriteOrder.Ticket(
                        move.ticket().order(),
                        move.ticket().number(),
                        !move.call().equals(call));
    }

    /** Passes one sequence of signals from the method to Spring, in order. They move only off an event loop, since they lose their thread-locals. */
    final class Results implements Executor {
        private final UnaryOperator<Runnable> beforeMove;
        private volatile CompletableFuture<?> last = NO_MOVE;

        Results(final UnaryOperator<Runnable> beforeMove) {
            this.beforeMove = beforeMove;
        }

        /** Spring does not block on such a signal, so it moves only to keep its order. */
        void executeWithoutWrite(final Runnable signal) {
            if (last.isDone()) {
                runIn(AsyncCall.this, signal);
            } else {
                execute(signal);
            }
        }

        @Override
        public void execute(final Runnable signal) {
            callerCheck.run();
            final CompletableFuture<?> previous = last;
            if (previous.isDone() && !threads.isOnEventLoop()) {
                runIn(AsyncCall.this, signal);
                return;
            }
            final Move move = new Move(AsyncCall.this, threads.order().open());
            final Runnable moved = beforeMove.apply(signal);
            // Noted first, since the signal may cause the next one.
            final CompletableFuture<Boolean> end = new CompletableFuture<>();
            last = end;
            lastMove = end;
            final var unused = previous.thenRun(() -> threads.execute(() -> run(move, moved, end)));
        }
    }

    private void run(final Move move, final Runnable signal, final CompletableFuture<Boolean> end) {
        MOVE.set(move);
        try {
            runIn(this, signal);
        } finally {
            MOVE.remove();
            threads.order().close(move.ticket());
            end.complete(true);
        }
    }

    /** Runs a cancellation once Spring has the results that are on their way, or it would skip their writes. */
    void afterMoves(final Runnable cancel) {
        final var unused = lastMove.thenRun(() -> runIn(this, cancel));
    }

    /** The check runs before Spring gets the answer of a lookup, and when the method's result arrives, before it moves. */
    void setCallerCheck(final Runnable check) {
        callerCheck = check;
    }

    static void checkCallerOf(final @Nullable AsyncCall call) {
        if (call != null) {
            call.callerCheck.run();
        }
    }
}
