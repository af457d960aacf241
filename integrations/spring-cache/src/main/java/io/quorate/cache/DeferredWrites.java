package io.quorate.cache;

import io.quorate.error.QuorateException;
import io.quorate.version.Version;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction does to one {@link Region}. Its puts wait for the commit, and only the transaction sees them meanwhile. Its evicts and
 * clears happen at once, and again at its end, since others may have loaded the old data in between.
 *
 * <p>A put is stored only if nobody has written its key since, because a transaction that commits later may reach the cache first.
 *
 * <p>Without a commit, the keys of its puts are evicted: a method may have changed data that the rollback does not restore. A write that comes
 * after the end, as that of a slow future does, is treated in the same way at once.
 *
 * <p>A put that follows a miss is stored as it is outside a transaction, only later. It may also be a write, so if the transaction cannot keep its
 * value, it evicts its key.
 */
final class DeferredWrites implements WritePath {
    /** A batch job may load a whole table in one transaction. */
    static final long MAX_BYTES = 16 << 20;

    private static final int BYTES_PER_PUT = 512;

    /**
     * The last write of a key.
     *
     * @param basis what the key held at the miss of a load, or at a put
     * @param isWritten whether the transaction has put or evicted the key, apart from loads, so that its entry must not stay
     */
    private record Pending(
            Object key, Entries.Address address, @Nullable Put put, Entries.@Nullable Found basis, boolean isWritten) {
        static Pending removal(final Object key, final Entries.Address address) {
            return new Pending(key, address, null, null, true);
        }
    }

    private record Batch(boolean isCleared, List<Pending> writes) {}

    private final Transaction transaction;
    private final Direct direct;
    private final LateFailures failures;

    /** Keeps a late write behind those of the end. Readers do not take it. */
    private final Lock sending = new ReentrantLock();

    private final Map<String, Pending> pending = new LinkedHashMap<>();
    private final Map<String, Pending> claims = new HashMap<>();
    private boolean isCleared;
    private long bytes;

    DeferredWrites(final Transaction transaction, final Direct direct, final LateFailures failures) {
        this.transaction = transaction;
        this.direct = direct;
        this.failures = failures;
    }

    @Override
    public synchronized boolean holds(final Entries.Address address) {
        return isCleared || pending.containsKey(address.name());
    }

    @Override
    public synchronized Entries.Found asSeen(final Entries.Address address, final Entries.Found found) {
        final Pending own = pending.get(address.name());
        // Somebody else's write ends a waiting value for the transaction too.
        if (own != null
                && own.put() != null
                && own.basis() != null
                && own.address().equals(address)
                && own.basis().isOfSameWritesAs(found)
                && found.version() != null) {
            return found.withValue(own.put().content().bytes());
        }
        return found.missIf(holds(address));
    }

    private synchronized boolean isWritten(final Entries.Address address) {
        final Pending own = pending.get(address.name());
        return own != null && own.isWritten();
    }

    /** Others could not wait for the commit instead: they may hold the locks that it needs. */
    @Override
    public boolean sharesLoads(final Entries.Address address) {
        return transaction.isReadOnly() && !holds(address);
    }

    @Override
    public void put(final Put put) {
        // Spring tells nobody of a reactive savepoint, so any value may be one that is rolled back while its
        // transaction commits.
        if (transaction.isReactive() && !(put.isLoad() && transaction.isReadOnly())) {
            if (!put.isLoad()) {
                evict(put.key(), put.address());
            }
            return;
        }
        try {
            hold(put, put.miss() == null ? basisOf(put) : put.miss());
        } finally {
            sendIfEnded();
        }
    }

    private Entries.Found basisOf(final Put put) {
        // If the read fails, the older value must not stay.
        evictAtEnd(put.key(), put.address());
        return direct.writer().read(put.address()).withValue(null);
    }

    private synchronized void hold(final Put put, final Entries.Found basis) {
        final boolean fits = bytes + sizeOf(put) <= MAX_BYTES;
        hold(new Pending(put.key(), put.address(), fits ? put : null, basis, isWritten(put.address())));
    }

    private synchronized void hold(final Pending write) {
        final Pending before = pending.put(write.address().name(), write);
        bytes += sizeOf(write.put()) - (before == null ? 0 : sizeOf(before.put()));
    }

    private static long sizeOf(final @Nullable Put put) {
        return put == null ? 0 : (long) put.content().bytes().length + BYTES_PER_PUT;
    }

    @Override
    public synchronized void noteClaim(final Object key, final Entries.Address address) {
        claims.put(address.name(), Pending.removal(key, address));
    }

    @Override
    public void evict(final Object key, final Entries.Address address) {
        evictAtEnd(key, address);
        direct.evict(key, address);
        sendIfEnded();
    }

    void evictAtEnd(final Object key, final Entries.Address address) {
        hold(Pending.removal(key, address));
    }

    @Override
    public void clear() {
        clearAtEnd();
        direct.clear();
        sendIfEnded();
    }

    void clearAtEnd() {
        reset(true);
    }

    private synchronized void reset(final boolean cleared) {
        isCleared = cleared;
        pending.clear();
        claims.clear();
        bytes = 0;
    }

    /** After a rollback, also one to a savepoint, no value is known to be right. */
    synchronized void dropValues() {
        pending.replaceAll((name, write) -> Pending.removal(write.key(), write.address()));
        pending.putAll(claims);
        claims.clear();
        bytes = 0;
    }

    /** Blocks. It throws no failure of a write, since the transaction has ended whatever its caller would conclude. */
    void sendIfEnded() {
        if (!transaction.hasEnded()) {
            return;
        }
        sending.lock();
        try {
            send(takeAll());
        } finally {
            sending.unlock();
        }
    }

    private synchronized Batch takeAll() {
        if (!transaction.isCommitted()) {
            pending.values().removeIf(write -> !write.isWritten());
            dropValues();
        }
        final Batch batch = new Batch(isCleared, List.copyOf(pending.values()));
        reset(false);
        return batch;
    }

    private void send(final Batch batch) {
        final AtomicReference<@Nullable Version> cleared = new AtomicReference<>();
        QuorateException timeout = batch.isCleared() ? failures.ofClear(() -> clearAgain(batch, cleared)) : null;
        for (final Pending write : batch.writes()) {
            if (timeout == null) {
                timeout = run(write, writeFor(write, batch.isCleared(), cleared.get()));
            } else {
                // Each further write would wait as long, while the caller holds its connection to the database.
                final QuorateException cause = timeout;
                direct.writer().evictLater(write.address());
                run(write, () -> {
                    throw cause;
                });
            }
        }
    }

    /** Notes the generation that it ends, which shows whether somebody else has cleared the cache since a put. */
    private void clearAgain(final Batch batch, final AtomicReference<@Nullable Version> cleared) {
        try {
            if (batch.writes().stream().anyMatch(write -> write.put() != null)) {
                cleared.set(direct.writer().generation());
            }
        } finally {
            direct.clear();
        }
    }

    private @Nullable QuorateException run(final Pending write, final Runnable work) {
        return write.put() == null ? failures.ofEvict(write.key(), work) : failures.ofPut(write.put(), work);
    }

    private Runnable writeFor(final Pending write, final boolean followsClear, final @Nullable Version cleared) {
        final Put put = write.put();
        final Entries.Found basis = write.basis();
        // A load after the transaction's own evict or clear may still have come before the change of the data.
        if (put != null && basis != null && (put.miss() == null || !(write.isWritten() || followsClear))) {
            if (!followsClear) {
                return put.miss() == null ? () -> direct.putOrEvict(put, basis) : () -> direct.put(put);
            }
            if (cleared != null && cleared.equals(basis.generation())) {
                return () ->
                        direct.putOrEvict(put, new Entries.Found(direct.writer().generation(), null, basis.version()));
            }
        }
        return write.isWritten() || !followsClear ? () -> direct.evict(write.key(), write.address()) : () -> {};
    }
}
