package io.quorate.cli.internal.restore;

import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import java.util.ArrayList;
import java.util.List;

/** The records of one call to a node, within the size of a message that it takes. Not thread-safe. */
final class RecordBatch {

    private static final int MAX_BYTES = 512 << 10;

    /** The space that every node allows in a message in addition to its longest value. */
    private static final int SPARE_BYTES = 32 << 10;

    /** The bytes of a record's version, lengths and field tags. */
    private static final int RECORD_OVERHEAD_BYTES = 40;

    private final long maxBytes;
    private List<PeerEntry> records = new ArrayList<>();
    private long bytes;

    RecordBatch(final int maxValueBytes) {
        this.maxBytes = Math.min(MAX_BYTES, (long) maxValueBytes + SPARE_BYTES);
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    boolean hasCapacityFor(final PeerEntry record) {
        return isEmpty() || (records.size() < RecordImport.MAX_RECORDS && bytes + sizeOf(record) <= maxBytes);
    }

    void add(final PeerEntry record) {
        records.add(record);
        bytes += sizeOf(record);
    }

    List<PeerEntry> take() {
        final List<PeerEntry> taken = records;
        records = new ArrayList<>();
        bytes = 0;
        return taken;
    }

    private static long sizeOf(final PeerEntry record) {
        return (long) record.key().length + record.value().length + RECORD_OVERHEAD_BYTES;
    }
}
