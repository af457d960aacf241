package io.quorate.node.internal.message;

/**
 * The latest compaction that an operator has asked a node for.
 *
 * @param id as the operator has chosen it; 0 if there was none since the node started
 * @param problem why it has failed; empty while it runs, and after a success
 */
public record CompactionState(long id, boolean isRunning, String problem) {
    public static final CompactionState NONE = new CompactionState(0, false, "");
}
