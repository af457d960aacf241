package io.quorate.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that share a command, without a network, on a clock of the test. */
class RedisBurstTest {
    private static final int MAX_REPLY_BYTES = 100;
    private static final RedisLimits LIMITS = new RedisLimits(1_000, 1_000, 100, MAX_REPLY_BYTES);
    private static final RedisBurst READS = new Named("READS", 3);
    private static final RedisBurst WRITES = new Named("WRITES", 100);

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<String> ends = new ArrayList<>();
    private long nowNs;
    private final RedisConnection connection =
            new RedisConnection(channel, () -> nowNs, LIMITS, (failure, detail) -> ends.add(detail));

    @BeforeEach
    void stopClock() {
        channel.freezeTime();
    }

    @Test
    void shouldJoinNoMoreCallsThanTheLimitWhenManyCameTogether() {
        for (final String key : List.of("a", "b", "c", "d")) {
            send(READS, key, 100);
        }

        assertEquals(List.of("READS a b c | A B C", "ONE d D"), written());
    }

    @Test
    void shouldOvertakeOnlyCallsOfOtherKeysWhenKindsAreMixed() {
        send(READS, "a", 100);
        send(WRITES, "b", 100);
        send(READS, "c", 100);
        send(WRITES, "a", 100);
        send(null, "x", 100);
        send(WRITES, "d", 100);

        assertEquals(List.of("READS a c | A C", "WRITES b a | B A", "ONE x X", "ONE d D"), written());
    }

    @Test
    void shouldEndEachCallByItsOwnDeadlineWhenTheyShareACommand() {
        send(WRITES, "a", 10);
        send(WRITES, "b", 100);
        send(WRITES, "c", 20);
        send(null, "x", 100);
        written();

        pass(10);
        receive("*4\r\n+id\r\n+late\r\n+mine\r\n");
        pass(10);
        receive("+late\r\n+alone\r\n");

        assertEquals(List.of("a DEADLINE", "b id mine", "c DEADLINE", "x alone"), ends);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+OK\r\n", "*0\r\n", "*2\r\n+id\r\n+a\r\n", "*3\r\n+id\r\n*1\r\n+a\r\n+b\r\n"})
    void shouldEndWhenTheReplyDoesNotFitTheBurst(final String reply) {
        send(READS, "a", 100);
        send(READS, "b", 100);
        written();

        receive(reply);

        assertEquals(List.of("a UNUSABLE", "b UNUSABLE"), ends.subList(0, 2));
    }

    /** The buffer ends in the first call, in a burst that a later call pushes out, in that call, and in the last burst. */
    @ParameterizedTest
    @ValueSource(ints = {10, 40, 90, 120})
    void shouldEndEachCallOnceWhenTheBatchCannotGrow(final int room) {
        final ByteBuf batch = Unpooled.buffer(room, room);
        channel.config().setAllocator(new Only(batch));
        send(null, "a", 100);
        send(READS, "b", 100);
        send(READS, "c", 100);
        send(null, "d", 100);
        send(WRITES, "e", 100);
        send(WRITES, "f", 100);

        channel.runPendingTasks();

        assertEquals(7, ends.size(), ends::toString);
        assertEquals(
                Stream.of("a", "b", "c", "d", "e", "f")
                        .map(key -> key + " DISCONNECTED")
                        .toList(),
                ends.subList(0, 6));
        assertTrue(ends.get(6).startsWith("the commands cannot be written"), ends::toString);
        assertEquals(0, batch.refCnt());
        assertNull(channel.readOutbound());
        assertFalse(connection.send(new Call(null, "later"), 1, 100));
    }

    /** The replies to a burst are together longer than the limit for one, and than any other array. */
    @Test
    void shouldGiveEachCallItsOwnReplyWhenTheyArriveInAnyPieces() {
        final long seed = System.nanoTime();
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            final int calls = 1 + random.nextInt(150);
            final int kinds = 1 + random.nextInt(3);
            for (int i = 0; i < calls; i++) {
                send(Arrays.asList(WRITES, READS, null).get(random.nextInt(kinds)), "k" + random.nextInt(50), 100);
            }
            final StringBuilder replies = new StringBuilder();
            final List<String> expected = new ArrayList<>();
            written().forEach(command -> answer(command, random, replies, expected));
            for (int from = 0; from < replies.length(); ) {
                final int to = Math.min(replies.length(), from + 1 + random.nextInt(1 << random.nextInt(10)));
                receive(replies.substring(from, to));
                from = to;
            }

            assertEquals(calls, expected.size(), "seed " + seed);
            assertEquals(expected, ends, "seed " + seed);
            ends.clear();
        }
    }

    private static void answer(
            final String command, final Random random, final StringBuilder replies, final List<String> expected) {
        final List<String> words = List.of(command.split(" ", -1));
        if (words.get(0).equals("ONE")) {
            replies.append("+alone\r\n");
            expected.add(words.get(1) + " alone");
            return;
        }
        final List<String> keys = words.subList(1, words.indexOf("|"));
        if (random.nextInt(4) == 0) {
            replies.append(random.nextBoolean() ? "-no\r\n" : "*1\r\n$2\r\nno\r\n");
            keys.forEach(key -> expected.add(key + " refused no"));
            return;
        }
        final String shared = "s".repeat(random.nextInt(30));
        replies.append('*').append(1 + keys.size()).append("\r\n").append(bulk(shared));
        for (final String key : keys) {
            final String own = key + "v".repeat(random.nextInt(MAX_REPLY_BYTES - 20));
            replies.append(random.nextInt(8) == 0 ? "-" + own + "\r\n" : bulk(own));
            expected.add(key + " " + shared + " " + own);
        }
    }

    private static String bulk(final String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private void send(final @Nullable RedisBurst burst, final String key, final long timeoutNs) {
        assertTrue(connection.send(new Call(burst, key), 1, nowNs + timeoutNs));
    }

    private void receive(final String bytes) {
        channel.writeInbound(Unpooled.copiedBuffer(bytes, StandardCharsets.ISO_8859_1));
    }

    private void pass(final long ns) {
        nowNs += ns;
        channel.advanceTimeBy(ns, TimeUnit.NANOSECONDS);
        channel.runScheduledPendingTasks();
    }

    /** The commands that the connection writes now, each as its words. */
    private List<String> written() {
        channel.runPendingTasks();
        final ByteBuf batch = channel.readOutbound();
        final String text = batch.toString(StandardCharsets.ISO_8859_1);
        batch.release();
        return Arrays.stream(text.substring(1).split("\\*"))
                .map(command -> command.replaceAll("^\\d+|\r\n\\$\\d+", "")
                        .replace("\r\n", " ")
                        .trim())
                .toList();
    }

    /** Hands out one buffer, whatever is asked for. */
    private static final class Only extends AbstractByteBufAllocator {
        private final ByteBuf buffer;

        Only(final ByteBuf buffer) {
            this.buffer = buffer;
        }

        @Override
        protected ByteBuf newHeapBuffer(final int initialCapacity, final int maxCapacity) {
            return buffer;
        }

        @Override
        protected ByteBuf newDirectBuffer(final int initialCapacity, final int maxCapacity) {
            return buffer;
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }

    private record Named(String name, int maxCalls) implements RedisBurst {
        @Override
        public void beforeKeys(final RespWriter writer, final int calls) {
            writer.command(2 + 2 * calls).text(name);
        }

        @Override
        public void afterKeys(final RespWriter writer) {
            writer.text("|");
        }
    }

    /** Has its key in capitals as its argument. */
    private final class Call extends RedisCall {
        private final String key;

        Call(final @Nullable RedisBurst burst, final String key) {
            this.key = key;
            final RespWriter writer = newCommand().command(3).text("ONE");
            final int keyStart = writer.length();
            final int keyEnd = writer.text(key).length();
            writer.text(key.toUpperCase(Locale.ROOT));
            if (burst != null) {
                offerTo(burst, keyStart, keyEnd, keyEnd, writer.length());
            }
        }

        @Override
        protected void onReply(final RespReply reply) {
            ends.add(key + " " + reply.text(0));
        }

        @Override
        protected void onBurstReply(final RespReply shared, final RespReply own) {
            ends.add(key + " " + shared.text(0) + " " + own.text(0));
        }

        @Override
        protected void onBurstRefused(final RespReply reply) {
            ends.add(key + " refused " + reply.text(0));
        }

        @Override
        protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
            ends.add(key + " " + failure);
        }
    }
}
