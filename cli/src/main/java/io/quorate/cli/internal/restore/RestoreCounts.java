package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.internal.AtomicNames;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/** Counts what has become of the keys of a restore. A key counts as kept if any replica has a newer version. Thread-safe. */
final class RestoreCounts {

    /** Of two replicas' answers, the later constant counts. */
    private enum Result {
        EQUAL,
        RESTORED,
        KEPT
    }

    private final Map<ByteBuffer, Result> ofBatch = new HashMap<>();
    private final Map<Result, Long> counts = new EnumMap<>(Result.class);

    /** Takes one replica's answer. */
    synchronized void add(final List<PeerEntry> records, final List<RecordImport.Effect> effects) {
        for (int i = 0; i < records.size(); i++) {
            final Result result =
                    switch (effects.get(i)) {
                        case EQUAL -> Result.EQUAL;
                        case STORED -> Result.RESTORED;
                        case KEPT_NEWER -> Result.KEPT;
                    };
            if (!AtomicNames.isPromise(records.get(i).key())) {
                ofBatch.merge(
                        ByteBuffer.wrap(records.get(i).key()), result, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
        }
    }

    /** All replicas have answered. */
    synchronized void endBatch() {
        ofBatch.values().forEach(result -> counts.merge(result, 1L, Long::sum));
        ofBatch.clear();
    }

    synchronized long restored() {
        return counts.getOrDefault(Result.RESTORED, 0L);
    }

    /** What has not taken effect, and why; empty if all has. */
    synchronized String remarks() {
        return part(Result.EQUAL, "had that version already")
                + part(
                        Result.KEPT,
                        "kept a newer write or delete, which a restore never undoes: to go back to a backup, use 'quorate export --backup' and 'quorate import --overwrite'");
    }

    private String part(final Result result, final String words) {
        final Long count = counts.get(result);
        return count == null ? "" : "; " + Numbers.counted(count, "key") + " " + words;
    }
}
