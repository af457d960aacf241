package io.quorate.rocksdb.internal.folder;

import io.quorate.rocksdb.internal.database.WriteAheadLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Fragments of a log or manifest to which damage has given the type of a recycled log. No store recycles its logs, and RocksDB must never meet such a
 * fragment: it reads the same header for ever, before it looks at the checksum. One flipped bit is enough for that.
 *
 * <p>RocksDB drops the rest of a block at its first damage, so only the first damaged fragment of each block counts.
 */
final class RecycledFragments {
    private static final Set<Integer> TYPES = Set.of(5, 6, 7, 8, 11, 131);

    /** Not zero, which RocksDB may skip as padding instead of ending its replay. */
    private static final byte UNUSED_TYPE = 127;

    private RecycledFragments() {}

    static boolean areIn(final Path file) throws IOException {
        return !typesIn(file).isEmpty();
    }

    /** Makes ordinary damage of them. They stay damaged, so a crash in between changes no verdict. */
    static void replaceTypesIn(final Path file) throws IOException {
        final List<Long> types = typesIn(file);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (final long at : types) {
                channel.write(ByteBuffer.wrap(new byte[] {UNUSED_TYPE}), at);
            }
            channel.force(false);
        }
    }

    /** {@return where their types are, in bytes} */
    private static List<Long> typesIn(final Path file) throws IOException {
        final List<Long> types = new ArrayList<>();
        final ByteBuffer block = ByteBuffer.allocate(WriteAheadLog.BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        try (FileChannel channel = FileChannel.open(file)) {
            for (long blockAt = 0; blockAt < channel.size(); blockAt += WriteAheadLog.BLOCK_BYTES) {
                WriteAheadLog.fill(block.clear(), channel, blockAt);
                int at = 0;
                while (WriteAheadLog.isWhole(block, at)) {
                    at += WriteAheadLog.HEADER_BYTES + WriteAheadLog.lengthOf(block, at);
                }
                final int typeAt = at + WriteAheadLog.TYPE_AT;
                if (typeAt < block.limit() && TYPES.contains(Byte.toUnsignedInt(block.get(typeAt)))) {
                    types.add(blockAt + typeAt);
                }
            }
        }
        return types;
    }
}
