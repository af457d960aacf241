package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Reach;
import io.quorate.engine.internal.window.Overload;
import io.quorate.error.ClientClosedException;
import io.quorate.error.ClockSkewException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.error.NodeAnswer;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.error.UnsupportedException;
import io.quorate.error.ValidationException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.quorum.internal.Decision;
import io.quorate.quorum.internal.OperationState;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.internal.fields.SpaceShare;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Creates the exception of a failed operation, with a message that explains what happened. */
final class Failures {

    private Failures() {}

    /** The text of an exception, or only its class if the text cannot be created (out of memory, or a broken {@code toString}). */
    static String textOf(final Throwable fault) {
        try {
            return fault.toString();
        } catch (final Throwable another) {
            return fault.getClass().getName();
        }
    }

    /** The error of a retry that was refused before it was sent: the original write stays in doubt. */
    static QuorateException stillOpen(final QuorateException refusal, final Version version) {
        final String message =
                refusal.getMessage() + "; the write was not sent again, and may have been applied before";
        final ErrorDetails details =
                new ErrorDetails(Outcome.INDETERMINATE, version, refusal.retryable(), refusal.answers(), null);
        if (refusal instanceof OverloadedException) {
            return new OverloadedException(message, details);
        }
        if (refusal instanceof ClientClosedException) {
            return new ClientClosedException(message, details);
        }
        if (refusal instanceof OperationCancelledException) {
            return new OperationCancelledException(message, details);
        }
        if (refusal instanceof NoNodesException) {
            return new NoNodesException(message, details);
        }
        return refusal instanceof UnsupportedException
                ? new UnsupportedException(message, details)
                : new ValidationException(message, details);
    }

    /** The error of a call that ends without its owner. {@code sent} is the version of a write that may have left. */
    static QuorateException fromOutside(
            final OperationType operation,
            final int decision,
            final @Nullable Version sent,
            final long elapsedNs,
            final String cause) {
        final boolean isWrite = operation.isPlainWrite();
        final Outcome outcome = isWrite && sent != null ? Outcome.INDETERMINATE : Outcome.NOT_APPLIED;
        final ErrorDetails details = details(outcome, isWrite ? sent : null, decision != Decision.CLOSED, List.of());
        final String what = operation.label() + (isWrite ? " (" + outcome + ')' : "");
        final String after = " after " + TimeUnit.NANOSECONDS.toMillis(elapsedNs) + " ms";
        return switch (decision) {
            case Decision.CANCELLED -> new OperationCancelledException(what + " was cancelled" + after, details);
            case Decision.CLOSED ->
                new ClientClosedException(what + " was not decided when the client was closed: " + cause, details);
            default ->
                new QuorumNotMetException(
                        what + " timed out" + after + ": " + cause,
                        QuorumNotMetException.Reason.DEADLINE,
                        0,
                        0,
                        details);
        };
    }

    /** The error of a key that needed a slot of its own, and got none. {@code sent} is as for {@link #fromOutside}. */
    static QuorateException dropped(final OperationType operation, final @Nullable Version sent) {
        final Outcome outcome = sent == null ? Outcome.NOT_APPLIED : Outcome.INDETERMINATE;
        return new OverloadedException(
                operation.label() + " (" + outcome + ") could not continue: the client has no free slot,"
                        + " or no memory; see ringHealth(), and slow down",
                details(outcome, sent, true, List.of()));
    }

    static QuorateException of(final OperationFacts facts, final OperationState state) {
        return ErrorKeys.attach(withoutKey(facts, state), facts.request().copyOfKey());
    }

    private static QuorateException withoutKey(final OperationFacts facts, final OperationState state) {
        // Whether an operation on an atomic key is in doubt is not for one of its phases to say.
        final boolean isWrite =
                facts.operation() != OperationType.GET && !facts.operation().isPhase();
        final Outcome outcome = isWrite && state.mayHaveApplied() ? Outcome.INDETERMINATE : Outcome.NOT_APPLIED;
        final Version version = isWrite && state.write().isStoring()
                ? new Version(state.write().timestamp(), state.write().writerId())
                : null;
        final List<NodeAnswer> answers = answers(facts, state);
        final String what = describe(facts, outcome, isWrite);
        if (state.write().isStoring() && isRefusedByClocks(facts, state)) {
            return new ClockSkewException(
                    what + " was refused: its version is dated "
                            + dateOf(state.write().timestamp())
                            + ", too far ahead of the nodes' clocks; correct the wrong clock" + list(answers),
                    details(outcome, version, false, answers),
                    versionAhead(state, facts.wallMs()));
        }
        return switch (state.decision()) {
            case Decision.CANCELLED ->
                new OperationCancelledException(
                        what + " was cancelled" + after(facts) + list(answers),
                        details(outcome, version, true, answers));
            case Decision.CLOSED ->
                new ClientClosedException(
                        what + " was not decided when the client was closed" + list(answers),
                        details(outcome, version, false, answers));
            case Decision.CLOCK ->
                new ClockSkewException(
                        what
                                + " could not be given a version: this client's clock says "
                                + Instant.ofEpochMilli(facts.wallMs())
                                + ", the nodes' "
                                + Instant.ofEpochMilli(state.write().nodeWallMs())
                                + ", and the key's newest version is dated "
                                + dateOf(state.write().seenTimestamp())
                                + "; nodes take no version over " + HybridLogicalClock.DEFAULT_MAX_AHEAD_MS
                                + " ms ahead: correct the wrong clock. If all are right by now, see 'quorate cluster reset-clock --help'"
                                + list(answers),
                        details(outcome, version, false, answers),
                        versionAhead(state, Math.max(state.write().nodeWallMs(), facts.wallMs())));
            case Decision.REPLICAS -> ofReplicas(facts, state, what, details(outcome, version, true, answers));
            default -> quorumNotMet(facts, state, what, details(outcome, version, true, answers));
        };
    }

    /** Whether so many replicas refused the version as too far ahead that the quorum is impossible, whatever the others say. */
    private static boolean isRefusedByClocks(final OperationFacts facts, final OperationState state) {
        if (state.decision() != Decision.REPLICAS && state.decision() != Decision.DEADLINE) {
            return false;
        }
        int refusals = 0;
        for (int i = 0; i < facts.replicaCount(); i++) {
            refusals += facts.failures().code(i) == ReplicaListener.CODE_CLOCK_AHEAD ? 1 : 0;
        }
        return refusals > facts.replicaCount() - state.needed();
    }

    /** The newest version that a write has read, if that is too far ahead of a wall clock. */
    private static @Nullable Version versionAhead(final OperationState state, final long wallMs) {
        final long seen = state.write().seenTimestamp();
        return HybridLogicalClock.wallMsOf(seen) - wallMs > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS
                ? new Version(seen, state.write().seenWriterId())
                : null;
    }

    private static Instant dateOf(final long timestamp) {
        return Instant.ofEpochMilli(HybridLogicalClock.wallMsOf(timestamp));
    }

    /** The specific error, if all replicas failed for the same reason and it has an exception of its own. */
    private static QuorateException ofReplicas(
            final OperationFacts facts, final OperationState state, final String what, final ErrorDetails details) {
        int invalid = -1;
        int unsupported = -1;
        boolean isDenied = false;
        boolean isShareFull = false;
        int overloaded = 0;
        int failed = 0;
        for (int i = 0; i < facts.replicaCount(); i++) {
            final int code = facts.failures().code(i);
            final boolean hasVoted = state.held(i).isKnown() && (state.replicasAhead() & 1 << i) == 0;
            if (facts.failures().fate(i) != 0 && !hasVoted) {
                failed++;
            }
            if (facts.failures().fate(i) == ReplicaListener.REFUSED) {
                invalid = code == ReplicaListener.CODE_INVALID || code == ReplicaListener.CODE_TOO_LARGE ? i : invalid;
                unsupported = code == ReplicaListener.CODE_UNSUPPORTED ? i : unsupported;
                isShareFull |= code == ReplicaListener.CODE_OVERLOADED;
                isDenied |=
                        code == ReplicaListener.CODE_UNAUTHENTICATED || code == ReplicaListener.CODE_PERMISSION_DENIED;
            }
            overloaded += isOverloaded(facts, i) && !hasVoted ? 1 : 0;
        }
        final ErrorDetails permanent =
                new ErrorDetails(details.outcome(), details.version(), false, details.answers(), null);
        if (invalid >= 0) {
            return new ValidationException(what + " was refused" + list(details.answers()), permanent);
        }
        final SpaceShare share = SpaceShare.of(facts.request().flags());
        if (isShareFull && share != null) {
            return new OverloadedException(what + " found " + share.shortage() + list(details.answers()), permanent);
        }
        if (unsupported >= 0) {
            return new UnsupportedException(
                    what + " is not supported by " + facts.node(unsupported).name() + list(details.answers())
                            + adviceOnAtomicKeys(facts, unsupported),
                    permanent);
        }
        if (overloaded > 0 && overloaded == failed) {
            return new OverloadedException(what + " met full or overloaded nodes" + list(details.answers()), details);
        }
        return quorumNotMet(facts, state, what, isDenied ? permanent : details);
    }

    /** An older release cannot say what to do. A later one does. */
    private static String adviceOnAtomicKeys(final OperationFacts facts, final int replica) {
        final boolean hasAdvice =
                String.valueOf(facts.failures().detail(replica)).contains("atomic keys");
        return facts.operation().isPhase() && !hasAdvice
                ? "; for atomic keys, upgrade all nodes, then restart one with --atomic"
                : "";
    }

    private static QuorumNotMetException quorumNotMet(
            final OperationFacts facts, final OperationState state, final String what, final ErrorDetails details) {
        final QuorumNotMetException.Reason reason =
                switch (state.decision()) {
                    case Decision.DEADLINE -> QuorumNotMetException.Reason.DEADLINE;
                    case Decision.CONFIRM -> QuorumNotMetException.Reason.CONFIRM;
                    default -> QuorumNotMetException.Reason.REPLICAS;
                };
        final String need = reason == QuorumNotMetException.Reason.CONFIRM
                ? " found a version that could not be copied to enough replicas: "
                : " did not reach its quorum: ";
        return new QuorumNotMetException(
                what + need + "needed " + state.needed() + " of " + facts.replicaCount() + " replicas, got "
                        + state.got() + " (" + reason + ')' + after(facts)
                        + (facts.isShed() ? ", because " + Overload.CAUSE : "") + list(details.answers())
                        + Reach.adviceOn(IntStream.range(0, facts.replicaCount())
                                .mapToObj(facts::node)
                                .toList()),
                reason,
                state.needed(),
                state.got(),
                details);
    }

    private static String describe(final OperationFacts facts, final Outcome outcome, final boolean isWrite) {
        final byte[] key = facts.request().copyOfKey();
        return (facts.request().isPurge() ? "purge" : facts.operation().label()) + " of key \"" + KeyText.of(key) + '"'
                + (isWrite ? " (" + outcome + ')' : "");
    }

    private static String after(final OperationFacts facts) {
        return " after " + TimeUnit.NANOSECONDS.toMillis(facts.elapsedNs()) + " ms";
    }

    private static String list(final List<NodeAnswer> answers) {
        final StringBuilder text = new StringBuilder(64 * answers.size());
        for (final NodeAnswer answer : answers) {
            text.append(text.length() == 0 ? ": " : "; ").append(answer);
        }
        return text.toString();
    }

    private static ErrorDetails details(
            final Outcome outcome,
            final @Nullable Version version,
            final boolean retryable,
            final List<NodeAnswer> answers) {
        return new ErrorDetails(outcome, version, retryable, answers, null);
    }

    private static List<NodeAnswer> answers(final OperationFacts facts, final OperationState state) {
        final List<NodeAnswer> answers = new ArrayList<>(facts.replicaCount());
        for (int i = 0; i < facts.replicaCount(); i++) {
            final NodeAnswer.Kind kind = kind(facts, state, i);
            // A replica that answered the read may still have failed the store that followed.
            final boolean showsDetail = kind != NodeAnswer.Kind.ANSWERED
                    || state.decision() == Decision.CONFIRM
                    || (state.replicasAhead() & 1 << i) != 0
                    || facts.failures().fate(i) == ReplicaListener.REFUSED;
            answers.add(new NodeAnswer(
                    facts.node(i).name(),
                    kind,
                    state.sends(i),
                    isEnded(kind) && facts.failures().isHereOnly(i),
                    state.held(i).hasVersion()
                            ? new Version(
                                    state.held(i).timestamp(), state.held(i).writerId())
                            : null,
                    showsDetail ? detail(facts, state, i) : null));
        }
        return List.copyOf(answers);
    }

    private static @Nullable String detail(final OperationFacts facts, final OperationState state, final int replica) {
        if (facts.isQueued()) {
            return "not asked, since too many other operations of this client awaited answers";
        }
        final String failure = facts.failures().detail(replica);
        if (failure != null || !state.isPlanned()) {
            return failure;
        }
        if ((state.replicasAhead() & 1 << replica) != 0) {
            return "it sent only its version";
        }
        return state.sends(replica) == 0 ? "it was not asked" : null;
    }

    private static boolean isEnded(final NodeAnswer.Kind kind) {
        return kind != NodeAnswer.Kind.ANSWERED && kind != NodeAnswer.Kind.SILENT;
    }

    private static NodeAnswer.Kind kind(final OperationFacts facts, final OperationState state, final int replica) {
        if (state.held(replica).isKnown()) {
            return NodeAnswer.Kind.ANSWERED;
        }
        if (state.isOutstanding(replica)) {
            return NodeAnswer.Kind.SILENT;
        }
        if (isOverloaded(facts, replica)) {
            return NodeAnswer.Kind.OVERLOADED;
        }
        return switch (facts.failures().fate(replica)) {
            case 0 -> NodeAnswer.Kind.SILENT;
            case ReplicaListener.REFUSED -> NodeAnswer.Kind.REFUSED;
            case ReplicaListener.STALE_EPOCH -> NodeAnswer.Kind.STALE_EPOCH;
            default -> NodeAnswer.Kind.FAILED;
        };
    }

    /** Whether the node or the connection to it was overloaded. */
    private static boolean isOverloaded(final OperationFacts facts, final int replica) {
        return facts.failures().fate(replica) == ReplicaListener.OVERLOADED
                || facts.failures().code(replica) == ReplicaListener.CODE_OVERLOADED;
    }
}
