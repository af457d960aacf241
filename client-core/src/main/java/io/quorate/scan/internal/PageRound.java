package io.quorate.scan.internal;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.scan.PageAnswer;
import io.quorate.engine.internal.scan.PageSource;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NodeAnswer;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.UnsupportedException;
import io.quorate.error.ValidationException;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks all members for the same page, and ends once those that have answered are a quorum for all that their pages cover. So it waits for no slow
 * replica.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PageRound {
    private final Topology topology;
    private final ScanQuorums quorums;
    private final ScanQuery query;
    private final TokenSpan span;
    private final @Nullable PageAnswer[] answers;
    private final CompletableFuture<PageMerge> result = new CompletableFuture<>();
    private int openCount;
    private int lastToAnswer;
    private boolean isDecided;

    PageRound(final Topology topology, final Replication replication, final ScanQuery query, final TokenSpan span) {
        this.topology = topology;
        this.quorums = new ScanQuorums(topology, replication, query.wants());
        this.query = query;
        this.span = span;
        this.openCount = topology.ring().nodeCount();
        this.answers = new PageAnswer[openCount];
    }

    CompletableFuture<PageMerge> start(final PageSource source, final int maxBytes, final long timeoutNs) {
        final PageTerms terms = new PageTerms(span.first(), span.last(), query.wants(), maxBytes);
        for (int i = 0; i < answers.length; i++) {
            final int node = i;
            source.read(
                    topology, topology.node(node), query.prefix(), terms, timeoutNs, answer -> onAnswer(node, answer));
        }
        return result;
    }

    private void onAnswer(final int node, final PageAnswer answer) {
        try {
            final PageMerge merge = decide(node, answer);
            if (merge != null) {
                result.complete(merge);
            }
        } catch (final Throwable e) {
            result.completeExceptionally(e);
        }
    }

    /** Null while it waits, and once it has ended. */
    private synchronized @Nullable PageMerge decide(final int node, final PageAnswer answer) {
        if (isDecided) {
            return null;
        }
        final boolean isBehind =
                answer instanceof PageAnswer.Page page && Long.compareUnsigned(page.reach(), span.first()) < 0;
        answers[node] = isBehind ? PageAnswer.Failed.unavailable("its page is malformed") : answer;
        openCount--;
        lastToAnswer = node;
        long reach = span.last();
        for (final PageAnswer each : answers) {
            if (each instanceof PageAnswer.Page page && Long.compareUnsigned(page.reach(), reach) < 0) {
                reach = page.reach();
            }
        }
        final OptionalLong covered =
                quorums.coveredUpTo(span.first(), reach, member -> answers[member] instanceof PageAnswer.Page);
        if (covered.isPresent() && (covered.getAsLong() == reach || openCount == 0)) {
            isDecided = true;
            return new PageMerge(topology.ring(), quorums, answers, covered.getAsLong(), query.wantsValues());
        }
        if (!isPossibleWithout(failed -> true)) {
            isDecided = true;
            throw failure();
        }
        return null;
    }

    /** After its end: whom it has waited for, as words of a slow call. */
    synchronized String awaited() {
        final String silent = IntStream.range(0, answers.length)
                .filter(member -> answers[member] == null)
                .mapToObj(member -> topology.node(member).name())
                .collect(Collectors.joining(", "));
        return "for " + topology.node(lastToAnswer).name() + " in its page"
                + (silent.isEmpty() ? "" : " (no answer yet from " + silent + ")");
    }

    /** Whether the first token can have its quorum, if these failures stay. */
    private boolean isPossibleWithout(final Predicate<PageAnswer.Failed> stays) {
        return quorums.coveredUpTo(
                        span.first(),
                        span.first(),
                        member -> !(answers[member] instanceof PageAnswer.Failed failed && stays.test(failed)))
                .isPresent();
    }

    private QuorateException failure() {
        final RingSnapshot ring = topology.ring();
        final int slot = ring.slotOf(span.first());
        final List<NodeAnswer> told = new ArrayList<>();
        final Set<Integer> refusals = new LinkedHashSet<>();
        for (int rank = 0; rank < ring.replicaCount(slot); rank++) {
            final int member = ring.replica(slot, rank);
            told.add(describe(ring.node(member).name(), answers[member]));
            if (answers[member] instanceof PageAnswer.Failed failed && failed.fate() == ReplicaListener.REFUSED) {
                refusals.add(failed.code());
            }
        }
        final String list = told.stream().map(NodeAnswer::toString).collect(Collectors.joining("; ", ": ", ""));
        // A damaged replica refuses too, but it may be rebuilt.
        final boolean mayPass = isPossibleWithout(
                failed -> failed.fate() == ReplicaListener.REFUSED && failed.code() != ReplicaListener.CODE_NODE_FAULT);
        final ErrorDetails details = new ErrorDetails(Outcome.NOT_APPLIED, null, mayPass, told, null);
        if (refusals.contains(ReplicaListener.CODE_UNSUPPORTED)) {
            return new UnsupportedException(
                    query + " needs nodes of 0.10.0 or later, and with gRPC its stream" + list, details);
        }
        if (refusals.contains(ReplicaListener.CODE_INVALID)) {
            return new ValidationException(query + " was refused" + list, details);
        }
        final int got = (int) told.stream()
                .filter(each -> each.kind() == NodeAnswer.Kind.ANSWERED)
                .count();
        return new QuorumNotMetException(
                query + " has no quorum of " + quorums.readers() + " replicas" + list,
                QuorumNotMetException.Reason.REPLICAS,
                quorums.readers(),
                got,
                details);
    }

    private static NodeAnswer describe(final String member, final @Nullable PageAnswer answer) {
        if (!(answer instanceof PageAnswer.Failed failed)) {
            return new NodeAnswer(
                    member, answer == null ? NodeAnswer.Kind.SILENT : NodeAnswer.Kind.ANSWERED, 1, false, null, null);
        }
        final NodeAnswer.Kind kind =
                switch (failed.fate()) {
                    case ReplicaListener.REFUSED -> NodeAnswer.Kind.REFUSED;
                    case ReplicaListener.OVERLOADED -> NodeAnswer.Kind.OVERLOADED;
                    case ReplicaListener.STALE_EPOCH -> NodeAnswer.Kind.STALE_EPOCH;
                    default -> NodeAnswer.Kind.FAILED;
                };
        return new NodeAnswer(member, kind, 1, false, null, failed.detail());
    }
}
