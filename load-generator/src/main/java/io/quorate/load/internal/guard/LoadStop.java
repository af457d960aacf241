package io.quorate.load.internal.guard;

import io.quorate.load.internal.verdict.Remark;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Whether a load must stop to protect a server, and why. <b>Threads.</b> Thread-safe, without a lock. */
final class LoadStop {

    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private volatile @Nullable Remark reason;
    private volatile boolean isEnabled;

    LoadStop(final boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    /** Null while the load may go on. */
    @Nullable
    Remark reason() {
        return reason;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it only stops a load
    void onStop(final Runnable action) {
        stopped.thenRun(action);
    }

    /** Harm replaces any other reason. */
    void forHarm(final Remark why) {
        if (isEnabled) {
            reason = why;
            stopped.complete(true);
        }
    }

    void forSpace(final Supplier<Remark> why) {
        if (reason == null) {
            forHarm(why.get());
        }
    }

    /** Ignores later reasons, since they would change a result that has been reported. */
    void disable() {
        isEnabled = false;
    }
}
