package io.quorate.transactions.internal;

import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.UnsupportedException;
import io.quorate.transactions.internal.Cell.Claim;
import io.quorate.transactions.internal.Cell.Commit;
import io.quorate.transactions.internal.Cell.Write;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The bytes of a cell, as {@code docs/internals/transactions.md} lists them. */
public final class CellFormat {
    private static final byte FORMAT = 1;
    private static final int NO_VALUE = -1;
    private static final int ID_BYTES = 2 * Long.BYTES;

    private static final byte NO_CLAIM = 0;
    private static final byte READS = 1;
    private static final byte WRITES = 2;

    private CellFormat() {}

    static byte[] encode(final Cell cell) {
        final Claim claim = cell.claim();
        final ByteBuffer out = ByteBuffer.allocate(
                1 + ID_BYTES + sizeOf(cell.value()) + 1 + (claim == null ? 0 : sizeOf(claim)) + sizeOfCommits(cell));
        put(out.put(FORMAT), cell.stamp());
        put(out, cell.value());
        if (claim == null) {
            out.put(NO_CLAIM);
        } else {
            put(out, claim);
        }
        out.putInt(cell.commits().size());
        for (final Commit commit : cell.commits()) {
            put(out, commit.id());
            out.putInt(commit.others().size());
            commit.others().forEach(key -> put(out, key.bytes()));
        }
        return out.array();
    }

    static int sizeOfCommits(final Cell cell) {
        int size = Integer.BYTES;
        for (final Commit commit : cell.commits()) {
            size += ID_BYTES + Integer.BYTES;
            for (final Key key : commit.others()) {
                size += sizeOf(key.bytes());
            }
        }
        return size;
    }

    private static int sizeOf(final Claim claim) {
        final Write write = claim.write();
        return 2 * ID_BYTES
                + sizeOf(claim.primary().bytes())
                + 2 * Integer.BYTES
                + (write == null ? 0 : sizeOf(write.value()));
    }

    static int sizeOf(final byte @Nullable [] bytes) {
        return Integer.BYTES + (bytes == null ? 0 : bytes.length);
    }

    private static void put(final ByteBuffer out, final Claim claim) {
        final Write write = claim.write();
        put(out.put(write == null ? READS : WRITES), claim.id());
        put(out, claim.primary().bytes());
        put(out, claim.primaryStamp());
        out.putInt(claim.ageMs()).putInt(claim.graceMs());
        if (write != null) {
            put(out, write.value());
        }
    }

    private static void put(final ByteBuffer out, final UUID id) {
        out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    private static void put(final ByteBuffer out, final byte @Nullable [] bytes) {
        if (bytes == null) {
            out.putInt(NO_VALUE);
        } else {
            out.putInt(bytes.length).put(bytes);
        }
    }

    /** The key is only for the message. */
    public static Cell decode(final Key key, final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            require(in.get() == FORMAT);
            final Cell cell = new Cell(idIn(in), valueIn(in), claimIn(in), listIn(in, () -> commitIn(in)));
            require(!in.hasRemaining());
            return cell;
        } catch (final BufferUnderflowException | IllegalArgumentException e) {
            throw new UnsupportedException(
                    "transactional " + key + " is damaged, or of a later release: upgrade this client",
                    new ErrorDetails(Outcome.NOT_APPLIED, null, false, List.of(), e));
        }
    }

    private static @Nullable Claim claimIn(final ByteBuffer in) {
        final byte kind = in.get();
        require(kind >= NO_CLAIM && kind <= WRITES);
        return kind == NO_CLAIM
                ? null
                : new Claim(
                        idIn(in),
                        keyIn(in),
                        idIn(in),
                        in.getInt(),
                        in.getInt(),
                        kind == READS ? null : new Write(valueIn(in)));
    }

    private static Commit commitIn(final ByteBuffer in) {
        return new Commit(idIn(in), listIn(in, () -> keyIn(in)));
    }

    private static <T> List<T> listIn(final ByteBuffer in, final Supplier<T> element) {
        final List<T> list = new ArrayList<>();
        for (int left = checked(in.getInt(), in); left > 0; left--) {
            list.add(element.get());
        }
        return list;
    }

    private static UUID idIn(final ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    private static Key keyIn(final ByteBuffer in) {
        return new Key(bytesIn(in, in.getInt()));
    }

    private static byte @Nullable [] valueIn(final ByteBuffer in) {
        final int length = in.getInt();
        return length == NO_VALUE ? null : bytesIn(in, length);
    }

    private static byte[] bytesIn(final ByteBuffer in, final int length) {
        final byte[] bytes = new byte[checked(length, in)];
        in.get(bytes);
        return bytes;
    }

    private static int checked(final int count, final ByteBuffer in) {
        require(count >= 0 && count <= in.remaining());
        return count;
    }

    private static void require(final boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("the bytes are no cell of format " + FORMAT);
        }
    }
}
