package io.quorate.node.internal.pull;

import io.quorate.node.HashTree;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.KeyDigest;
import io.quorate.node.internal.store.TreeLeaves;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A range that a {@link StorePull} has yet to get.
 *
 * @param range the range
 * @param step what to do with it next
 */
record PullTask(Range range, Step step) {

    /**
     * From coarse to fine: {@code TREE, LEAF, READ} between stores with a {@link HashTree}, otherwise {@code MANY, FEW,
     * READ}.
     */
    public enum Step {
        TREE(0),
        LEAF(4),
        MANY(KeyDigest.MAX_KEYS),
        FEW(8),
        READ(0);

        /** How many keys one digest stands for, if keys are scanned. */
        final int keysPerDigest;

        Step(final int keysPerDigest) {
            this.keysPerDigest = keysPerDigest;
        }
    }

    /**
     * The tasks that compare a range by hash trees. The edges of the range cut through leaves, so their keys are
     * scanned.
     */
    static List<PullTask> byTree(final Range range) {
        if (TreeLeaves.leafCount(range) == 0) {
            return List.of(new PullTask(range, Step.MANY));
        }
        final Range leaves = TreeLeaves.cut(range, 1).get(0);
        return Stream.of(
                        new PullTask(new Range(range.start(), leaves.start()), Step.MANY),
                        new PullTask(leaves, Step.TREE),
                        new PullTask(new Range(leaves.end(), range.end()), Step.MANY))
                .filter(task -> !Arrays.equals(task.range.start(), task.range.end()))
                .toList();
    }
}
