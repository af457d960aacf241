package io.quorate.call.internal;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.QuorumEngine;
import io.quorate.engine.internal.StartHandler;
import io.quorate.error.ConnectionFailedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.QuorateException;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.TransportTime;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts a client from a checked configuration, and cleans up if the start fails.
 *
 * <p><b>Threads.</b> {@link #connect} blocks for a limited time; {@link #connectAsync} does not block.
 *
 * @param <C> the client
 */
public final class Startup<C> {

    private final ClientConfig config;
    private final QuorumEngine engine;
    private final Env env;
    private final Function<Calls, C> newClient;

    /**
     * Creates the engine without starting it.
     *
     * @param config checked configuration
     * @param newClient creates the client
     */
    public Startup(final ClientConfig config, final Function<Calls, C> newClient) {
        final Env given = config.env();
        this.config = config;
        this.env = given == null ? defaultEnv(config.transport()) : given;
        final Transport transport =
                config.closeTransport() ? config.transport() : new KeptTransport(config.transport());
        this.engine = new QuorumEngine(config.engine(), env, transport, config.listener());
        this.newClient = newClient;
    }

    private static Env defaultEnv(final Transport transport) {
        final TransportTime time = Objects.requireNonNullElse(transport.unwrap(TransportTime.class), SystemEnv::new);
        return time.newEnv("quorate-timer");
    }

    /**
     * Connects and waits for the result.
     *
     * @return the client
     * @throws QuorateException if no ring was found in time
     */
    public C connect() {
        if (config.engine().start().inBackground()) {
            return connectInBackground();
        }
        if (config.transport().onTransportThread()) {
            throw new IllegalStateException("connect would block "
                    + Thread.currentThread().getName()
                    + ", a transport thread that connect itself needs: use connectAsync");
        }
        final C client = client();
        final Started started = new Started();
        boolean ok = false;
        try {
            start(started::set);
            final QuorateException error =
                    started.await(config.engine().timing().dialTimeoutNs());
            if (error != null) {
                error.setStackTrace(new Throwable().getStackTrace());
                throw error;
            }
            ok = true;
            return client;
        } finally {
            if (!ok) {
                engine.close(0);
            }
        }
    }

    /** {@return a future of the connected client; cancelling it closes everything that was opened} */
    public CompletableFuture<C> connectAsync() {
        if (config.engine().start().inBackground()) {
            return CompletableFuture.completedFuture(connectInBackground());
        }
        final StartFuture future = new StartFuture();
        final C client = client();
        boolean ok = false;
        try {
            start(error -> {
                if (error != null) {
                    closeAside(() -> future.completeExceptionally(error));
                } else if (!future.complete(client)) {
                    closeAside(() -> {});
                }
            });
            ok = true;
        } finally {
            if (!ok) {
                closeAside(() -> {});
            }
        }
        return future;
    }

    private C connectInBackground() {
        final C client = client();
        try {
            start(ended -> {});
        } catch (final RuntimeException | Error e) {
            closeAside(() -> {});
            throw e;
        }
        return client;
    }

    private void start(final StartHandler handler) {
        engine.watchdog().start();
        engine.start(handler);
    }

    private C client() {
        final EngineConfig numbers = config.engine();
        final Faults faults = new Faults(engine.metrics(), config.listener());
        return newClient.apply(new Calls(
                engine,
                env,
                faults,
                numbers.timing().requestTimeoutNs(),
                config.batchConcurrency(),
                new Pacing(numbers.limits().maxInFlight())));
    }

    /** Closes on another thread, because closing waits for the client's threads, and the caller may be one of them. */
    private void closeAside(final Runnable then) {
        final Thread closer = new Thread(
                () -> {
                    try {
                        engine.close(0);
                    } finally {
                        then.run();
                    }
                },
                "quorate-close");
        closer.setDaemon(true);
        closer.start();
    }

    /** A future whose cancellation closes everything that the start has opened. */
    private final class StartFuture extends CompletableFuture<C> {

        @Override
        public boolean cancel(final boolean mayInterruptIfRunning) {
            final boolean wasDone = isDone();
            final boolean cancelled = super.cancel(mayInterruptIfRunning);
            if (cancelled && !wasDone) {
                closeAside(() -> {});
            }
            return cancelled;
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new CompletableFuture<>();
        }
    }

    /** The outcome of the start, for the thread that waits for it. */
    private static final class Started {

        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile @Nullable QuorateException error;

        void set(final @Nullable QuorateException newError) {
            error = newError;
            ended.countDown();
        }

        @Nullable
        QuorateException await(final long dialTimeoutNs) {
            try {
                if (ended.await(dialTimeoutNs, TimeUnit.NANOSECONDS)
                        || Margin.await(BlockingCalls.MARGIN_NS, ns -> ended.await(ns, TimeUnit.NANOSECONDS))) {
                    return error;
                }
                return new ConnectionFailedException(
                        "connect had not ended " + TimeUnit.NANOSECONDS.toMillis(BlockingCalls.MARGIN_NS)
                                + " ms after the dialTimeout of " + TimeUnit.NANOSECONDS.toMillis(dialTimeoutNs)
                                + " ms: the usual cause is a transport or listener that blocks a thread of the client",
                        ErrorDetails.TRANSIENT);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return new OperationCancelledException(
                        "connect was aborted: thread " + Thread.currentThread().getName() + " was interrupted",
                        ErrorDetails.TRANSIENT);
            }
        }
    }
}
