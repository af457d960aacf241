package io.quorate.etcd.internal;

import io.quorate.etcd.internal.rpc.AuthGrpc;
import io.quorate.etcd.internal.rpc.AuthenticateRequest;
import io.quorate.internal.files.Secrets;
import io.quorate.internal.libraries.Thrown;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a token that etcd takes. Thread-safe; logs in on a thread of its own, since senders must not wait for the password file.
 *
 * <p>etcd does not refuse a simple token that an earlier etcd at its address has issued. The token holds an index of the log, and etcd waits until
 * its own log is that long. So a lost connection and a timeout put the token in doubt too.
 */
final class Login {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * A timeout causes no new login while the token is younger than this. Most timeouts come from overload, to which
     * logins would add.
     */
    private static final long TRUSTED_NS = TimeUnit.SECONDS.toNanos(5);

    private final EtcdOptions options;
    private final Members members;
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(1, task -> {
        final Thread created = new Thread(task, "quorate-etcd-login");
        created.setDaemon(true);
        return created;
    });
    private volatile Token token = new Token(null, -1);
    private volatile long nextTryNs = System.nanoTime();
    private @Nullable Future<Token> running;

    /** What one login has brought. */
    static final class Token {
        private final @Nullable String text;
        private final int lossesBefore;
        private final long bornNs = System.nanoTime();
        private volatile boolean mayBeInvalid;

        private Token(final @Nullable String text, final int lossesBefore) {
            this.text = text;
            this.lossesBefore = lossesBefore;
        }

        /** Null without a user, and while etcd's authentication is off. */
        @Nullable
        String text() {
            return text;
        }
    }

    Login(final EtcdOptions options, final Members members) {
        this.options = options;
        this.members = members;
    }

    /** Throws an {@link IllegalArgumentException} if the password file cannot be read. */
    static void check(final EtcdOptions options) {
        try {
            password(options);
        } catch (final IOException e) {
            throw new IllegalArgumentException("the password for etcd cannot be read: " + e.getMessage(), e);
        }
    }

    /** The latest token, without waiting. Sees to a new one if it is in doubt. */
    Token token() {
        final Token latest = token;
        if (isInDoubt(latest) && System.nanoTime() - nextTryNs >= 0) {
            nextTryNs = System.nanoTime() + PAUSE_NS;
            final var unused = begin(System.nanoTime() + LIMIT_NS);
        }
        return latest;
    }

    /** A token that is not known to be bad. */
    Token awaitToken(final long deadlineNs) throws EtcdException, InterruptedException {
        final Token latest = token;
        if (!isInDoubt(latest)) {
            return latest;
        }
        final Future<Token> login = begin(deadlineNs);
        if (login == null) {
            throw new EtcdException(members.noneConnected());
        }
        try {
            return login.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (final TimeoutException e) {
            throw failure(EtcdFailure.NOT_SENT, Failed.SILENCE.message(), e);
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof final EtcdException cause) {
                final boolean isKnown = cause.failure() == EtcdFailure.CLOSED
                        || (cause.failure() == EtcdFailure.REFUSED
                                && cause.failed().refusal() != Refusal.NO_LEADER);
                throw failure(isKnown ? cause.failure() : EtcdFailure.NOT_SENT, String.valueOf(cause.getMessage()), e);
            }
            throw failure(EtcdFailure.NOT_SENT, Thrown.text(e.getCause() == null ? e : e.getCause()), e);
        }
    }

    boolean isInDoubt(final Token one) {
        return options.user() != null && (one.mayBeInvalid || one.lossesBefore != members.losses());
    }

    /** Learns from a request of a load. */
    void onFailure(final Token used, final Failed failed) {
        if (failed.failure() != EtcdFailure.TIMEOUT || System.nanoTime() - used.bornNs >= TRUSTED_NS) {
            noteFailure(used, failed);
            token();
        }
    }

    /** Learns from a request; returns whether it was refused for its token. */
    boolean noteFailure(final Token used, final Failed failed) {
        // Without a token, etcd takes the name in the client's certificate for the user.
        final boolean isRefused =
                failed.refusal() == Refusal.BAD_TOKEN || (failed.refusal() == Refusal.NO_RIGHT && used.text == null);
        if (isRefused || (failed.failure() == EtcdFailure.TIMEOUT && used.text != null)) {
            used.mayBeInvalid = true;
        }
        return isRefused && options.user() != null;
    }

    void close() {
        thread.shutdownNow();
    }

    /** The login that is under way, or a new one; null if the client is closed. */
    private synchronized @Nullable Future<Token> begin(final long deadlineNs) {
        try {
            if (running == null || running.isDone()) {
                running = thread.submit(() -> logIn(deadlineNs));
            }
            return running;
        } catch (final RejectedExecutionException e) {
            return null;
        }
    }

    private Token logIn(final long deadlineNs) throws IOException, EtcdException, InterruptedException {
        final int losses = members.losses();
        final AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(String.valueOf(options.user()))
                .setPassword(password(options))
                .build();
        String text = null;
        try {
            // Without the old token: etcd would refuse the request for that.
            text = new Question<>(members, AuthGrpc.getAuthenticateMethod(), request, null, true)
                    .ask(deadlineNs)
                    .getToken();
        } catch (final EtcdException e) {
            if (e.failed().refusal() != Refusal.NEEDS_NO_LOGIN) {
                throw e;
            }
        }
        final Token fresh = new Token(text, losses);
        token = fresh;
        final long lifeMs = text == null ? 0 : Jwt.lifeMs(text, System.currentTimeMillis());
        if (lifeMs > 0) {
            final var unused = thread.schedule(() -> renew(fresh), lifeMs / 2, TimeUnit.MILLISECONDS);
        }
        return fresh;
    }

    private void renew(final Token aging) {
        aging.mayBeInvalid = true;
        token();
    }

    private static String password(final EtcdOptions options) throws IOException {
        final Path file = options.passwordFile();
        final String password = file == null ? options.password() : Secrets.read(file);
        return password == null ? "" : password;
    }

    private EtcdException failure(final EtcdFailure failure, final String problem, final Exception cause) {
        final String what = failure == EtcdFailure.REFUSED ? "etcd refused user " : "cannot log in to etcd as user ";
        final EtcdException exception = new EtcdException(failure, what + options.user() + ": " + problem);
        exception.initCause(cause);
        return exception;
    }
}
