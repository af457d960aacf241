package io.quorate.serving.internal.requests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShareTest {

    private static final int GREEDY = 50;
    private static final int TURNS = 20;

    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ServerLoop loop = new ServerLoops(threads).next();

    @AfterEach
    void stop() {
        threads.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly(10, TimeUnit.SECONDS);
    }

    @Test
    void shouldNeverWaitWhenAConnectionRestsBetweenSmallStretches() {
        final Share share = new Share(loop);
        for (int i = 0; i < 10; i++) {
            share.spend(Share.SLICE_BYTES - 1);
            assertFalse(share.isUsedUp());
            share.rest();
        }
    }

    @Test
    void shouldGiveLongTurnsOnlyWhenNoOtherConnectionIsServed() throws Exception {
        loop.executor()
                .submit(() -> {
                    final Share share = new Share(loop);
                    for (int i = 0; i < Share.UNCONTESTED_STRETCHES; i++) {
                        share.spendOnFrame(1);
                        share.rest();
                    }
                    share.spendOnFrame(Share.UNCONTESTED_FACTOR * Share.SLICE_BYTES - 1);
                    assertFalse(share.isUsedUp());
                    share.rest();

                    new Share(loop).spend(1);
                    share.spendOnFrame(1);
                    share.spendOnFrame(Share.SLICE_BYTES - 1);
                    assertTrue(share.isUsedUp());
                })
                .get(30, TimeUnit.SECONDS);
    }

    /** The loop takes up a timer that is due only between two passes, just as it reads sockets. */
    @Test
    void shouldGiveOneTurnInEachPassAndInOrderWhenManyConnectionsWait() throws Exception {
        final List<Integer> order = new ArrayList<>();
        final List<Integer> turnsBeforeOthers = new ArrayList<>();
        final CountDownLatch done = new CountDownLatch(GREEDY * TURNS);
        loop.executor().execute(() -> {
            for (int i = 0; i < GREEDY; i++) {
                final int connection = i;
                final Share share = new Share(loop);
                share.spend(Share.SLICE_BYTES);
                for (int turn = 0; turn < TURNS; turn++) {
                    share.defer(() -> {
                        order.add(connection);
                        share.spend(Share.SLICE_BYTES);
                        final int turns = order.size();
                        final var unused = loop.executor()
                                .schedule(
                                        () -> {
                                            turnsBeforeOthers.add(order.size() - turns);
                                            done.countDown();
                                        },
                                        0,
                                        TimeUnit.NANOSECONDS);
                    });
                }
            }
        });

        assertTrue(done.await(30, TimeUnit.SECONDS));
        for (int i = 0; i < GREEDY * TURNS; i++) {
            assertEquals(i % GREEDY, order.get(i));
            assertTrue(turnsBeforeOthers.get(i) <= 1, turnsBeforeOthers::toString);
        }
    }

    @Test
    void shouldRunTheRestWhenDeferredWorkThrows() throws Exception {
        final CountDownLatch done = new CountDownLatch(1);
        loop.executor().execute(() -> {
            final Share share = new Share(loop);
            share.spend(Share.SLICE_BYTES);
            share.defer(() -> {
                throw new IllegalStateException("thrown by the test");
            });
            share.defer(done::countDown);
        });

        assertTrue(done.await(30, TimeUnit.SECONDS));
    }
}
