package io.quorate.load.internal.engine;

import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.target.Outcome;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Shows a multi-get to the check as one get for each of its keys.
 *
 * <p><b>Threads.</b> One at a time. <b>Allocation.</b> Only for more keys than ever before.
 */
final class MultiGet {

    private final OperationCheck check;
    private final PlannedOperation plan;
    private byte[][] keys = new byte[0][];
    private long[] tokens = new long[0];
    private boolean[] found = new boolean[0];

    MultiGet(final OperationCheck check, final PlannedOperation plan) {
        this.check = check;
        this.plan = plan;
    }

    /** Begins the gets, and returns an array that starts with their keys. */
    byte[][] begin(final long nowNs) {
        final int count = plan.parts();
        if (keys.length < count) {
            keys = new byte[count][];
            tokens = new long[count];
            found = new boolean[count];
        }
        Arrays.fill(found, 0, count, false);
        for (int i = 0; i < count; i++) {
            keys[i] = plan.part(i).key();
            tokens[i] = check.begin(plan.part(i), nowNs);
        }
        return keys;
    }

    /** Ends the get of one key at once, because the check wants a value and its end on one thread. */
    void onValue(final int position, final ByteBuffer source, final int offset, final int length, final long nowNs) {
        found[position] = true;
        check.onValue(plan.part(position), tokens[position], source, offset, length);
        check.onEnd(plan.part(position), tokens[position], Outcome.OK, nowNs);
    }

    /** Ends the gets that have brought no value. Returns how many others there are. */
    int onEnd(final Outcome outcome, final long nowNs) {
        int foundCount = plan.parts();
        for (int i = 0; i < plan.parts(); i++) {
            if (!found[i]) {
                foundCount--;
                check.onEnd(plan.part(i), tokens[i], outcome.isSuccess() ? Outcome.ABSENT : outcome, nowNs);
            }
        }
        return foundCount;
    }
}
