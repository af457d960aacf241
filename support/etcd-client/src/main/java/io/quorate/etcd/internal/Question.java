package io.quorate.etcd.internal;

import io.grpc.MethodDescriptor;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A request that a thread waits for, put to one member after another.
 *
 * <p>A write moves to the next member only if it is certain that nothing was applied. A read also does while a member
 * is silent: a frozen member says nothing, and neither does one that is cut off and has not noticed yet. The first
 * answer counts.
 */
final class Question<Q, R> {
    private static final long HEDGE_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ELECTION_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final Set<String> REPEATABLE = Set.of("Range", "Status", "MemberList", "Authenticate");

    private final Members members;
    private final MethodDescriptor<Q, R> method;
    private final Q request;
    private final @Nullable String token;
    private final boolean needsLeader;
    private final boolean isRepeatable;
    private final Set<EtcdMember> tried = new HashSet<>();
    private final Set<EtcdMember> silent = new HashSet<>();
    private final BlockingQueue<Attempt> ended = new LinkedBlockingQueue<>();

    Question(
            final Members members,
            final MethodDescriptor<Q, R> method,
            final Q request,
            final @Nullable String token,
            final boolean needsLeader) {
        this.members = members;
        this.method = method;
        this.request = request;
        this.token = token;
        this.needsLeader = needsLeader;
        this.isRepeatable = REPEATABLE.contains(String.valueOf(method.getBareMethodName()));
    }

    R ask(final long deadlineNs) throws EtcdException, InterruptedException {
        final long hedgeDelayNs = Math.min(HEDGE_DELAY_NS, (deadlineNs - System.nanoTime()) / 4);
        Failed last = members.noneConnected();
        while (deadlineNs - System.nanoTime() > 0) {
            final long leftNs = deadlineNs - System.nanoTime();
            final EtcdMember member = silent.isEmpty() || isRepeatable ? members.bestExcept(tried) : null;
            if (member != null) {
                tried.add(member);
                silent.add(member);
                member.call(method, request, EtcdMember.headers(token, needsLeader), leftNs, new Attempt(member));
            } else if (silent.isEmpty() && last.refusal() != Refusal.NO_LEADER) {
                throw new EtcdException(last);
            }
            // Those that had no leader may have one soon.
            final boolean awaitsElection = member == null && last.refusal() == Refusal.NO_LEADER;
            final Attempt end = ended.poll(
                    Math.min(leftNs, awaitsElection ? ELECTION_PAUSE_NS : hedgeDelayNs), TimeUnit.NANOSECONDS);
            if (end == null) {
                if (awaitsElection) {
                    tried.retainAll(silent);
                }
                continue;
            }
            silent.remove(end.member);
            final R response = end.response;
            if (response != null) {
                members.answered(end.member);
                return response;
            }
            if (end.failed.refusal() == Refusal.LEARNER && tried.size() > 1) {
                // What another member says tells more, and decides whether to wait for an election.
                continue;
            }
            last = end.failed;
            if (!mayContinueAfter(last)) {
                throw new EtcdException(last);
            }
        }
        final boolean wasRefused = last.refusal() == Refusal.NO_LEADER && (isRepeatable || silent.isEmpty());
        throw new EtcdException(wasRefused ? last : Failed.SILENCE);
    }

    private boolean mayContinueAfter(final Failed failed) {
        return switch (failed.failure()) {
            case NOT_SENT -> true;
            case TIMEOUT, IN_DOUBT -> isRepeatable;
            case REFUSED, OVERLOADED, CLOSED -> failed.refusal() == Refusal.NO_LEADER;
        };
    }

    /** The request at one member. The queue hands its fields to the thread that waits. */
    private final class Attempt implements UnaryCall.End<R> {
        private final EtcdMember member;
        private @Nullable R response;
        private Failed failed = Failed.SILENCE;

        Attempt(final EtcdMember member) {
            this.member = member;
        }

        @Override
        public void onReply(final R received) {
            response = received;
            ended.add(this);
        }

        @Override
        public void onFailure(final Failed how) {
            failed = how;
            ended.add(this);
        }
    }
}
