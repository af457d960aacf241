package io.quorate.rocksdb.internal.read;

import io.quorate.node.NodeReply;
import org.jspecify.annotations.Nullable;

/** A read that the {@link RecordCache} could not answer. <b>Threads.</b> One owner at a time. */
final class Miss {
    final long token;

    /** The reply's scratch space, which nobody else uses until the reply is answered. */
    final byte[] key;

    final int keyLength;

    /** From before the lookup, for {@link RecordCache#fill}. */
    final long stamp;

    final boolean wantValue;
    final NodeReply reply;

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
            final NodeReply reply) {
        this.token = token;
        this.key = key;
        this.keyLength = keyLength;
        this.stamp = stamp;
        this.wantValue = wantValue;
        this.reply = reply;
    }
}
