package io.quorate.redis.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.ShortOperation;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What it costs the client to join stores for a Redis server into one command, and to hand out its answer.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar RedisBurstBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured, for all stores together: each encodes a script call with a key of 16 bytes and a record of 117. The calls
 * are written to a buffer, and get their replies from prepared bytes. {@code baselineCommandEach} writes each as a
 * command of its own. Not measured: the socket, and the server, which is what a burst saves.
 */
@State(Scope.Thread)
public class RedisBurstBenchmark extends ShortOperation {

    private static final int MAX_STORES = 64;
    private static final int KEY_BYTES = 16;
    private static final int RECORD_BYTES = 117;
    private static final int MAX_BYTES = 64 << 10;
    private static final String HASH = "0".repeat(40);
    private static final String REPLY = "$2\r\nok\r\n";

    private static final RedisBurst SCRIPT = new RedisBurst() {
        @Override
        public int maxCalls() {
            return MAX_STORES;
        }

        @Override
        public void beforeKeys(final RespWriter writer, final int calls) {
            beginScript(writer, calls);
        }

        @Override
        public void afterKeys(final RespWriter writer) {}
    };

    /** Stores that come together. */
    @Param({"2", "16", "64"})
    public int stores;

    private final Keys keys = new Keys(MAX_STORES, KEY_BYTES);
    private final byte[] record = new byte[RECORD_BYTES];
    private final Store[] calls = new Store[MAX_STORES];
    private final RespReader reader = new RespReader(MAX_BYTES);
    private final ReplyRouter router = new ReplyRouter(reader, new SentCalls());
    private final CommandWriter commands = new CommandWriter(router);
    private final ByteBuf out = Unpooled.directBuffer(MAX_BYTES);
    private ByteBuf oneAnswer;
    private ByteBuf singleAnswers;
    private int answered;

    /** Prepares calls and answers. */
    @Setup
    public void prepare() {
        for (int i = 0; i < calls.length; i++) {
            calls[i] = new Store();
        }
        oneAnswer = Unpooled.copiedBuffer(
                "*" + (1 + stores) + "\r\n" + REPLY.repeat(1 + stores), StandardCharsets.US_ASCII);
        singleAnswers = Unpooled.copiedBuffer(REPLY.repeat(stores), StandardCharsets.US_ASCII);
    }

    /** Returns how many stores were answered. */
    @Benchmark
    public int burst() throws RespException {
        return exchange(SCRIPT, oneAnswer);
    }

    /** Returns how many stores were answered. */
    @Benchmark
    public int baselineCommandEach() throws RespException {
        return exchange(null, singleAnswers);
    }

    private int exchange(final @Nullable RedisBurst burst, final ByteBuf answers) throws RespException {
        out.clear();
        for (int i = 0; i < stores; i++) {
            calls[i].encode(i, burst);
            commands.add(calls[i], out);
        }
        commands.finish(out);
        answered = 0;
        reader.append(answers.readerIndex(0));
        while (router.routeNext()) {
            // The calls count.
        }
        return answered;
    }

    private static RespWriter beginScript(final RespWriter writer, final int calls) {
        return writer.command(3 + 2 * calls).text("EVALSHA").text(HASH).number(calls);
    }

    private final class Store extends RedisCall {

        void encode(final int key, final @Nullable RedisBurst offered) {
            final RespWriter writer = beginScript(newCommand(), 1);
            final int keyStart = writer.length();
            final int keyEnd =
                    writer.argument(keys.bytes(), keys.offset(key), KEY_BYTES).length();
            final int end = writer.argument(record, 0, record.length).length();
            if (offered != null) {
                offerTo(offered, keyStart, keyEnd, keyEnd, end);
            }
            replies = 1;
        }

        @Override
        protected void onReply(final RespReply reply) {
            answered++;
        }

        @Override
        protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
            throw new IllegalStateException(detail);
        }
    }
}
