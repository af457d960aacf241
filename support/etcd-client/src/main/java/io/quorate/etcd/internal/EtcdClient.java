package io.quorate.etcd.internal;

import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.etcd.internal.rpc.WatchCreateRequest;
import io.quorate.etcd.internal.rpc.WatchGrpc;
import io.quorate.internal.net.Hosts;
import java.time.Duration;

/**
 * A client for an etcd cluster, version 3.4 or newer.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #connect}, {@link #ask} and {@link #close} wait for a limited time; the others never do.
 * <b>Errors.</b> Each failure says whether a write may have been applied. No text has a secret.
 *
 * <p><b>Guarantee.</b> Never repeats a write that may have been applied. A request fails if no member is connected.
 * Learners and members without a leader are avoided. Lost connections are reopened, and make it read its TLS files again. Each login
 * reads the password file again.
 */
public final class EtcdClient implements AutoCloseable {

    private final Members members;
    private final Login login;

    /**
     * Creates a client without connecting it.
     *
     * @param options where the cluster is
     * @throws IllegalArgumentException if an address is malformed, or the password file or a file for TLS cannot be used
     */
    public EtcdClient(final EtcdOptions options, final EtcdListener listener) {
        this(options, listener, Hosts.SYSTEM);
    }

    EtcdClient(final EtcdOptions options, final EtcdListener listener, final Hosts hosts) {
        Login.check(options);
        this.members = new Members(options, hosts, listener);
        this.login = new Login(options, members);
    }

    /**
     * Connects to all members and logs in. Does not wait longer than half of the time for all if there is one; the others are tried again later.
     * A user is no mistake while etcd's authentication is off: the client logs in once that is turned on.
     *
     * @param limit the longest wait
     * @throws EtcdException if no member can be reached, or the user is refused
     * @throws InterruptedException if the thread is interrupted
     */
    public void connect(final Duration limit) throws EtcdException, InterruptedException {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        members.connect(limit.toNanos());
        login.awaitToken(deadlineNs);
    }

    /**
     * Sends a request at once and only once, to each connected member in turn.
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
        final boolean needsLeader = !isLocal(request);
        final EtcdMember member = members.roundRobin(needsLeader);
        if (member == null) {
            final Failed failed = members.noneConnected();
            reply.onFailure(failed.failure(), failed.message());
            return;
        }
        final Login.Token token = login.token();
        // During an election all members are avoided. Then the request waits in one of them for the new leader.
        final boolean insists = needsLeader && !member.isAvoided();
        member.call(method, request, EtcdMember.headers(token.text(), insists), timeoutNs, new UnaryCall.End<>() {
            @Override
            public void onReply(final R response) {
                reply.onReply(response);
            }

            @Override
            public void onFailure(final Failed failed) {
                login.onFailure(token, failed);
                reply.onFailure(failed.failure(), failed.message());
            }
        });
    }

    /**
     * Sends a request and waits for the response. Continues to the next member if one has no leader, or is slow to
     * answer a read. Logs in again if etcd does not take the token.
     *
     * @param limit the longest wait
     * @param <Q> the request
     * @param <R> the response
     * @throws EtcdException if it fails
     * @throws InterruptedException if the thread is interrupted
     */
    public <Q, R> R ask(final MethodDescriptor<Q, R> method, final Q request, final Duration limit)
            throws EtcdException, InterruptedException {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        for (boolean isFirst = true; ; isFirst = false) {
            final Login.Token token = login.awaitToken(deadlineNs);
            try {
                return new Question<>(members, method, request, token.text(), !isLocal(request)).ask(deadlineNs);
            } catch (final EtcdException e) {
                final boolean isRefused = login.noteFailure(token, e.failed());
                if (!isRefused || !isFirst) {
                    throw e;
                }
            }
        }
    }

    /**
     * Watches keys, at the member that answered last.
     *
     * @param request which keys, and from which revision on
     * @return the watch, to be closed by the caller
     */
    public EtcdWatch watch(final WatchCreateRequest request, final EtcdWatchListener listener) {
        final EtcdWatch watch = new EtcdWatch(listener);
        final EtcdMember member = members.best();
        if (member == null) {
            listener.onEnd(members.noneConnected().message());
            return watch;
        }
        final Login.Token token = login.token();
        if (login.isInDoubt(token)) {
            // With the token of another etcd, the watch would stay silent.
            listener.onEnd("not logged in yet");
            return watch;
        }
        final EtcdWatch.Responses responses = watch.new Responses();
        WatchGrpc.newStub(member.channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(EtcdMember.headers(token.text(), true)))
                .watch(responses);
        responses.create(request);
        return watch;
    }

    /** Ends all requests and watches, and closes the connections. Waits up to 2 s for that. Idempotent. */
    @Override
    public void close() {
        members.close();
        login.close();
    }

    /** Whether a member answers it from its own data, which it can without a leader. */
    private static boolean isLocal(final Object request) {
        return request instanceof final RangeRequest range && range.getSerializable();
    }
}
