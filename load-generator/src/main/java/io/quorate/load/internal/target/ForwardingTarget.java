package io.quorate.load.internal.target;

import io.quorate.target.Capabilities;
import io.quorate.target.Eviction;
import io.quorate.target.Promise;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import io.quorate.target.TargetException;
import java.util.List;
import java.util.Map;

/** Passes everything on to another target. */
public abstract class ForwardingTarget implements Target {
    private final Target inner;

    protected ForwardingTarget(final Target inner) {
        this.inner = inner;
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        inner.connect();
    }

    @Override
    public final Capabilities capabilities() {
        return inner.capabilities();
    }

    @Override
    public final Promise promise() {
        return inner.promise();
    }

    @Override
    public final Eviction eviction() {
        return inner.eviction();
    }

    @Override
    public final List<ServerSpace> space() {
        return inner.space();
    }

    @Override
    public final List<ServerState> states() {
        return inner.states();
    }

    @Override
    public final Map<String, String> facts() {
        return inner.facts();
    }

    @Override
    public final boolean hasCounters() {
        return inner.hasCounters();
    }

    @Override
    public final boolean hasDocuments() {
        return inner.hasDocuments();
    }

    @Override
    public final boolean hasLocks() {
        return inner.hasLocks();
    }

    @Override
    public final boolean hasRateLimits() {
        return inner.hasRateLimits();
    }

    @Override
    public final boolean hasTtls() {
        return inner.hasTtls();
    }

    @Override
    public final boolean hasMultiGets() {
        return inner.hasMultiGets();
    }

    @Override
    public Call newCall(final Completion completion) {
        return inner.newCall(completion);
    }

    @Override
    public void close() {
        inner.close();
    }
}
