package io.quorate.quorum.internal.atomic;

import io.quorate.error.QuorateException;
import io.quorate.transport.internal.fields.SpaceShare;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One caller's operation on an atomic key. Drivers extend it by what they need to answer the caller. */
public class Proposal extends Chain.Link<Proposal> {
    final Change change;
    final long timeoutNs;
    final long deadlineNs;

    /** The attempts in which it has changed the key, in ascending order. At most one is ever chosen, unless it is repeatable. */
    List<Version> attempts = List.of();

    /** Whether any of its attempts was a {@link ShortSet}. */
    boolean hasSkippedPrepare;

    /** The highest ballot that a get had seen when it asked for a round. */
    long outbidTimestamp;

    /** Set once replicas have refused a get the round that it has asked for. */
    @Nullable
    QuorateException refusedRound;

    public Proposal(final Change change, final long beginNs, final long timeoutNs) {
        this.change = change;
        this.timeoutNs = timeoutNs;
        this.deadlineNs = beginNs + timeoutNs;
    }

    /** What users call its change. */
    protected final String nameOfChange() {
        return change.name();
    }

    public final long deadlineNs() {
        return deadlineNs;
    }

    /**
     * If it fails, it is in doubt unless this is empty. A short set adds the lowest version, which every lineage may have
     * dropped. So no release takes its absence there for proof.
     */
    public final List<Version> attempts() {
        final List<Version> all = new ArrayList<>(attempts);
        if (hasSkippedPrepare && !attempts.isEmpty()) {
            all.add(0, Version.NONE);
        }
        return List.copyOf(all);
    }

    final boolean hasAttemptAbove(final Version version) {
        return !attempts.isEmpty() && Collections.max(attempts).compareTo(version) > 0;
    }

    /** Whether others wait for it, so that its backoff does not grow with the number of rivals. */
    protected boolean isUrgent() {
        return false;
    }

    /** Null unless it writes a value that replicas may refuse long before they are full. */
    protected @Nullable SpaceShare share() {
        return null;
    }

    /** Why it must not make an edit that its change has asked for, or null. */
    protected @Nullable QuorateException refusalOf(
            final Change asked, final @Nullable Entry present, final Change.Edit edit) {
        return null;
    }

    protected Queueing queueing() {
        return isUrgent() ? Queueing.NEVER : Queueing.of(change.kind());
    }

    /** Whether it may be applied twice, as a change that goes by its owner's name. No lineage need tell its fate then. */
    protected boolean isRepeatable() {
        return change.kind() == Change.Kind.RELEASING || change.kind().isSet();
    }

    final void addAttempt(final Version attempt) {
        if (attempts.isEmpty()) {
            attempts = List.of(attempt);
        } else {
            attempts = new ArrayList<>(attempts);
            attempts.add(attempt);
        }
    }

    final void removeAttempt(final Version attempt) {
        attempts = new ArrayList<>(attempts);
        attempts.remove(attempt);
    }

    final boolean isGet() {
        return change.kind() == Change.Kind.GET;
    }
}
