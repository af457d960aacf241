package io.quorate.rocksdb;

import io.quorate.node.PeerEntry;
import io.quorate.node.RingPlace;
import io.quorate.node.StoreLabel;
import io.quorate.node.StoreReader;
import io.quorate.transport.ReplicaReply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the records of a folder without changing it. */
final class RocksReader implements StoreReader {
    private static final Logger LOG = LoggerFactory.getLogger(RocksReader.class);
    /** Little, since the backups of all members are open at once, and each block is read once. */
    private static final long MEMORY_BYTES = 32L << 20;

    private static final long LAST_TOKEN = -1;

    private final StoreFolder folder;
    private final Database database;
    private final ReadOptions options;
    private final StoreLabel label;
    /** Why keys may be missing anywhere. */
    private final List<String> losses = new ArrayList<>();

    private final StoredRecord record = new StoredRecord();
    private DamageListener listener = (first, last, problem) -> {};
    /** Null at the end. */
    private @Nullable RocksIterator at;
    /** All tokens below it have been read. */
    private long token;

    private RocksReader(final StoreFolder folder, final Database database) {
        this.folder = folder;
        this.database = database;
        this.options = database.own(new ReadOptions().setFillCache(false));
        this.label = StoreLabels.of(folder.path(), folder.identity());
    }

    static RocksReader open(final Path path) throws IOException {
        final StoreFolder folder = StoreFolder.openUnused(path);
        RocksReader reader = null;
        boolean ok = false;
        try {
            reader = new RocksReader(folder, Database.open(folder.database(), Database.Access.READ_ONLY, MEMORY_BYTES));
            reader.findLosses();
            ok = true;
            return reader;
        } catch (final RocksDBException e) {
            throw StoreFolder.cannotOpen(path, e);
        } finally {
            if (!ok && reader != null) {
                reader.close();
            } else if (!ok) {
                folder.close();
            }
        }
    }

    /** Reads a folder that the caller has opened. The caller closes folder and database, after {@link #closeIterator}. */
    static RocksReader of(final StoreFolder folder, final Database database) {
        return new RocksReader(folder, database);
    }

    /** The token under which the last record is stored. */
    long token() {
        return token;
    }

    private void findLosses() throws IOException {
        folder.checkLogs(losses::add);
        try {
            final long boots = StoreSummary.read(database.db()).bootCount();
            if (boots < folder.identity().bootCount()) {
                losses.add("its database is from start " + boots + " of the node, older than " + StoreIdentity.FILE);
            }
        } catch (final RocksDBException | DamagedRecordException e) {
            // The keys that share its block are reported when they are read.
            LOG.debug("the count of starts in {} cannot be read", folder.path(), e);
        }
    }

    @Override
    public StoreLabel label() {
        return label;
    }

    @Override
    public void seek(final byte[] start, final DamageListener newListener) {
        listener = newListener;
        losses.forEach(loss -> listener.onDamage(0, LAST_TOKEN, loss));
        final byte[] place = start.length < Long.BYTES ? Arrays.copyOf(start, Long.BYTES) : start;
        moveTo(place);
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
            if (!DamageMark.isDamage(e)) {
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
        try (RocksIterator probe = database.db().newIterator(options)) {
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
        final RocksIterator moved = database.db().newIterator(options);
        moved.seek(place);
        at = moved;
    }

    private static long tokenOf(final byte[] place) {
        return ByteBuffer.wrap(place).getLong();
    }

    void closeIterator() {
        if (at != null) {
            at.close();
            at = null;
        }
    }

    @Override
    public void close() {
        closeIterator();
        database.close();
        folder.close();
    }
}
