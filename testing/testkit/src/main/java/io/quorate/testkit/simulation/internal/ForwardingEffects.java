package io.quorate.testkit.simulation.internal;

import io.quorate.quorum.internal.Effects;

/** Passes on all effects. A planted bug overrides those that it changes. */
public abstract class ForwardingEffects implements Effects {

    private final Effects delegate;

    protected ForwardingEffects(final Effects delegate) {
        this.delegate = delegate;
    }

    @Override
    public void send(final int replica, final int attempt, final byte kind, final long deadlineNs) {
        delegate.send(replica, attempt, kind, deadlineNs);
    }

    @Override
    public boolean mayRepeat() {
        return delegate.mayRepeat();
    }

    @Override
    public boolean hasRecovered(final int replica) {
        return delegate.hasRecovered(replica);
    }

    @Override
    public boolean mayLose(final int replica) {
        return delegate.mayLose(replica);
    }

    @Override
    public boolean mayHaveDuplicated(final int replica) {
        return delegate.mayHaveDuplicated(replica);
    }

    @Override
    public boolean isSilent(final int replica) {
        return delegate.isSilent(replica);
    }

    @Override
    public void noteSilence(final int replica) {
        delegate.noteSilence(replica);
    }

    @Override
    public void endSends(final int replica) {
        delegate.endSends(replica);
    }

    @Override
    public boolean mayHedge(final boolean isLastChance) {
        return delegate.mayHedge(isLastChance);
    }

    @Override
    public void wakeAt(final long atNs) {
        delegate.wakeAt(atNs);
    }

    @Override
    public boolean stamp(final long aboveTimestamp, final long nodeWallMs) {
        return delegate.stamp(aboveTimestamp, nodeWallMs);
    }

    @Override
    public void decide(final int decision) {
        delegate.decide(decision);
    }

    @Override
    public void retire() {
        delegate.retire();
    }
}
