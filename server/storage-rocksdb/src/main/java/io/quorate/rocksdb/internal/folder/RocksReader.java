package io.quorate.rocksdb.internal.folder;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.StoreLabel;
import io.quorate.node.internal.StoreReader;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.rocksdb.internal.database.DamagedRecordException;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.StoreErrors;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.transport.ReplicaReply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads the records of a folder without changing it. */
public final class RocksReader implements StoreReader {
    /** Little, since the backups of all members are open at once, and each block is read once. */
    private static final long MEMORY_BYTES = 32L << 20;

    private static final long LAST_TOKEN = -1;

    private final StoreFolder folder;
    /** Null if nothing can be read. */
    private final @Nullable Database database;

    private final List<String> losses;
    /** Null if the caller closes folder and database. */
    private final @Nullable Verdict verdict;

    private final StoreLabel label;
    private final StoredRecord record = new StoredRecord();
    private DamageListener listener = (first, last, problem) -> {};
    /** Null at the end. */
    private @Nullable RocksIterator at;
    /** All tokens below it have been read. */
    private long token;

    private RocksReader(
            final StoreFolder folder,
            final @Nullable Database database,
            final List<String> losses,
            final @Nullable Verdict verdict) {
        this.folder = folder;
        this.database = database;
        this.losses = losses;
        this.verdict = verdict;
        this.label = StoreLabels.of(folder.path(), folder.identity());
    }

    /** Reads whatever a store has left, also one that no node would start from. */
    public static RocksReader open(final Path path) throws IOException {
        final StoreFolder folder = StoreFolder.openUnused(path);
        Verdict verdict = null;
        try {
            verdict = folder.prove(MEMORY_BYTES);
            final Salvage salvage = Salvage.of(verdict);
            return new RocksReader(folder, salvage.database(), salvage.losses(), verdict);
        } catch (final IOException | RuntimeException e) {
            if (verdict != null) {
                verdict.close();
            }
            folder.close();
            throw e;
        }
    }

    /** Reads a folder that the caller has opened. The caller closes folder and database, after this reader. */
    static RocksReader of(final StoreFolder folder, final Database database) {
        return new RocksReader(folder, database, List.of(), null);
    }

    /** The token under which the last record is stored. */
    long token() {
        return token;
    }

    @Override
    public StoreLabel label() {
        return label;
    }

    @Override
    public void seek(final byte[] start, final DamageListener newListener) {
        listener = newListener;
        losses.forEach(loss -> listener.onDamage(0, LAST_TOKEN, loss));
        if (database != null) {
            moveTo(start.length < Long.BYTES ? Arrays.copyOf(start, Long.BYTES) : start);
        }
    }

    @Override
    public @Nullable PeerEntry next() throws IOException {
        for (RocksIterator here = at; here != null; here = at) {
            if (!here.isValid()) {
                endOrSkipDamage(here);
                continue;
            }
            final byte[] place = here.key();
            final byte[] bytes = here.value();
            here.next();
            token = tokenOf(place);
            try {
                record.check(ByteBuffer.wrap(place), ByteBuffer.wrap(bytes));
            } catch (final DamagedRecordException e) {
                listener.onDamage(token, token, "a record " + e.getMessage());
                continue;
            }
            if (record.state() != ReplicaReply.ABSENT) {
                return new PeerEntry(
                        RingPlace.keyOf(place),
                        record.state() == ReplicaReply.TOMBSTONE,
                        record.timestamp(),
                        record.writerId(),
                        Arrays.copyOfRange(bytes, record.valueAt(), bytes.length));
            }
        }
        return null;
    }

    @Override
    public boolean isMisplaced(final long expected) {
        return token != expected;
    }

    /** An iterator that meets damage ends as if there were no more keys. */
    private void endOrSkipDamage(final RocksIterator ended) throws IOException {
        try {
            ended.status();
            closeIterator();
        } catch (final RocksDBException e) {
            if (!StoreErrors.isDamage(e) && !StoreErrors.isFailedRead(e)) {
                throw new IOException(folder.path() + " cannot be read: " + e.getMessage(), e);
            }
            final long last = lastDamagedToken();
            listener.onDamage(token, last, String.valueOf(e.getMessage()));
            if (last == LAST_TOKEN) {
                closeIterator();
            } else {
                moveTo(RingPlace.of(last + 1));
            }
        }
    }

    /** Steps ever further until a token can be read, then halves the last step. */
    private long lastDamagedToken() {
        long damaged = token;
        long readable = damaged;
        for (long step = 1; readable == damaged; step = Math.max(step, step << 1)) {
            if (damaged == LAST_TOKEN) {
                return LAST_TOKEN;
            }
            readable = Long.compareUnsigned(step, LAST_TOKEN - damaged) < 0 ? damaged + step : LAST_TOKEN;
            if (!isReadable(readable)) {
                damaged = readable;
            }
        }
        while (readable - damaged != 1) {
            final long middle = damaged + ((readable - damaged) >>> 1);
            if (isReadable(middle)) {
                readable = middle;
            } else {
                damaged = middle;
            }
        }
        return damaged;
    }

    private boolean isReadable(final long from) {
        try (RocksIterator probe = newIterator()) {
            probe.seek(RingPlace.of(from));
            probe.status();
            return true;
        } catch (final RocksDBException e) {
            return false;
        }
    }

    private void moveTo(final byte[] place) {
        closeIterator();
        token = tokenOf(place);
        final RocksIterator moved = newIterator();
        moved.seek(place);
        at = moved;
    }

    private RocksIterator newIterator() {
        final Database open = Objects.requireNonNull(database, "only a database has keys");
        return open.db().newIterator(open.uncached());
    }

    private static long tokenOf(final byte[] place) {
        return ByteBuffer.wrap(place).getLong();
    }

    private void closeIterator() {
        if (at != null) {
            at.close();
            at = null;
        }
    }

    @Override
    public void close() {
        closeIterator();
        if (verdict != null) {
            try (folder) {
                verdict.close();
            }
        }
    }
}
