package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.transport.FakeReply.absent;
import static io.quorate.transport.FakeReply.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.engine.internal.slot.Slot;
import io.quorate.error.OperationCancelledException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.transport.ReplicaReply;
import io.quorate.validation.KeyValuePolicy;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever foreign code throws, and whenever: no operation, no place in flight and no slot is lost. */
class EngineFaultTest {

    private static final long WRITER = 7;

    private final Rig rig = new Rig();

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void shouldLoseNothingWhenAHandlerThrowsACheckedException() {
        rig.start();
        final Outcome outcome = rig.get(KEY);
        outcome.then = () -> {
            throw Sneaky.sneak(new IOException("disk full"));
        };
        rig.replicas(KEY).forEach(peer -> peer.next().reply(absent()));
        outcome.assertOk();
        assertEquals(1, rig.count(Counter.HANDLER_FAULTS));
        rig.assertIdle();
    }

    /** Each accessor in turn; which ones are read before the reply is claimed, and which after, is the engine's business. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "result",
                "timestamp",
                "writerId",
                "incarnationHigh",
                "ringEpoch",
                "bytes",
                "valueOffset",
                "valueLength"
            })
    void shouldAskAgainWhenAReplyThrowsWhenItIsRead(final String accessor) {
        rig.start();
        final Outcome outcome = rig.get(KEY);
        final List<FakePeer> replicas = rig.replicas(KEY);
        replicas.get(0).next().reply(throwing(accessor));
        replicas.get(1).next().reply(value(5, WRITER, "v"));
        outcome.assertUndecided();
        rig.env.advance(10 * Rig.MS);
        replicas.get(0).next().reply(value(5, WRITER, "v"));
        outcome.assertOk();
        replicas.get(2).next().reply(throwing(accessor));
        rig.env.advance(10 * Rig.MS);
        rig.assertIdle();
    }

    @ParameterizedTest
    @ValueSource(strings = {"result", "bytes"})
    void shouldLoseNothingWhenARepliesThrowInsideSend(final String accessor) {
        rig.maxRetries(0).start();
        rig.replicas(KEY).forEach(peer -> peer.answer = sent -> sent.reply(throwing(accessor)));
        final Outcome outcome = rig.get(KEY);
        rig.env.advance(10 * Rig.MS);
        assertEquals(1, outcome.decisions.get());
        rig.assertIdle();
    }

    @Test
    void shouldGiveThePlaceBackWhenABeginThrows() {
        rig.policy(KeyValuePolicy.binary(100, 1 << 20)).limits(1, 1 << 20, 1).start();
        final byte[] key = KEY.getBytes(StandardCharsets.ISO_8859_1);
        final Outcome never = new Outcome();
        for (int i = 0; i < 10; i++) {
            assertThrows(IndexOutOfBoundsException.class, () -> rig.engine()
                    .begin(OperationKind.PUT, key, 0, key.length, key, 0, 1_000, false, 1, never, never));
        }
        never.assertUndecided();
        rig.assertIdle();
        final Outcome outcome = rig.get(KEY);
        rig.replicas(KEY).forEach(peer -> peer.next().reply(absent()));
        outcome.assertOk();
    }

    @Test
    void shouldTakeNoIdleCellForTheSendOfCorrelationIdZero() {
        rig.start();
        final Outcome outcome = rig.get(KEY);
        final List<FakePeer> replicas = rig.replicas(KEY);
        replicas.get(0).next().reply(absent());
        replicas.get(0).listener.onReply(0, absent());
        outcome.assertUndecided();
        assertEquals(1, rig.count(Counter.STRAY_REPLIES));
        replicas.get(1).next().reply(absent());
        outcome.assertOk();
        assertEquals(1, rig.gauges().lingering(), "one send is outstanding");
        replicas.get(2).next().reply(absent());
        rig.assertIdle();
    }

    @Test
    void shouldCancelAndDisownWhenGenerationsHaveWrapped() throws ReflectiveOperationException {
        rig.limits(10, 1 << 20, 2).start();
        final VarHandle generation = MethodHandles.privateLookupIn(Slot.class, MethodHandles.lookup())
                .findVarHandle(Slot.class, "generation", int.class);
        for (final int from : new int[] {1, 1 << 30, Integer.MAX_VALUE - 2}) {
            for (int i = 0; i < 5; i++) {
                final Outcome outcome = rig.get(KEY);
                rig.engine().cancel(outcome.name);
                outcome.failure(OperationCancelledException.class);
                rig.replicas(KEY).forEach(peer -> peer.next().reply(absent()));
                if (i == 0) {
                    generation.setVolatile(rig.engine().slots().find(0), from);
                }
            }
        }
        for (int i = 0; i < 20; i++) {
            final Outcome outcome = rig.get(KEY);
            final List<FakePeer> replicas = rig.replicas(KEY);
            replicas.get(0).next().reply(absent());
            replicas.get(1).next().reply(absent());
            outcome.assertOk();
        }
        assertEquals(2, rig.gauges().lingering(), "no more than the bound");
        assertEquals(18, rig.count(Counter.DISOWNED));
    }

    private static ReplicaReply throwing(final String accessor) {
        final ReplicaReply whole = value(5, WRITER, "v");
        return (ReplicaReply) Proxy.newProxyInstance(
                ReplicaReply.class.getClassLoader(),
                new Class<?>[] {ReplicaReply.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals(accessor)) {
                        throw Sneaky.sneak(new IOException("broken flyweight"));
                    }
                    return method.invoke(whole, arguments);
                });
    }
}
