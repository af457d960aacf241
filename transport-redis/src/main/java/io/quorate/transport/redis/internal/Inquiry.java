package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisLimits;
import io.quorate.redis.internal.RedisListener;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A client's question to some servers for their markers, each on a connection of its own: the client may not know these servers yet.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks.
 */
final class Inquiry {
    /** The inquiry is part of a dial. Connecting and asking each get this part of its time, so that silent servers do not make it fail. */
    private static final int PARTS_OF_A_DIAL = 4;

    private static final int MAX_REPLY_BYTES = 16 << 20;

    /** What a server has said. */
    record Answer(long process, Marker marker) {}

    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final AtomicInteger open = new AtomicInteger(1);
    private final long timeoutNs;
    private final Consumer<Map<String, Answer>> then;

    private Inquiry(final long timeoutNs, final Consumer<Map<String, Answer>> then) {
        this.timeoutNs = timeoutNs;
        this.then = then;
    }

    /** Asks servers. {@code then} is called once, on any thread, with the answers by address; a server that gave none in time is missing. */
    static void ask(
            final RedisRuntime runtime, final Collection<String> addresses, final Consumer<Map<String, Answer>> then) {
        final Inquiry inquiry = new Inquiry(runtime.options().dialTimeoutNs() / PARTS_OF_A_DIAL, then);
        final RedisLimits limits = new RedisLimits(inquiry.timeoutNs, inquiry.timeoutNs, 1, MAX_REPLY_BYTES);
        for (final String address : addresses) {
            inquiry.open.incrementAndGet();
            try {
                runtime.threads().dial(runtime.server(address), limits, inquiry.new Question(address));
            } catch (final IllegalArgumentException e) {
                // Nobody can answer at a malformed address. The member's own dial names it.
                inquiry.endOne();
            }
        }
        inquiry.endOne();
    }

    private void endOne() {
        if (open.decrementAndGet() == 0) {
            then.accept(answers);
        }
    }

    private final class Question implements RedisListener {
        private final String address;

        Question(final String address) {
            this.address = address;
        }

        @Override
        public void onConnected(final RedisConnection connection, final RedisInfo info) {
            SideCall.send(connection, MarkerCommands.read(), timeoutNs, Marker::decode, marker -> {
                if (marker != null) {
                    answers.put(address, new Answer(ServerChecks.process(info), marker));
                }
                connection.close();
            });
        }

        @Override
        public void onClosed(final RedisFailure failure, final String detail) {
            endOne();
        }
    }
}
