package io.quorate.cache;

import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Operators;
import reactor.util.concurrent.Queues;
import reactor.util.context.Context;

/**
 * Bounds the elements of a {@code Flux} that are on their way to Spring. Reactor's {@code limitRate} would drop those that arrive after a
 * cancellation, and their evict with them.
 */
final class BoundedDemand implements CoreSubscriber<Object>, Subscription {
    private static final int CAPACITY = Queues.SMALL_BUFFER_SIZE;

    private final CoreSubscriber<? super Object> actual;
    private volatile Subscription source = Operators.emptySubscription();
    private long wanted;
    private long inFlight;
    private boolean hasDelivered;

    BoundedDemand(final CoreSubscriber<? super Object> actual) {
        this.actual = actual;
    }

    @Override
    public Context currentContext() {
        return actual.currentContext();
    }

    @Override
    public void onSubscribe(final Subscription subscription) {
        source = subscription;
        actual.onSubscribe(this);
    }

    @Override
    public void onNext(final Object value) {
        actual.onNext(value);
        requestFromSource(grant(0, 1));
    }

    @Override
    public void onError(final Throwable error) {
        actual.onError(error);
    }

    @Override
    public void onComplete() {
        actual.onComplete();
    }

    @Override
    public void request(final long count) {
        if (Operators.validate(count)) {
            requestFromSource(grant(count, 0));
        }
    }

    private synchronized long grant(final long requested, final int delivered) {
        wanted = Operators.addCap(wanted, requested);
        inFlight -= delivered;
        hasDelivered |= delivered > 0;
        // For an evict, Spring 6 asks for all elements, but cancels at the first. Further ones would be consumed and
        // lost.
        final boolean mayTakeOne = !hasDelivered && requested == Long.MAX_VALUE && Boundary.isEvictWaitingAt(actual);
        final long granted = Math.min(mayTakeOne ? 1 : wanted, CAPACITY - inFlight);
        wanted -= granted;
        inFlight += granted;
        return granted;
    }

    private void requestFromSource(final long count) {
        if (count > 0) {
            source.request(count);
        }
    }

    @Override
    public void cancel() {
        source.cancel();
    }
}
