package io.quorate.engine.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.OperationView;
import io.quorate.error.ClientClosedException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.ValidationException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.transport.FakeReply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A callback may begin the next operation, however fast that one is answered or refused. */
@Timeout(60)
class CallbackChainTest {

    private static final int LENGTH = 100_000;
    private static final byte[] KEY = Rig.KEY.getBytes(StandardCharsets.ISO_8859_1);

    /** Begins the next get until there were enough. */
    private static final class Chain implements DecisionHandler {

        private final Rig rig;
        private final int keyLength;
        private final int length;
        private final List<Class<?>> errors = new ArrayList<>();
        private int decided;
        private int deepest;
        private boolean inside;

        Chain(final Rig rig, final int keyLength, final int length) {
            this.rig = rig;
            this.keyLength = keyLength;
            this.length = length;
        }

        void next() {
            rig.engine()
                    .begin(OperationKind.GET, KEY, 0, keyLength, Rig.NOTHING, 0, 0, false, 1_000 * Rig.MS, this, this);
        }

        @Override
        public void onDecided(final OperationView view, final Object attachment) {
            assertFalse(inside, "a callback inside another one");
            inside = true;
            final Throwable error = view.error();
            if (error != null && errors.size() < 2) {
                errors.add(error.getClass());
            }
            deepest = Math.max(deepest, decided % 1_000 == 0 ? new Throwable().getStackTrace().length : 0);
            if (++decided < length) {
                next();
            }
            inside = false;
        }

        void assertEnds() {
            next();
            while (decided < length) {
                final int before = decided;
                rig.env.advance(0);
                assertTrue(decided > before, "the chain stands still after " + decided);
            }
            assertTrue(deepest < 200, "stack of " + deepest);
        }
    }

    @Test
    void shouldNeedTheStackOfOneWhenTheTransportAnswersInsideSend() {
        try (Rig rig = new Rig().silent().start()) {
            rig.replicas(Rig.KEY).forEach(peer -> peer.answer = sent -> sent.reply(FakeReply.absent()));
            final Chain chain = new Chain(rig, KEY.length, LENGTH);
            chain.assertEnds();
            assertEquals(List.of(), chain.errors);
            assertEquals(LENGTH, rig.count(Counter.GETS));
            rig.assertIdle();
        }
    }

    @Test
    void shouldNeedTheStackOfOneWhenNoNodeIsConnected() {
        try (Rig rig = new Rig().silent().maxRetries(0).start()) {
            rig.replicas(Rig.KEY).forEach(peer -> {
                peer.dial = FakePeer.Dial.REFUSE;
                peer.breakDown("gone");
            });
            rig.env.advance(rig.timing().probeBaseNs());
            final Chain chain = new Chain(rig, KEY.length, LENGTH / 10);
            chain.assertEnds();
            assertEquals(List.of(QuorumNotMetException.class, QuorumNotMetException.class), chain.errors);
            rig.assertIdle();
        }
    }

    @Test
    void shouldNeedTheStackOfOneWhenOperationsAreRefused() {
        try (Rig rig = new Rig().silent().limits(1, 1, 1).start()) {
            final Chain invalid = new Chain(rig, 0, LENGTH / 10);
            invalid.assertEnds();
            assertEquals(ValidationException.class, invalid.errors.get(0));
            final Chain overloaded = new Chain(rig, KEY.length, LENGTH / 10);
            overloaded.assertEnds();
            assertEquals(OverloadedException.class, overloaded.errors.get(0));
        }
    }

    @Test
    void shouldNeitherHoldUpTheCloseNorLoseACallWhenTheChainIgnoresIt() throws InterruptedException {
        final Rig rig = new Rig().silent().start();
        final AtomicInteger refused = new AtomicInteger();
        final DecisionHandler[] endless = new DecisionHandler[1];
        endless[0] = (view, attachment) -> {
            if (view.error() instanceof ClientClosedException && refused.incrementAndGet() >= 1_000) {
                synchronized (refused) {
                    refused.notifyAll();
                }
                return;
            }
            begin(rig, endless[0]);
        };
        begin(rig, endless[0]);
        rig.engine().close(0);
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        synchronized (refused) {
            while (refused.get() < 1_000 && System.nanoTime() < deadlineNs) {
                refused.wait(1_000);
            }
        }
        assertEquals(1_000, refused.get());
        rig.assertIdle();
    }

    @Test
    void shouldCallTheCallbackOfACancelledOperationAfterTheOneThatCancelled() {
        try (Rig rig = new Rig().start()) {
            final List<String> order = new ArrayList<>();
            final Outcome cancelled = rig.get(Rig.KEY);
            cancelled.then = () -> order.add("cancelled");
            final Outcome cancelling = rig.get(Rig.KEY);
            cancelling.then = () -> {
                rig.engine().cancel(cancelled.name);
                order.add("cancelling");
                assertTrue(rig.engine().onTransportThread(), "to block here would wait for what cannot come");
            };
            rig.engine().cancel(cancelling.name);
            assertEquals(List.of("cancelling", "cancelled"), order);
            assertFalse(rig.engine().onTransportThread());
        }
    }

    @Test
    void shouldSendNothingWhenACallbackCancelsWhatItHasJustStarted() {
        try (Rig rig = new Rig().start()) {
            final Outcome first = rig.get(Rig.KEY);
            first.then = () -> rig.engine().cancel(rig.get(Rig.KEY).name);

            rig.engine().cancel(first.name);

            assertEquals(2, rig.count(Counter.FAILED_CANCELLED));
            assertEquals(3, rig.count(Counter.SENDS));
        }
    }

    private static void begin(final Rig rig, final DecisionHandler handler) {
        rig.engine()
                .begin(OperationKind.GET, KEY, 0, KEY.length, Rig.NOTHING, 0, 0, false, 1_000 * Rig.MS, handler, "");
    }
}
