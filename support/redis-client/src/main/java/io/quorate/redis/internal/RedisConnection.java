package io.quorate.redis.internal;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.quorate.redis.internal.IncomingCalls.Pushed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A connection to a Redis or Valkey server. Sends commands without waiting for replies, and as many at a time as have come together.
 *
 * <p><b>Threads.</b> Thread-safe; nothing blocks. Callbacks run on the connection's event loop.
 *
 * <p><b>Allocation.</b> None by this class per command; Netty allocates a few bytes when it wakes the event loop.
 *
 * <p><b>Guarantee.</b> Sends each command at most once, never after its deadline, and never on another connection. Each call that {@link #send}
 * accepts ends exactly once, by its deadline. The connection does not come back after it has ended. Its queues hold no more calls than its users
 * have.
 */
public final class RedisConnection {
    private static final int BATCH_BYTES = 64 << 10;
    private static final int FIRST_BATCH_BYTES = 16 << 10;

    /** Receives the end of a connection, once. */
    interface End {
        void ended(RedisFailure failure, String detail);
    }

    /** Receives what {@link #inspect} has found. */
    public interface Inspector {
        /**
         * Called on the connection's event loop; must not block or throw.
         *
         * @param receivedNs when the last byte came, on the clock of {@link System#nanoTime()}
         * @param isOwed whether the server owes a reply
         */
        void onInspected(long receivedNs, boolean isOwed);
    }

    private final Channel channel;
    private final LongSupplier clock;
    private final RedisLimits limits;
    private final End listener;
    private final IncomingCalls incoming = new IncomingCalls();
    private final Runnable drain = this::drain;

    // The rest belongs to the event loop.
    private final ArrayDeque<RedisCall> waiting = new ArrayDeque<>();
    /** The calls of the batch that is being filled. Those that gather for a burst are in no other queue. */
    private final List<RedisCall> batched = new ArrayList<>();

    private final SentCalls sent = new SentCalls();
    private final RespReader reader;
    private final ReplyRouter router;
    private final CommandWriter commands;
    private long sweepNs = Deadlines.NONE;

    /** When the server last sent something, or when the first of the commands that it has to answer was sent. */
    private long heardNs;

    /** Whether replies are being handled; what their receivers send is written afterwards, together. */
    private boolean reading;

    private long receivedNs;
    private boolean hasHeard;
    private boolean ended;

    RedisConnection(final Channel channel, final LongSupplier clock, final RedisLimits limits, final End listener) {
        this.channel = channel;
        this.clock = clock;
        this.limits = limits;
        this.listener = listener;
        this.reader = new RespReader(limits.maxReplyBytes());
        this.router = new ReplyRouter(reader, sent);
        this.commands = new CommandWriter(router);
        channel.pipeline().addLast(new Handler());
    }

    /**
     * Sends a command.
     *
     * @param call holds the encoded command; belongs to the connection until its last callback
     * @param replies number of replies that the server will send, 1 for a single command
     * @param deadlineNs latest instant for the last callback, on the clock of {@link System#nanoTime()}
     * @return false if the connection has ended: nothing was sent, and no callback follows
     */
    public boolean send(final RedisCall call, final int replies, final long deadlineNs) {
        return send(call, replies, deadlineNs, deadlineNs);
    }

    /**
     * Sends a command that may wait longer for its reply than for space in the socket.
     *
     * @param call holds the encoded command; belongs to the connection until its last callback
     * @param replies number of replies that the server will send
     * @param queueDeadlineNs the call fails unsent if it still waits then; not after {@code deadlineNs}
     * @param deadlineNs latest instant for the last callback
     * @return false if the connection has ended: nothing was sent, and no callback follows
     */
    public boolean send(final RedisCall call, final int replies, final long queueDeadlineNs, final long deadlineNs) {
        call.queueDeadlineNs = queueDeadlineNs;
        call.replies = replies;
        call.isSent = false;
        call.deadlineNs = deadlineNs;
        final Pushed pushed = incoming.push(call);
        if (pushed == Pushed.FIRST && !(channel.eventLoop().inEventLoop() && reading)) {
            onLoop(drain);
        }
        return pushed != Pushed.REFUSED;
    }

    /** Closes the connection: calls fail with {@link RedisFailure#CLOSED}. Idempotent. Returns before they have ended. */
    public void close() {
        onLoop(() -> end(RedisFailure.CLOSED, "the connection was closed"));
    }

    /**
     * Ends the connection because its server cannot be used any more: calls fail with {@link RedisFailure#DISCONNECTED}. Returns before that.
     *
     * @param cause why, for people
     */
    public void abandon(final String cause) {
        onLoop(() -> end(RedisFailure.DISCONNECTED, cause));
    }

    /**
     * Finds out how silent the server is. Returns before that.
     *
     * @param inspector is not called if the connection has ended
     */
    public void inspect(final Inspector inspector) {
        onLoop(() -> {
            if (!ended) {
                inspector.onInspected(receivedNs, !sent.isEmpty());
            }
        });
    }

    EventLoop eventLoop() {
        return channel.eventLoop();
    }

    /** Ends the connection; event loop only. */
    void end(final RedisFailure failure, final String detail) {
        if (ended) {
            return;
        }
        ended = true;
        incoming.end(waiting);
        final var unused = channel.close();
        sent.failAll(failure, detail);
        RedisCall unsent = waiting.pollFirst();
        while (unsent != null) {
            unsent.fail(failure, false, detail);
            unsent = waiting.pollFirst();
        }
        listener.ended(failure, detail);
    }

    private void onLoop(final Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (final RejectedExecutionException e) {
            // The threads have stopped, which has ended the connection.
        }
    }

    private void drain() {
        if (ended) {
            return;
        }
        // Usually an earlier sweep is planned.
        planSweep(incoming.moveTo(waiting));
        write();
    }

    private void write() {
        final long nowNs = clock.getAsLong();
        boolean written = false;
        while (!ended && !waiting.isEmpty() && channel.isWritable()) {
            if (sent.isEmpty()) {
                heardNs = nowNs;
                planSweep(nowNs + silenceNs());
            }
            final ByteBuf batch;
            try {
                batch = nextBatch(nowNs);
            } catch (final Throwable e) {
                endWithoutBatch(e);
                return;
            }
            final var unused = channel.write(batch, channel.voidPromise());
            written = true;
        }
        if (written) {
            channel.flush();
        }
    }

    private ByteBuf nextBatch(final long nowNs) {
        final ByteBuf batch = channel.alloc().directBuffer(FIRST_BATCH_BYTES);
        try {
            while (!waiting.isEmpty() && batch.readableBytes() < BATCH_BYTES) {
                final RedisCall call = waiting.getFirst();
                if (call.deadlineNs - nowNs <= 0) {
                    failLate(waiting.removeFirst());
                } else {
                    batched.add(call);
                    commands.add(waiting.removeFirst(), batch);
                }
            }
            commands.finish(batch);
        } catch (final Throwable e) {
            batch.release();
            throw e;
        }
        batched.clear();
        return batch;
    }

    /** A batch is lost, for want of memory for example. Some of its calls wait for replies, and would take those of later ones. */
    private void endWithoutBatch(final Throwable cause) {
        for (int i = batched.size() - 1; i >= 0; i--) {
            if (!batched.get(i).isSent) {
                waiting.addFirst(batched.get(i));
            }
        }
        batched.clear();
        end(RedisFailure.DISCONNECTED, "the commands cannot be written: " + cause);
    }

    private static void failLate(final RedisCall call) {
        call.fail(RedisFailure.DEADLINE, false, "not sent by the deadline");
    }

    private void planSweep(final long atNs) {
        if (atNs != Deadlines.NONE && (sweepNs == Deadlines.NONE || atNs - sweepNs < 0)) {
            sweepNs = atNs;
            scheduleSweep(atNs);
        }
    }

    private void scheduleSweep(final long atNs) {
        final long delayNs = Math.max(0, atNs - clock.getAsLong());
        final var unused = channel.eventLoop().schedule(() -> sweep(atNs), delayNs, TimeUnit.NANOSECONDS);
    }

    /** Ends overdue calls. One timer serves all: it looks at every call, so it needs to know only the earliest deadline. */
    private void sweep(final long atNs) {
        if (ended || sweepNs != atNs) {
            // An earlier sweep was planned after this one, and has planned the next.
            return;
        }
        final long nowNs = clock.getAsLong();
        if (atNs - nowNs > 0) {
            scheduleSweep(atNs);
            return;
        }
        sweepNs = Deadlines.NONE;
        if (!sent.isEmpty() && nowNs - heardNs >= silenceNs()) {
            end(
                    RedisFailure.DISCONNECTED,
                    "the server has sent nothing for " + TimeUnit.NANOSECONDS.toMillis(nowNs - heardNs) + " ms");
            return;
        }
        long firstNs = sent.expire(nowNs);
        for (int i = waiting.size(); i > 0; i--) {
            final RedisCall call = waiting.removeFirst();
            if (call.queueDeadlineNs - nowNs <= 0) {
                failLate(call);
            } else {
                waiting.addLast(call);
                firstNs = Deadlines.earlier(firstNs, call.queueDeadlineNs);
            }
        }
        if (sent.orphaned() > limits.maxOrphans()) {
            end(RedisFailure.DISCONNECTED, "the server owes " + sent.orphaned() + " replies whose deadline has passed");
            return;
        }
        planSweep(sent.isEmpty() ? firstNs : Deadlines.earlier(firstNs, heardNs + silenceNs()));
    }

    /** The first reply is part of the dial, which may take longer. */
    private long silenceNs() {
        return hasHeard ? limits.silenceNs() : Math.max(limits.silenceNs(), limits.dialNs());
    }

    private void read(final ByteBuf received) {
        heardNs = clock.getAsLong();
        receivedNs = heardNs;
        if (!hasHeard) {
            hasHeard = true;
            planSweep(heardNs + silenceNs());
        }
        reading = true;
        try {
            reader.append(received);
            while (!ended && router.routeNext()) {
                // Until more bytes are needed.
            }
        } catch (final RespException e) {
            end(RedisFailure.UNUSABLE, String.valueOf(e.getMessage()));
        }
    }

    /** Translates the events of the channel. */
    private final class Handler extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(final ChannelHandlerContext context, final Object message) {
            final ByteBuf received = (ByteBuf) message;
            try {
                read(received);
            } finally {
                received.release();
            }
        }

        @Override
        public void channelReadComplete(final ChannelHandlerContext context) {
            reading = false;
            drain();
        }

        @Override
        public void channelWritabilityChanged(final ChannelHandlerContext context) {
            write();
        }

        @Override
        public void channelInactive(final ChannelHandlerContext context) {
            end(RedisFailure.DISCONNECTED, "the server closed the connection");
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
            end(RedisFailure.DISCONNECTED, DialCauses.text(cause));
        }
    }
}
