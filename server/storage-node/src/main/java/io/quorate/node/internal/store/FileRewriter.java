package io.quorate.node.internal.store;

import java.util.concurrent.CompletableFuture;

/** An engine on disk, whose files keep a value after it was replaced or dropped. */
public interface FileRewriter {
    /**
     * Rewrites the files in the background. The future succeeds once none has a value that was replaced or dropped before this call. Otherwise it
     * fails with a message for operators.
     */
    CompletableFuture<Boolean> rewriteFiles();
}
