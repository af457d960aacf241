package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisListener;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The second connection to a server. It carries large values, which would hold up everything that is sent after them. It is made when the first one
 * comes; until then, and when it is broken, the first connection carries them.
 *
 * <p><b>Threads.</b> {@link #connection} on any, the rest on the event loop that both connections share.
 */
final class LargeConnection implements RedisListener {
    private final Consumer<RedisListener> dial;
    private final long process;
    private final String clientName;
    private final AtomicBoolean wanted = new AtomicBoolean();
    private volatile @Nullable RedisConnection connection;
    private @Nullable Runnable afterwards;
    private boolean over;

    /**
     * Creates it without a socket.
     *
     * @param dial connects, and tells the listener
     */
    LargeConnection(final Consumer<RedisListener> dial, final long process, final String clientName) {
        this.dial = dial;
        this.process = process;
        this.clientName = clientName;
    }

    /** The connection for a large command; null while there is none. */
    @Nullable
    RedisConnection connection() {
        final RedisConnection current = connection;
        if (current == null && wanted.compareAndSet(false, true)) {
            dial.accept(this);
        }
        return current;
    }

    /** Ends it for good. Its commands end before the task runs. */
    void end(final RedisFailure failure, final String cause, final Runnable then) {
        final RedisConnection current = connection;
        over = true;
        if (current == null) {
            then.run();
            return;
        }
        afterwards = then;
        if (failure == RedisFailure.CLOSED) {
            current.close();
        } else {
            current.abandon(cause);
        }
    }

    @Override
    public String clientName() {
        return clientName;
    }

    @Override
    public void onConnected(final RedisConnection made, final RedisInfo info) {
        // A load balancer may lead to another server.
        if (over || ServerChecks.process(info) != process) {
            made.close();
        } else {
            connection = made;
        }
    }

    @Override
    public void onClosed(final RedisFailure failure, final String detail) {
        connection = null;
        wanted.set(false);
        final Runnable then = afterwards;
        afterwards = null;
        if (then != null) {
            then.run();
        }
    }
}
