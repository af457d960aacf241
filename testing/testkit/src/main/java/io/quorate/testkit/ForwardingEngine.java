package io.quorate.testkit;

import io.quorate.node.HashTree;
import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.node.StoreFacts;
import io.quorate.ring.StoreCondition;
import io.quorate.transport.ReplicaRequest;
import org.jspecify.annotations.Nullable;

/**
 * Passes every call on to another engine. A test overrides the calls that it watches, delays or fails.
 *
 * <p><b>Threads.</b> As the other engine.
 */
public abstract class ForwardingEngine implements StorageEngine {
    private final StorageEngine delegate;

    /**
     * Wraps an engine.
     *
     * @param delegate what answers; closed with this one
     */
    protected ForwardingEngine(final StorageEngine delegate) {
        this.delegate = delegate;
    }

    @Override
    public long incarnationHigh() {
        return delegate.incarnationHigh();
    }

    @Override
    public long incarnationLow() {
        return delegate.incarnationLow();
    }

    @Override
    public StoreFacts facts() {
        return delegate.facts();
    }

    /** Not forwarded, since a subclass may delay some stores and not others. */
    @Override
    public boolean syncsInOrder() {
        return false;
    }

    @Override
    public void read(final ReplicaRequest request, final NodeReply reply) {
        delegate.read(request, reply);
    }

    @Override
    public void store(final ReplicaRequest request, final NodeReply reply) {
        delegate.store(request, reply);
    }

    @Override
    public void beginFrame() {
        delegate.beginFrame();
    }

    @Override
    public void endFrame() {
        delegate.endFrame();
    }

    @Override
    public byte @Nullable [] scan(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final Visitor visitor) {
        return delegate.scan(start, end, limitCount, wantValues, visitor);
    }

    @Override
    public @Nullable HashTree hashTree() {
        return delegate.hashTree();
    }

    @Override
    public boolean mayHaveAtomicKeys() {
        return delegate.mayHaveAtomicKeys();
    }

    @Override
    public long entryCount() {
        return delegate.entryCount();
    }

    @Override
    public long usedBytes() {
        return delegate.usedBytes();
    }

    @Override
    public long allowedBytes() {
        return delegate.allowedBytes();
    }

    @Override
    public StoreCondition condition() {
        return delegate.condition();
    }

    @Override
    public double cacheFill() {
        return delegate.cacheFill();
    }

    @Override
    public long cacheMissCount() {
        return delegate.cacheMissCount();
    }

    @Override
    public long tombstoneCount() {
        return delegate.tombstoneCount();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
