package io.quorate.engine.internal.operation;

import io.quorate.engine.OperationView;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.Agreement;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The result of a key that its chunk has decided: a flyweight. */
final class AgreedView implements OperationView {

    private final ChunkKeys keys;
    private final Agreement agreement;
    private int key;

    AgreedView(final ChunkKeys keys, final Agreement agreement) {
        this.keys = keys;
        this.agreement = agreement;
    }

    AgreedView of(final int position) {
        key = position;
        return this;
    }

    @Override
    public @Nullable QuorateException error() {
        return null;
    }

    @Override
    public boolean exists() {
        return agreement.exists(key);
    }

    @Override
    public long timestamp() {
        return keys.areGets() ? agreement.timestamp(key) : keys.timestamp(key);
    }

    @Override
    public long writerId() {
        return keys.areGets() ? agreement.writerId(key) : keys.writerId(key);
    }

    @Override
    public boolean confirmed() {
        return agreement.isConfirmed(key);
    }

    @Override
    public boolean previousKnown() {
        return agreement.isPreviousKnown(key);
    }

    @Override
    public long previousTimestamp() {
        return agreement.previousTimestamp(key);
    }

    @Override
    public long previousWriterId() {
        return agreement.previousWriterId(key);
    }

    @Override
    public boolean superseded() {
        return agreement.isSuperseded(key);
    }

    @Override
    public ByteBuffer bytes() {
        return agreement.values();
    }

    @Override
    public int valueOffset() {
        return agreement.valueOffset(key);
    }

    @Override
    public int valueLength() {
        return agreement.valueLength(key);
    }
}
