package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisLimits;
import io.quorate.redis.internal.RedisListener;
import io.quorate.redis.internal.RedisQuestions;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one connection to a server, and makes another when it has ended. Commands never wait for that.
 *
 * <p><b>Threads.</b> Thread-safe; only {@link #awaitFirst} blocks.
 */
final class RedisLink implements RedisListener {
    private static final long REDIAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SLACK_NS = TimeUnit.SECONDS.toNanos(5);

    /** A load needs no answer but those to its operations. The first connection tries these in turn, for proxies that hang up on a question. */
    private static final List<RedisQuestions> QUESTIONS =
            List.of(RedisQuestions.ALL_AND_PING, RedisQuestions.INFO_AND_PING, RedisQuestions.NONE);

    /** What the server is to the target. */
    enum Role {
        PRIMARY,
        REPLICA,
        /** One of several servers, which may change between primary and replica. It may be down at first. */
        MEMBER,
        /** A member of a Redis Cluster that serves gets even while it is a replica. */
        READABLE_MEMBER;

        boolean isMember() {
            return this == MEMBER || this == READABLE_MEMBER;
        }
    }

    private final RedisThreads threads;
    private final RedisServer server;
    private final Role role;
    private final RedisLimits limits;
    private final TargetEvents events;
    private final CompletableFuture<RedisInfo> first = new CompletableFuture<>();
    private volatile @Nullable RedisConnection connection;
    private volatile String cause = "it has not answered the handshake";
    private volatile boolean closed;
    private volatile boolean tellsItsState;
    private final long firstDeadlineNs;

    /** Whether the server has said why it cannot be used. A retry with a shorter handshake would only hide that reason. */
    private volatile boolean isUnfit;

    /** Index in {@link #QUESTIONS}. Dials follow each other. */
    private volatile int asked;

    /** The server's process, by which a restart is seen. Event loops only; dials follow each other. */
    private volatile @Nullable String process;

    RedisLink(
            final RedisThreads threads,
            final RedisServer server,
            final Role role,
            final RedisLimits limits,
            final TargetEvents events) {
        this.threads = threads;
        this.server = server;
        this.role = role;
        this.limits = limits;
        this.events = events;
        this.firstDeadlineNs = System.nanoTime() + limits.dialNs();
    }

    RedisLink open() {
        threads.dial(server, limits, this);
        return this;
    }

    /** Waits for the first connection; returns what the server said about itself. */
    RedisInfo awaitFirst() throws TargetException, InterruptedException {
        try {
            return first.get(limits.dialNs() + SLACK_NS, TimeUnit.NANOSECONDS);
        } catch (final ExecutionException | TimeoutException e) {
            final String fix = cause.replace(
                            "password: give one", "password: name it in the URL, or by password-file or password-env")
                    .replace("set cluster-enabled no", "use redis-cluster://, or set cluster-enabled no")
                    .replace(
                            "give the address of the primary",
                            "use redis-sentinel://, or give the address of the primary");
            throw new TargetException("cannot use the Redis server " + server.address() + ": " + fix, e);
        }
    }

    /** A proxy may hang up on a question that it does not know. */
    boolean tellsItsState() {
        return tellsItsState;
    }

    boolean isDiallingFirst() {
        return !first.isDone();
    }

    /** Runs a task when the first dial has ended, or at the deadline. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task learns the result when it sends
    void afterFirstDial(final long deadlineNs, final Runnable task) {
        first.copy()
                .orTimeout(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)
                .whenComplete((info, thrown) -> task.run());
    }

    /** Sends commands; false if there is no connection. */
    boolean send(final RedisCall call, final int replies, final long deadlineNs) {
        final RedisConnection current = connection;
        return current != null && current.send(call, replies, deadlineNs);
    }

    String notConnected() {
        return "not connected to " + server.address() + ": " + cause;
    }

    @Override
    public RedisQuestions questions() {
        return QUESTIONS.get(asked);
    }

    @Override
    public void onConnected(final RedisConnection made, final RedisInfo info) {
        final String problem = role == Role.PRIMARY || (role == Role.REPLICA && info.is("cluster_enabled", "1"))
                ? info.problem()
                : null;
        if (problem != null || closed) {
            isUnfit = problem != null;
            made.abandon(problem == null ? "the target was closed" : problem);
            return;
        }
        final String before = process;
        process = info.field("run_id");
        tellsItsState = info.maxBytes() > 0 || info.field("evicted_keys") != null;
        if (role == Role.READABLE_MEMBER) {
            made.send(new Preamble(Preamble.READONLY), 1, System.nanoTime() + limits.dialNs());
        }
        // A send can fail before onClosed tells why.
        cause = "the connection was lost";
        connection = made;
        final boolean restarted = before != null && !before.equals(process);
        events.event("connected", server.address(), restarted ? "the server was restarted" : null);
        first.complete(info);
    }

    @Override
    public void onClosed(final RedisFailure failure, final String detail) {
        final boolean wasConnected = connection != null;
        connection = null;
        cause = detail;
        if (closed
                || dialWithFewerQuestions(failure)
                || (first.completeExceptionally(new IllegalStateException(cause)) && !role.isMember())) {
            return;
        }
        if (wasConnected) {
            events.event("disconnected", server.address(), cause);
        }
        threads.schedule(this::open, REDIAL_NS);
    }

    /** Returns false if the first dial is over: it has succeeded, was refused for a reason, or has used up its time or its questions. */
    private boolean dialWithFewerQuestions(final RedisFailure failure) {
        final long leftNs = firstDeadlineNs - System.nanoTime();
        final int next = asked + 1;
        if (first.isDone()
                || isUnfit
                || failure != RedisFailure.DISCONNECTED
                || leftNs <= 0
                || next == QUESTIONS.size()) {
            return false;
        }
        asked = next;
        threads.dial(
                server, new RedisLimits(leftNs, limits.silenceNs(), limits.maxOrphans(), limits.maxReplyBytes()), this);
        return true;
    }

    void close() {
        closed = true;
        first.completeExceptionally(new IllegalStateException("the target was closed"));
        final RedisConnection current = connection;
        if (current != null) {
            current.close();
        }
    }
}
