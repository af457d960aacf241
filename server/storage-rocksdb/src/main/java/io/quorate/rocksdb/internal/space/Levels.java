package io.quorate.rocksdb.internal.space;

import io.quorate.rocksdb.internal.database.Database;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/** The sorted files of a database at one moment, and how much space their compactions may take. */
final class Levels {
    private final List<LevelMetaData> levels;
    private final List<NavigableMap<byte[], SstFileMetaData>> byLastKey = new ArrayList<>();
    private final int base;

    Levels(final Database database) throws RocksDBException {
        levels = database.db().getColumnFamilyMetaData().levels();
        base = (int) database.db().getLongProperty("rocksdb.base-level");
        for (final LevelMetaData level : levels) {
            final NavigableMap<byte[], SstFileMetaData> files = new TreeMap<>(Arrays::compareUnsigned);
            level.files().forEach(file -> files.put(file.largestKey(), file));
            byLastKey.add(files);
        }
    }

    /** The level into which level 0 is compacted. */
    int base() {
        return base;
    }

    int last() {
        return levels.size() - 1;
    }

    /** Those of level 0 come newest first. */
    List<SstFileMetaData> files(final int level) {
        return levels.get(level).files();
    }

    long bytes(final int level) {
        return levels.get(level).size();
    }

    /** All above the last level. They may hide as many bytes of overwritten values. */
    long upperBytes() {
        return levels.subList(0, last()).stream().mapToLong(LevelMetaData::size).sum();
    }

    long largestFileBytes() {
        return levels.stream()
                .flatMap(level -> level.files().stream())
                .mapToLong(SstFileMetaData::size)
                .max()
                .orElse(0);
    }

    boolean isCompacting() {
        return levels.stream().flatMap(level -> level.files().stream()).anyMatch(SstFileMetaData::beingCompacted);
    }

    /** The files of the next level that a compaction of this file rewrites. */
    List<SstFileMetaData> below(final int level, final SstFileMetaData file) {
        final List<SstFileMetaData> found = new ArrayList<>();
        if (level < last()) {
            for (final SstFileMetaData other :
                    byLastKey.get(level + 1).tailMap(file.smallestKey()).values()) {
                if (Arrays.compareUnsigned(other.smallestKey(), file.largestKey()) > 0) {
                    break;
                }
                found.add(other);
            }
        }
        return found;
    }

    long compactionBytes(final int level, final SstFileMetaData file) {
        return file.size() + bytesOf(below(level, file));
    }

    long largestCompactionBytes() {
        long largest = bytes(0) + bytes(base);
        for (int level = base; level <= last(); level++) {
            for (final SstFileMetaData file : files(level)) {
                largest = Math.max(largest, compactionBytes(level, file));
            }
        }
        return largest;
    }

    static long bytesOf(final Collection<SstFileMetaData> files) {
        return files.stream().mapToLong(SstFileMetaData::size).sum();
    }
}
