package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisBurst;
import io.quorate.redis.internal.RespWriter;

/**
 * The commands that requests to one store share when they are sent at the same time. Each identity has its own, so a store is never sent under
 * another epoch than it was checked for.
 *
 * <p>A server does nothing else while it runs a command, so each has a limit.
 *
 * <p><b>Threads.</b> Immutable.
 */
final class Bursts {
    /** Larger records go alone: they gain nothing, and would make the script long. */
    static final int MAX_RECORD_BYTES = 1024;

    static final int MAX_STORES = 64;
    static final int MAX_READS = 64;

    private static final RedisBurst READS = new Reads();

    private final StoreId id;
    private final RedisBurst stores;
    private final RedisBurst storesWithPrevious;

    Bursts(final StoreId id) {
        this.id = id;
        this.stores = new Stores(id, Records.lastIndex(false));
        this.storesWithPrevious = new Stores(id, Records.lastIndex(true));
    }

    StoreId id() {
        return id;
    }

    /** Takes a key from each call. Answers with the identity, and each record. */
    RedisBurst reads() {
        return READS;
    }

    /** Takes a key and a record from each call. Answers as {@link Script#BURST}. */
    RedisBurst stores(final boolean wantPrevious) {
        return wantPrevious ? storesWithPrevious : stores;
    }

    /** One step on the server, so the identity vouches for all records. */
    private static final class Reads implements RedisBurst {
        @Override
        public int maxCalls() {
            return MAX_READS;
        }

        @Override
        public void beforeKeys(final RespWriter writer, final int calls) {
            writer.command(2 + calls).text("MGET").text(Script.ID_KEY);
        }

        @Override
        public void afterKeys(final RespWriter writer) {}
    }

    private static final class Stores implements RedisBurst {
        private static final int SHARED_ARGUMENTS = 2;

        private final StoreId id;
        private final String lastIndex;

        Stores(final StoreId id, final String lastIndex) {
            this.id = id;
            this.lastIndex = lastIndex;
        }

        @Override
        public int maxCalls() {
            return MAX_STORES;
        }

        @Override
        public void beforeKeys(final RespWriter writer, final int calls) {
            Script.BURST
                    .usual()
                    .call(writer, 1 + calls, SHARED_ARGUMENTS + calls)
                    .text(Script.ID_KEY);
        }

        @Override
        public void afterKeys(final RespWriter writer) {
            writer.argument(id.bytes(), 0, StoreId.BYTES).text(lastIndex);
        }
    }
}
