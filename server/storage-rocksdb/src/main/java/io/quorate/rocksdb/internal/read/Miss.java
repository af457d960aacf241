package io.quorate.rocksdb.internal.read;

import io.quorate.node.NodeReply;
import io.quorate.transport.ReplicaListener;
import java.util.concurrent.Phaser;
import org.jspecify.annotations.Nullable;

/** A key that the {@link RecordCache} lacks, for a read or for a store that waits. <b>Threads.</b> One owner at a time. */
public final class Miss {
    final long token;

    /** Nobody else uses it until the miss has ended. */
    final byte[] key;

    final int keyLength;

    /** From before the lookup, for {@link RecordCache#fill}. */
    final long stamp;

    final boolean wantValue;
    /** Null for a store, which only needs the cache to be filled. */
    final @Nullable NodeReply reply;

    /** What the commit of a store waits for. */
    private @Nullable Phaser lookups;

    /** Why its lookup has failed. */
    @Nullable
    Throwable problem;

    /** Whether the store was closed before its lookup. */
    boolean isTooLate;

    /** In its {@link MissList}. */
    @Nullable
    Miss next;

    Miss(
            final long token,
            final byte[] key,
            final int keyLength,
            final long stamp,
            final boolean wantValue,
            final @Nullable NodeReply reply) {
        this.token = token;
        this.key = key;
        this.keyLength = keyLength;
        this.stamp = stamp;
        this.wantValue = wantValue;
        this.reply = reply;
    }

    /** Makes the miss of a store a party, which arrives when it ends in any way. */
    public void join(final Phaser ofBatch) {
        ofBatch.register();
        lookups = ofBatch;
    }

    void arrive() {
        if (lookups != null) {
            lookups.arrive();
        }
    }

    void refuse() {
        if (reply == null) {
            arrive();
        } else {
            reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "too many reads wait for the disk");
        }
    }

    int valueLength() {
        return reply == null ? 0 : reply.valueLength();
    }
}
