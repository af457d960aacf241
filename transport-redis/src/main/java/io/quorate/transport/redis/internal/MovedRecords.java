package io.quorate.transport.redis.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Deletes a member's copies of plain keys that have moved to others. No delete of a client would ever free them. */
final class MovedRecords {
    /** The highest timestamp, since scripts compare them without a sign. */
    private static final long ANY_AGE = -1;

    private MovedRecords() {}

    /** Fails once a later change, which may give keys back to the member, has fenced it. */
    static void delete(final Server member, final Placement placement) throws IOException, InterruptedException {
        String cursor = StoreFiller.FIRST_PAGE;
        do {
            final StoreFiller.Page page =
                    DeadRecords.list(member, cursor, placement.pattern(RecordNames.PLAIN), ANY_AGE);
            final ByteBuffer records = page.records();
            final List<byte[]> moved = new ArrayList<>();
            while (records.hasRemaining()) {
                final byte[] name = ExpiredValues.next(records);
                records.position(records.position() + Long.BYTES);
                if (RecordNames.PLAIN.includes(name)
                        && !placement.replicasOf(name).contains(member.node().name())) {
                    moved.add(name);
                }
            }
            if (!moved.isEmpty() && DeadRecords.delete(member, moved, ANY_AGE) < 0) {
                member.refuseIf("the user may not delete keys: grant +del");
            }
            cursor = page.cursor();
        } while (!cursor.equals(StoreFiller.FIRST_PAGE));
    }
}
