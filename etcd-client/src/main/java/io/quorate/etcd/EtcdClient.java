package io.quorate.etcd;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.quorate.etcd.rpc.AuthGrpc;
import io.quorate.etcd.rpc.AuthenticateRequest;
import io.quorate.etcd.rpc.AuthenticateResponse;
import io.quorate.etcd.rpc.MaintenanceGrpc;
import io.quorate.etcd.rpc.StatusRequest;
import io.quorate.etcd.rpc.StatusResponse;
import io.quorate.etcd.rpc.WatchCreateRequest;
import io.quorate.etcd.rpc.WatchGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A client for an etcd cluster, version 3.4 or newer. Sends requests to all connected members in turn.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #connect}, {@link #ask} and {@link #close} wait for a limited time; the others never do.
 * <b>Errors.</b> Each failure says whether a write may have been applied. No text has a secret.
 *
 * <p><b>Guarantee.</b> Sends each request at once and at most once. A request fails if no member is connected. Lost connections are made anew,
 * and make it read its TLS files again.
 */
public final class EtcdClient implements AutoCloseable {

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final long CLOSE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long RENEWAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final EtcdOptions options;
    private final List<EtcdMember> members;
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicBoolean renewing = new AtomicBoolean();
    private volatile @Nullable String token;
    private volatile boolean closed;

    /**
     * Creates a client without connecting it.
     *
     * @param options where the cluster is
     * @param listener hears of connections
     * @throws IllegalArgumentException if a file for TLS cannot be read
     */
    public EtcdClient(final EtcdOptions options, final EtcdListener listener) {
        this.options = options;
        final EtcdCredentials credentials = new EtcdCredentials(options.tls());
        this.members = options.servers().stream()
                .map(server -> new EtcdMember(server, credentials, listener))
                .toList();
    }

    /**
     * Connects to all members and logs in. Does not wait longer than half of the time for all if there is one; the others are tried again later.
     *
     * @param limit the longest wait
     * @throws EtcdException if no member can be reached, or the user is refused
     * @throws InterruptedException if the thread is interrupted
     */
    public void connect(final Duration limit) throws EtcdException, InterruptedException {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        final Map<EtcdMember, Answer<StatusResponse>> dials = new LinkedHashMap<>();
        for (final EtcdMember member : members) {
            final Answer<StatusResponse> dial = new Answer<>();
            dials.put(member, dial);
            new UnaryCall<>(this, dial)
                    .start(
                            member.channel(),
                            MaintenanceGrpc.getStatusMethod(),
                            StatusRequest.getDefaultInstance(),
                            new Metadata(),
                            limit.toNanos(),
                            true);
        }
        awaitMembers(dials.values(), deadlineNs, deadlineNs - limit.toNanos() / 2);
        final List<String> causes = new ArrayList<>();
        for (final Map.Entry<EtcdMember, Answer<StatusResponse>> dial : dials.entrySet()) {
            try {
                dial.getValue().await(0);
            } catch (final EtcdException e) {
                if (!dial.getKey().isReady()) {
                    causes.add(dial.getKey().address() + ": " + e.getMessage());
                }
            }
        }
        if (causes.size() == members.size()) {
            throw new EtcdException(
                    EtcdFailure.NOT_SENT, "no etcd member can be reached: " + String.join("; ", causes));
        }
        if (options.user() != null) {
            final Answer<AuthenticateResponse> login = new Answer<>();
            login(login, deadlineNs - System.nanoTime());
            try {
                token = login.await(deadlineNs - System.nanoTime()).getToken();
            } catch (final EtcdException e) {
                throw new EtcdException(e.failure(), "etcd refused user " + options.user() + ": " + e.getMessage());
            }
        }
    }

    private void awaitMembers(
            final Collection<Answer<StatusResponse>> dials, final long deadlineNs, final long enoughNs)
            throws InterruptedException {
        while (!dials.stream().allMatch(Answer::hasEnded)) {
            final long now = System.nanoTime();
            if (now - deadlineNs >= 0
                    || (now - enoughNs >= 0 && members.stream().anyMatch(EtcdMember::isReady))) {
                return;
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /**
     * Sends a request.
     *
     * @param method the method, for example {@code KVGrpc.getRangeMethod()}
     * @param request the request; byte arrays that it wraps may be reused once this returns
     * @param timeoutNs the longest wait for the response
     * @param reply receives the end
     * @param <Q> the request
     * @param <R> the response
     */
    public <Q, R> void send(
            final MethodDescriptor<Q, R> method, final Q request, final long timeoutNs, final EtcdReply<R> reply) {
        send(method, request, headers(), timeoutNs, reply);
    }

    private <Q, R> void send(
            final MethodDescriptor<Q, R> method,
            final Q request,
            final Metadata headers,
            final long timeoutNs,
            final EtcdReply<R> reply) {
        final EtcdMember member = pick();
        if (member == null) {
            reply.onFailure(closed ? EtcdFailure.CLOSED : EtcdFailure.NOT_SENT, "no etcd member is connected");
            return;
        }
        new UnaryCall<>(this, reply).start(member.channel(), method, request, headers, timeoutNs, false);
    }

    /**
     * Sends a request and waits for the response.
     *
     * @param method the method
     * @param request the request
     * @param limit the longest wait
     * @param <Q> the request
     * @param <R> the response
     * @return the response
     * @throws EtcdException if it fails
     * @throws InterruptedException if the thread is interrupted
     */
    public <Q, R> R ask(final MethodDescriptor<Q, R> method, final Q request, final Duration limit)
            throws EtcdException, InterruptedException {
        final Answer<R> answer = new Answer<>();
        send(method, request, limit.toNanos(), answer);
        return answer.await(limit.toNanos());
    }

    /**
     * Watches keys.
     *
     * @param request which keys, and from which revision on
     * @param listener hears of changes
     * @return the watch, to be closed by the caller
     */
    public EtcdWatch watch(final WatchCreateRequest request, final EtcdWatchListener listener) {
        final EtcdWatch watch = new EtcdWatch(listener);
        final EtcdMember member = pick();
        if (member == null) {
            listener.onEnd("no etcd member is connected");
            return watch;
        }
        final EtcdWatch.Responses responses = watch.new Responses();
        WatchGrpc.newStub(member.channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers()))
                .watch(responses);
        responses.create(request);
        return watch;
    }

    /** Ends all requests and watches, and closes the connections. Waits up to 2 s for that. Idempotent. */
    @Override
    public void close() {
        closed = true;
        members.forEach(member -> member.channel().shutdownNow());
        final long deadlineNs = System.nanoTime() + CLOSE_NS;
        try {
            for (final EtcdMember member : members) {
                member.channel().awaitTermination(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Logs in again if a member does not know the token any more: tokens expire, and a change of rights ends them. */
    void onRefusal(final Status status) {
        final boolean stale = status.getCode() == Status.Code.UNAUTHENTICATED
                || String.valueOf(status.getDescription()).contains("revision of auth store is old");
        if (stale && token != null && renewing.compareAndSet(false, true)) {
            login(
                    new EtcdReply<>() {
                        @Override
                        public void onReply(final AuthenticateResponse response) {
                            token = response.getToken();
                            renewing.set(false);
                        }

                        @Override
                        public void onFailure(final EtcdFailure failure, final String message) {
                            renewing.set(false);
                        }
                    },
                    RENEWAL_NS);
        }
    }

    private void login(final EtcdReply<AuthenticateResponse> reply, final long timeoutNs) {
        final String password = options.password();
        final AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(String.valueOf(options.user()))
                .setPassword(password == null ? "" : password)
                .build();
        // Without the old token: etcd would refuse the request for that.
        send(AuthGrpc.getAuthenticateMethod(), request, new Metadata(), timeoutNs, reply);
    }

    private Metadata headers() {
        final Metadata headers = new Metadata();
        final String current = token;
        if (current != null) {
            headers.put(TOKEN, current);
        }
        return headers;
    }

    private @Nullable EtcdMember pick() {
        final int first = turn.getAndIncrement();
        for (int i = 0; i < members.size(); i++) {
            final EtcdMember member = members.get(Math.floorMod(first + i, members.size()));
            if (member.isReady()) {
                return member;
            }
            member.redial();
        }
        return null;
    }
}
