package io.quorate.scan.internal;

import io.quorate.transport.internal.fields.PageTerms;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The cursor that a program gets: a place on the ring, and checksums of the scan and of the cluster that it belongs to.
 *
 * @param marks null in a cursor of format 1, which has only the place
 */
public record ScanCursor(long token, @Nullable Marks marks) {
    private static final Pattern FORMAT = Pattern.compile("2-([0-9a-f]{16})-([0-9a-f]{8})([0-9a-f]{8})");

    /** The checksums. */
    public record Marks(int scan, int cluster) {}

    public static ScanCursor parse(final String text) {
        final Matcher parts = FORMAT.matcher(text);
        return parts.matches()
                ? new ScanCursor(
                        HexFormat.fromHexDigitsToLong(parts.group(1)),
                        new Marks(HexFormat.fromHexDigits(parts.group(2)), HexFormat.fromHexDigits(parts.group(3))))
                : new ScanCursor(TokenSpan.tokenOf(text), null);
    }

    static String text(final long token, final int scanMark, final int clusterMark) {
        final HexFormat hex = HexFormat.of();
        return "2-" + hex.toHexDigits(token) + "-" + hex.toHexDigits(scanMark) + hex.toHexDigits(clusterMark);
    }

    /** Whether it wants values does not count, since it finds the same keys. */
    static int markOf(final ScanQuery query, final TokenSpan part) {
        return checksumOf(ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES + query.prefix().length)
                .putInt(query.wants() & ~PageTerms.VALUES)
                .putLong(part.first())
                .putLong(part.last())
                .put(query.prefix()));
    }

    static int markOf(final @Nullable UUID cluster) {
        return cluster == null
                ? 0
                : checksumOf(ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(cluster.getMostSignificantBits())
                        .putLong(cluster.getLeastSignificantBits()));
    }

    private static int checksumOf(final ByteBuffer written) {
        final CRC32C sum = new CRC32C();
        sum.update(written.flip());
        return (int) sum.getValue();
    }
}
