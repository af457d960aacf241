package io.quorate.scan.internal;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.ring.FoundCluster;
import io.quorate.engine.internal.scan.Scans;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A walk for a program, which takes and gives only cursors of its own scan. Any other would skip keys in silence. */
public final class CursorWalk implements Walk {
    private final Calls calls;
    private final Walk walk;
    private final int scanMark;
    private final ScanCursor.@Nullable Marks given;

    public CursorWalk(
            final Calls calls, final ScanQuery query, final TokenSpan part, final @Nullable ScanCursor after) {
        this.calls = calls;
        this.scanMark = ScanCursor.markOf(query, part);
        this.given = after == null ? null : after.marks();
        if (given != null && given.scan() != scanMark) {
            throw new IllegalArgumentException(
                    "the cursor belongs to another scan: resume with the same prefix, part and kind of key, or start without a cursor");
        }
        this.walk = Walk.start(calls, query, after == null ? part : part.from(after.token()));
    }

    @Override
    public CompletableFuture<Step> next() {
        return walk.next().thenApply(this::marked);
    }

    /** A client surely knows its cluster only once that has answered. */
    private Step marked(final Step step) {
        final String place = step.cursor();
        if (place == null && given == null) {
            return step;
        }
        final int clusterMark = ScanCursor.markOf(clusterId());
        if (given != null && given.cluster() != clusterMark) {
            throw new IllegalArgumentException(
                    "the cursor belongs to another cluster: start the scan without a cursor");
        }
        return place == null
                ? step
                : new Step(
                        step.keys(),
                        step.passedOver(),
                        step.isLast(),
                        ScanCursor.text(TokenSpan.tokenOf(place), scanMark, clusterMark));
    }

    private @Nullable UUID clusterId() {
        final Scans.OwnCluster own = calls.engine().parts().scans().ownCluster();
        final FoundCluster found = calls.engine().parts().rings().found();
        return own != null ? own.id() : found == null ? null : found.history();
    }

    @Override
    public void close() {
        walk.close();
    }
}
