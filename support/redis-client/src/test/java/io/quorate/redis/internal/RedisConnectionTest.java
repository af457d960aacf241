package io.quorate.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A connection without a network, on a clock of the test. */
class RedisConnectionTest {
    private static final RedisLimits LIMITS = new RedisLimits(1_000, 1_000, 2, 1_000);

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> ends = new ArrayList<>();
    private long nowNs = Long.MAX_VALUE - 50;
    private final RedisConnection connection =
            new RedisConnection(channel, () -> nowNs, LIMITS, (failure, detail) -> ends.add(failure + ": " + detail));

    @BeforeEach
    void stopClock() {
        channel.freezeTime();
    }

    @Test
    void shouldWriteCommandsTogetherWhenTheyCameTogether() {
        send(new TestCall("GET", "a"), 100);
        send(new TestCall("GET", "b"), 100);
        channel.runPendingTasks();

        assertEquals("*2\r\n$3\r\nGET\r\n$1\r\na\r\n*2\r\n$3\r\nGET\r\n$1\r\nb\r\n", written());
        assertEquals("", written());
    }

    @Test
    void shouldHandRepliesToCallsInOrder() {
        final TestCall first = send(new TestCall("A"), 100);
        final TestCall second = send(new TestCall("B"), 100);
        channel.runPendingTasks();

        receive("+one\r\n+tw");
        assertEquals("one", first.end());
        assertNull(second.end());
        receive("o\r\n");
        assertEquals("two", second.end());
    }

    @Test
    void shouldDropLateReplyWhenDeadlineHasPassed() {
        final TestCall hasty = send(new TestCall("A"), 10);
        final TestCall pair = new TestCall("B");
        assertTrue(connection.send(pair, 2, nowNs + 20));
        final TestCall patient = send(new TestCall("C"), 500);
        channel.runPendingTasks();

        pass(9);
        assertNull(hasty.end());
        pass(1);
        assertEquals("DEADLINE sent", hasty.end());
        receive("+late\r\n+half of two\r\n");
        assertEquals("half of two", pair.end());
        pass(10);
        assertEquals("DEADLINE sent", pair.end());
        receive("+the other half\r\n+in time\r\n");

        assertNull(hasty.end());
        assertNull(pair.end());
        assertEquals("in time", patient.end());
        assertEquals(List.of(), ends);
    }

    @Test
    void shouldNeverSendWhatHasWaitedUntilItsDeadline() {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        final TestCall late = send(new TestCall("LATE"), 10);
        final TestCall later = send(new TestCall("LATER"), 100);
        channel.runPendingTasks();
        pass(10);
        assertEquals("DEADLINE unsent", late.end());

        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);
        channel.runPendingTasks();

        assertEquals("*1\r\n$5\r\nLATER\r\n", written());
        receive("+answer\r\n");
        assertEquals("answer", later.end());
    }

    @Test
    void shouldTellWhatWasSentWhenConnectionBreaks() {
        final TestCall sent = send(new TestCall("A"), 100);
        channel.runPendingTasks();
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
        final TestCall waiting = send(new TestCall("B"), 100);
        channel.runPendingTasks();
        final TestCall incoming = send(new TestCall("C"), 100);

        final var unused = channel.close();
        channel.runPendingTasks();

        assertEquals("DISCONNECTED sent", sent.end());
        assertEquals("DISCONNECTED unsent", waiting.end());
        assertEquals("DISCONNECTED unsent", incoming.end());
        assertFalse(connection.send(new TestCall("D"), 1, nowNs + 100));
        assertEquals(List.of("DISCONNECTED: the server closed the connection"), ends);
    }

    @Test
    void shouldEndCallsWhenClosed() {
        final TestCall sent = send(new TestCall("A"), 100);
        channel.runPendingTasks();

        connection.close();
        connection.close();
        channel.runPendingTasks();

        assertEquals("CLOSED sent", sent.end());
        assertFalse(channel.isOpen());
        assertEquals(List.of("CLOSED: the connection was closed"), ends);
    }

    @Test
    void shouldEndWhenServerIsSilentForTooLong() {
        final TestCall call = send(new TestCall("A"), 5_000);
        channel.runPendingTasks();

        pass(999);
        assertEquals(List.of(), ends);
        pass(1);

        assertEquals("DISCONNECTED sent", call.end());
        assertEquals(1, ends.size());
    }

    @Test
    void shouldEndWhenServerOwesTooManyReplies() {
        final List<TestCall> calls = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            calls.add(send(new TestCall("A"), 10 + i));
        }
        final TestCall patient = send(new TestCall("B"), 500);
        channel.runPendingTasks();

        pass(10);
        pass(1);
        assertEquals(List.of(), ends);
        pass(1);

        calls.forEach(call -> assertEquals("DEADLINE sent", call.end()));
        assertEquals("DISCONNECTED sent", patient.end());
        assertEquals(1, ends.size());
    }

    @Test
    void shouldEndWhenPeerIsNoRedisServer() {
        final TestCall call = send(new TestCall("A"), 100);
        channel.runPendingTasks();

        receive("HTTP/1.1 400 Bad Request\r\n");

        assertEquals("UNUSABLE sent", call.end());
        assertTrue(ends.get(0).contains("HTTP/1.1"), ends.get(0));
    }

    @Test
    void shouldEndWhenServerAnswersWithoutCommand() {
        receive("+surprise\r\n");

        assertTrue(ends.get(0).contains("surprise"), ends.toString());
    }

    @Test
    void shouldSendWhatReceiversSendTogether() {
        final List<TestCall> followers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            final RedisCall chained = new RedisCall() {
                @Override
                protected void onReply(final RespReply reply) {
                    followers.add(send(new TestCall("NEXT"), 100));
                    throw new IllegalStateException("a receiver's own fault");
                }

                @Override
                protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {}
            };
            chained.newCommand().command(1).text("A");
            connection.send(chained, 1, nowNs + 100);
        }
        channel.runPendingTasks();
        written();

        receive("+1\r\n+2\r\n");

        assertEquals("*1\r\n$4\r\nNEXT\r\n*1\r\n$4\r\nNEXT\r\n", written());
        receive("+3\r\n+4\r\n");
        assertEquals("3", followers.get(0).end());
        assertEquals("4", followers.get(1).end());
    }

    private TestCall send(final TestCall call, final long timeoutNs) {
        assertTrue(connection.send(call, 1, nowNs + timeoutNs));
        return call;
    }

    private void receive(final String bytes) {
        channel.writeInbound(Unpooled.copiedBuffer(bytes, StandardCharsets.ISO_8859_1));
    }

    private void pass(final long ns) {
        nowNs += ns;
        channel.advanceTimeBy(ns, TimeUnit.NANOSECONDS);
        channel.runScheduledPendingTasks();
    }

    /** The next piece that was written at once, empty if there is none. */
    private String written() {
        final ByteBuf batch = channel.readOutbound();
        if (batch == null) {
            return "";
        }
        try {
            return batch.toString(StandardCharsets.ISO_8859_1);
        } finally {
            batch.release();
        }
    }
}
