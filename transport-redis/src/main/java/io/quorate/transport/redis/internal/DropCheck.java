package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisListener;
import io.quorate.transport.internal.SilenceWatch;
import java.util.function.Consumer;

/**
 * Runs a {@link SilenceWatch} for a session, until that ends. It listens to the connection that it dials for comparison.
 *
 * <p><b>Threads.</b> The event loop that both connections share.
 */
final class DropCheck implements RedisListener, RedisConnection.Inspector {
    private final RedisRuntime runtime;
    private final Session session;
    private final Consumer<RedisListener> dial;
    private final SilenceWatch silence;
    private boolean isDialling;

    DropCheck(final RedisRuntime runtime, final Session session, final Consumer<RedisListener> dial) {
        this.runtime = runtime;
        this.session = session;
        this.dial = dial;
        this.silence = new SilenceWatch(runtime.alarm());
    }

    /** On any thread. */
    void planLook() {
        runtime.threads().schedule(() -> session.connection().inspect(this), SilenceWatch.LOOK_NS);
    }

    @Override
    public void onInspected(final long receivedNs, final boolean isOwed) {
        planLook();
        final long nowNs = System.nanoTime();
        final SilenceWatch.Step step = silence.look(nowNs, receivedNs, isOwed);
        if (step == SilenceWatch.Step.GIVE_UP) {
            session.connection().abandon(SilenceWatch.DROPPED);
        } else if (step == SilenceWatch.Step.PING && !isOwed) {
            // Replies keep their order, so one that is owed serves as well.
            session.askTime(nowNs + runtime.dialTimeout().ns());
        } else if (silence.isComparing() && !isDialling) {
            isDialling = true;
            try {
                dial.accept(this);
            } catch (final IllegalArgumentException e) {
                onClosed(RedisFailure.DISCONNECTED, String.valueOf(e.getMessage()));
            }
        }
    }

    /** Only a script counts as an answer: a server whose writes are paused still answers the dial. */
    @Override
    public void onConnected(final RedisConnection other, final RedisInfo info) {
        SideCall.send(other, MarkerCommands.read(), runtime.dialTimeout().ns(), Marker::decode, marker -> {
            silence.onCompared(marker != null);
            other.close();
        });
    }

    @Override
    public void onClosed(final RedisFailure failure, final String detail) {
        isDialling = false;
        silence.onCompared(false);
    }
}
