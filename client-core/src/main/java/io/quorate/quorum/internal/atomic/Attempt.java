package io.quorate.quorum.internal.atomic;

import io.quorate.error.QuorateException;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next state of a key, computed from a {@link Base}, and what becomes of each operation if it is chosen.
 *
 * @param version its last step
 * @param state the state to accept; unknown for a {@link ShortSet}
 * @param proposals the operations that it answers, in their order
 * @param verdicts one for each of them
 * @param isListed whether it has changed the key, so that lineages list it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Attempt(Version version, Envelope state, List<Proposal> proposals, Verdict[] verdicts, boolean isListed) {

    /**
     * Applies operations one after the other. Each change takes a step of its own, and so has its own version.
     *
     * @param adopted an earlier attempt that the base was built from; its operations are not applied again
     */
    static Attempt of(
            final Base base, final List<Proposal> proposals, final @Nullable Attempt adopted, final KeyEffects out) {
        final Lineage lineage = base.state().lineage();
        final long latestMs = base.clocks().latestMs(out.nowNs());
        final Found found =
                new Found(base.state(), base.version(), base.clocks().earliestMs(out.nowNs()), base.clocks());
        Entry entry = found.hasExpired() ? null : base.state().entry();
        final Verdict[] verdicts = new Verdict[proposals.size()];
        Version step = base.step();
        for (int i = 0; i < verdicts.length; i++) {
            Verdict verdict = adopted == null ? null : adopted.verdictOf(proposals.get(i));
            if (verdict == null) {
                final Version next = Ballots.nextStep(step);
                verdict = apply(proposals.get(i), entry, next, latestMs, found);
                entry = verdict.after();
                step = verdict.isApplied() ? next : step;
            }
            verdicts[i] = verdict;
        }
        final boolean isChanged = !step.equals(base.step());
        // An attempt that changes nothing takes a step too, because answers may only come from a chosen state.
        final Version version = isChanged ? step : Ballots.nextStep(step);
        // The expiry of an absent key tells since when it is absent, so a round that changes nothing keeps it.
        // But not to its end, since the lineage must still tell of the attempts that this round has ended.
        final boolean keepsDate = !isChanged
                && base.state().entry() == null
                && !found.isUndated()
                && found.absentMs() < Lineage.MEMORY_MS / 2;
        final long emptyUntilMs = keepsDate ? base.state().expiresAtMs() : latestMs + Lineage.MEMORY_MS;
        final Envelope state = new Envelope(
                entry,
                isChanged ? lineage.with(version, out.isCurrentWriter(version)) : lineage,
                entry == null ? emptyUntilMs : entry.expiresAtMs());
        return new Attempt(version, state, proposals, verdicts, isChanged);
    }

    @Nullable
    Verdict verdictOf(final Proposal proposal) {
        final int index = proposals.indexOf(proposal);
        return index < 0 ? null : verdicts[index];
    }

    Phase accept() {
        return Phase.accept(version, state.encode());
    }

    boolean hasClaimed() {
        for (int i = 0; i < verdicts.length; i++) {
            if (verdicts[i].isApplied() && proposals.get(i).change.kind() == Change.Kind.CLAIMING) {
                return true;
            }
        }
        return false;
    }

    /** The verdict of an operation that leaves a chosen state as it is; null if it would change it. */
    static @Nullable Verdict ifUnchanged(final Proposal proposal, final Found chosen) {
        final Verdict verdict = apply(proposal, chosen.state().entry(), Version.NONE, chosen.nowMs(), chosen);
        return verdict.isApplied() ? null : verdict;
    }

    static Verdict apply(
            final Proposal proposal,
            final @Nullable Entry present,
            final Version step,
            final long nowMs,
            final Found found) {
        final Change.Edit edit;
        try {
            edit = proposal.change.editOf(present, step);
        } catch (final StepAborted aborted) {
            throw aborted;
        } catch (final Throwable fault) {
            // The user's function must not take the other operations of the round with it.
            return new Verdict(false, present, present, found, fault);
        }
        final QuorateException refusal = edit == null ? null : proposal.refusalOf(proposal.change, present, edit);
        if (edit == null || refusal != null) {
            return new Verdict(false, present, present, found, refusal);
        }
        final byte[] value = edit.value();
        final Entry next = value == null ? null : new Entry(value, step, expiryOf(edit, present, nowMs));
        return new Verdict(true, present, next, found, null);
    }

    private static long expiryOf(final Change.Edit edit, final @Nullable Entry present, final long nowMs) {
        if (edit.ttlMs() == Change.Edit.AS_BEFORE) {
            return present == null ? AtomicStates.NEVER : present.expiresAtMs();
        }
        return edit.ttlMs() == Change.Edit.FOR_EVER
                ? AtomicStates.NEVER
                : Math.max(nowMs + edit.ttlMs(), edit.notBeforeMs());
    }
}
