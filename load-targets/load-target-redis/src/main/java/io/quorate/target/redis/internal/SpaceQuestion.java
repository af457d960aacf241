package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisPressure;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;
import io.quorate.target.ServerSignal;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks a server how full it is now. */
final class SpaceQuestion extends RedisCall {
    private static final byte[] INFO = RespWriter.encode(1, "INFO");
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int FEW_CONNECTIONS = 64;
    private static final int BYTES_PER_CONNECTION = 64 << 10;

    private final CompletableFuture<String> answer = new CompletableFuture<>();

    private SpaceQuestion() {
        newCommand().encoded(INFO);
    }

    /** Connections count against {@code maxmemory} too, before any load could be stopped. */
    static void requireRoomFor(final int connections, final RedisServer server, final TargetConfig config)
            throws TargetException, InterruptedException {
        if (connections <= FEW_CONNECTIONS) {
            return;
        }
        try (RedisThreads threads = new RedisThreads("redis-space", 1)) {
            final RedisLink link = new RedisLink(
                            threads, server, RedisLink.Role.MEMBER, RedisTarget.limits(config), TargetEvents.NONE)
                    .open();
            try {
                final RedisInfo told = link.awaitFirst();
                final long most = told.freeBytes().orElse(Long.MAX_VALUE) / BYTES_PER_CONNECTION;
                if (told.keyCount() > 0 && connections > most) {
                    throw new TargetException(
                            "connections=" + connections + " could fill " + server.address()
                                    + ", which holds keys: use at most " + Math.max(FEW_CONNECTIONS, most)
                                    + ", or raise its maxmemory",
                            null);
                }
            } finally {
                link.close();
            }
        }
    }

    /** Blocks. Returns nothing if the server does not answer. A server at its {@code maxclients} can only be asked by the link of the load. */
    static List<ServerState> ask(
            final RedisLink link, final RedisLink ofLoad, final String address, final double share) {
        final CompletableFuture<Boolean> dialled = new CompletableFuture<>();
        link.afterFirstDial(System.nanoTime() + TIMEOUT_NS, () -> dialled.complete(true));
        dialled.join();
        final SpaceQuestion question = new SpaceQuestion();
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        if (!link.send(question, 1, deadlineNs) && !ofLoad.send(question, 1, deadlineNs)) {
            return List.of();
        }
        final RedisInfo told = RedisInfo.parse(question.answer
                .completeOnTimeout("", TIMEOUT_NS, TimeUnit.NANOSECONDS)
                .join());
        if (!told.isKnown()) {
            return List.of();
        }
        final RedisPressure pressure = RedisPressure.of(told);
        return List.of(new ServerState(
                address,
                told.freeBytes().isEmpty()
                        ? null
                        : new ServerSpace(address, told.freeBytes().getAsLong(), told.keyCount(), share),
                ServerState.Accounting.DATA_AND_BUFFERS,
                0,
                ServerSignal.listOf(pressure.losses(), pressure.troubles(), pressure.alarms(), pressure.warnings())));
    }

    @Override
    protected void onReply(final RespReply reply) {
        answer.complete(reply.isError() ? "" : reply.text(0));
    }

    @Override
    protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
        answer.complete("");
    }
}
