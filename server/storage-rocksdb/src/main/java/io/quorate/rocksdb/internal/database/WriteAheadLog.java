package io.quorate.rocksdb.internal.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * What a log of RocksDB holds: whole writes, and perhaps damage.
 *
 * <p>A log is a row of blocks of 32 KiB. A write is one fragment or several; each has a checksum, a length and a type, and lies in one block. A write
 * begins with the number of its first change and the count of its changes. Numbers continue from write to write.
 *
 * <p>Zeros count as damage, also those of {@code LogPadding} at the end: only what follows tells whether they have replaced a write.
 */
public final class WriteAheadLog {
    public static final int BLOCK_BYTES = 1 << 15;
    public static final int HEADER_BYTES = 7;
    public static final int TYPE_AT = 6;

    private static final int LENGTH_AT = 4;
    private static final int NONE = 0;
    private static final int WHOLE = 1;
    private static final int FIRST = 2;
    private static final int LAST = 4;
    private static final int MASK_ROTATION = 15;
    private static final int MASK_DELTA = 0xa282ead8;

    private final Path file;
    private final byte[] bytes = new byte[BLOCK_BYTES];
    private final ByteBuffer block = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    /** Number and count of the write that is read. */
    private final ByteBuffer head =
            ByteBuffer.allocate(Long.BYTES + Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);

    private long writeAt = -1;
    private long damagedAt = -1;
    private boolean hasWritesBehindDamage;
    private long firstNumber = -1;
    private long endNumber = -1;

    private WriteAheadLog(final Path file) {
        this.file = file;
    }

    /** Reads a log up to the first write behind damage. */
    public static WriteAheadLog read(final Path file) throws IOException {
        final WriteAheadLog log = new WriteAheadLog(file);
        try (FileChannel channel = FileChannel.open(file)) {
            for (long at = 0; at < channel.size() && !log.hasWritesBehindDamage; at += BLOCK_BYTES) {
                fill(log.block.clear(), channel, at);
                log.readBlock(at);
            }
        }
        if (log.writeAt >= 0) {
            log.damage(log.writeAt);
        }
        return log;
    }

    /** Adds a write that is far shorter than a block to a file whose writes are whole. */
    public static void append(final Path file, final byte[] write) throws IOException {
        final int left = BLOCK_BYTES - (int) (Files.size(file) % BLOCK_BYTES);
        // RocksDB skips zeros at the end of a block.
        final int at = left < HEADER_BYTES + write.length ? left : 0;
        final ByteBuffer fragment =
                ByteBuffer.allocate(at + HEADER_BYTES + write.length).order(ByteOrder.LITTLE_ENDIAN);
        fragment.putShort(at + LENGTH_AT, (short) write.length)
                .put(at + TYPE_AT, (byte) WHOLE)
                .put(at + HEADER_BYTES, write)
                .putInt(at, checksum(fragment.array(), at + TYPE_AT, 1 + write.length));
        Files.write(file, fragment.array(), StandardOpenOption.APPEND);
    }

    public Path file() {
        return file;
    }

    /** {@return where the damage begins, in bytes; -1 if all writes are whole} */
    public long damagedAt() {
        return damagedAt;
    }

    /** Whether a write begins behind the damage. */
    public boolean hasWritesBehindDamage() {
        return hasWritesBehindDamage;
    }

    /** {@return the number of the first change; -1 without any whole write} */
    public long firstNumber() {
        return firstNumber;
    }

    /** {@return the number that follows the last change before any damage; -1 without any whole write} */
    public long endNumber() {
        return endNumber;
    }

    private void readBlock(final long blockAt) {
        int at = 0;
        while (at + HEADER_BYTES <= block.limit()) {
            if (!isWhole(block, at)) {
                damage(blockAt + at);
                // The length cannot be trusted, so the next fragment may begin anywhere.
                at++;
                continue;
            }
            final int length = lengthOf(block, at);
            final int type = block.get(at + TYPE_AT);
            if (damagedAt >= 0 && (type == WHOLE || type == FIRST)) {
                hasWritesBehindDamage = true;
                return;
            }
            if (damagedAt < 0) {
                take(type, blockAt + at, at + HEADER_BYTES, length);
            }
            at += HEADER_BYTES + length;
        }
        // A block that is not full ends behind a fragment.
        if (at < block.limit() && block.limit() < BLOCK_BYTES) {
            damage(blockAt + at);
        }
    }

    /** Whether a fragment begins there that fits into the block, and matches its checksum. */
    public static boolean isWhole(final ByteBuffer block, final int at) {
        if (at + HEADER_BYTES > block.limit() || block.get(at + TYPE_AT) == NONE) {
            return false;
        }
        final int length = lengthOf(block, at);
        return at + HEADER_BYTES + length <= block.limit()
                && checksum(block.array(), block.arrayOffset() + at + TYPE_AT, 1 + length) == block.getInt(at);
    }

    /** {@return the length of the fragment that begins there, without its header} */
    public static int lengthOf(final ByteBuffer block, final int at) {
        return Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
    }

    private void take(final int type, final long fragmentAt, final int from, final int length) {
        if (type < WHOLE || type > LAST) {
            // Not part of a write.
            return;
        }
        if (type == WHOLE || type == FIRST) {
            writeAt = fragmentAt;
            head.clear();
        }
        head.put(bytes, from, Math.min(length, head.remaining()));
        if (type == WHOLE || type == LAST) {
            writeAt = -1;
            // The edits of a manifest may be shorter, and have no numbers.
            if (!head.hasRemaining()) {
                final long number = head.getLong(0);
                firstNumber = firstNumber < 0 ? number : firstNumber;
                endNumber = number + head.getInt(Long.BYTES);
            }
        }
    }

    private void damage(final long at) {
        if (damagedAt < 0) {
            damagedAt = writeAt < 0 ? at : writeAt;
        }
    }

    /** As RocksDB stores it: turned and shifted, so that data with checksums inside has no weak ones. */
    private static int checksum(final byte[] bytes, final int from, final int length) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return Integer.rotateRight((int) crc.getValue(), MASK_ROTATION) + MASK_DELTA;
    }

    public static void fill(final ByteBuffer block, final FileChannel file, final long from) throws IOException {
        while (block.hasRemaining() && file.read(block, from + block.position()) >= 0) {
            // Reads may be short.
        }
        block.flip();
    }
}
