package io.quorate.cli.internal.cluster;

import io.quorate.node.internal.message.RepairScope;
import io.quorate.node.internal.message.RepairState;
import io.quorate.server.grpc.internal.calls.RepairCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Has one node repair itself. */
final class Repairs {
    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);
    static final long POLL_INTERVAL_MS = 500;

    private Repairs() {}

    /** Waits for a repair that starts after this call. One that is already running may be past the missing keys. */
    static RepairState run(final RepairCalls calls, final RepairScope scope) throws IOException, InterruptedException {
        final RepairState before = calls.ask(scope, ANSWER_TIMEOUT);
        final long wantedCount = before.endedCount() + (before.isRunning() ? 2 : 1);
        while (true) {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
            final RepairState state = calls.ask(null, ANSWER_TIMEOUT);
            if (state.endedCount() < before.endedCount()) {
                throw new IOException("the node has been restarted meanwhile");
            }
            // Another caller may have started a repair of a different range first.
            if (state.endedCount() >= wantedCount && state.scope().equals(scope)) {
                return state;
            }
            if (!state.isRunning()) {
                calls.ask(scope, ANSWER_TIMEOUT);
            }
        }
    }
}
