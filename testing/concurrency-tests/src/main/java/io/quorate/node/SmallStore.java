package io.quorate.node;

import io.quorate.engine.internal.slot.StillEnv;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaRequest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A memory store for races. Each byte of a value is its version. */
final class SmallStore implements ReplySink {
    private static final Env ENV = new StillEnv(() -> {});

    private final MemoryEngine engine = new MemoryEngine(ENV);

    SmallStore put(final int key, final int version, final int length) {
        return store(key, version, length, 0);
    }

    SmallStore forget(final int key, final int version) {
        return store(key, version, 0, StorageEngine.FLAG_FORGET);
    }

    private SmallStore store(final int key, final int version, final int length, final int flags) {
        final byte[] value = new byte[length];
        Arrays.fill(value, (byte) version);
        final NodeRequest request = new NodeRequest()
                .begin(ReplicaRequest.STORE)
                .flags(flags)
                .version(version, length)
                .keyAndValue(new byte[] {(byte) key}, value);
        engine.store(request, replyTo(request));
        return this;
    }

    /** The version, 0 if the key is absent, or -1 if the value is not that version's. */
    int read(final int key) {
        final NodeRequest request = new NodeRequest().begin(ReplicaRequest.READ).key(new byte[] {(byte) key});
        final NodeReply reply = replyTo(request);
        engine.read(request, reply);
        boolean isWhole = reply.valueLength() == reply.writerId();
        for (int i = 0; i < reply.valueLength(); i++) {
            isWhole &= reply.bytes().get(reply.valueOffset() + i) == reply.timestamp();
        }
        return isWhole ? (int) reply.timestamp() : -1;
    }

    private NodeReply replyTo(final NodeRequest request) {
        final NodeReply reply = new NodeReply();
        reply.begin(null, this, request);
        return reply;
    }

    @Override
    public void onReply(final NodeReply reply) {}

    @Override
    public void onFailure(final NodeReply reply, final int fate, final int code, final @Nullable String detail) {}
}
