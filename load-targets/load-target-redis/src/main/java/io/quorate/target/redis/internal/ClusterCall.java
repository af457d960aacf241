package io.quorate.target.redis.internal;

import io.quorate.target.NodeListener;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A Redis Cluster refuses an {@code MGET} across hash slots. So a multi-get is a {@code GET} of each key, all at once. */
final class ClusterCall extends RoutedCall {
    private final Target.Completion completion;
    private final Function<Target.Completion, RoutedCall> newPart;
    private final List<RoutedCall> parts = new ArrayList<>();
    private int open;
    private Outcome outcome = Outcome.OK;
    private @Nullable String message;

    ClusterCall(
            final Routes routes,
            final NodeListener listener,
            final int number,
            final long timeoutNs,
            final Target.Completion completion) {
        super(routes, listener, number, timeoutNs, completion);
        this.completion = completion;
        this.newPart = part -> new RoutedCall(routes, listener, number, timeoutNs, part);
    }

    @Override
    public void multiGet(final byte[][] keys, final int count) {
        while (parts.size() < count) {
            parts.add(newPart.apply(new Part(parts.size())));
        }
        synchronized (this) {
            open = count;
            outcome = Outcome.OK;
            message = null;
        }
        for (int i = 0; i < count; i++) {
            parts.get(i).get(keys[i]);
        }
    }

    /** Parts end on any thread: one without a connection ends on the caller's. */
    private final class Part implements Target.Completion {
        private final int position;

        Part(final int position) {
            this.position = position;
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            synchronized (ClusterCall.this) {
                completion.onValueAt(position, source, offset, length);
            }
        }

        @Override
        public void onDone(final Outcome own, final @Nullable String detail) {
            synchronized (ClusterCall.this) {
                if (!own.isSuccess()) {
                    outcome = own;
                    message = detail;
                }
                if (--open > 0) {
                    return;
                }
            }
            completion.onDone(outcome, message);
        }
    }
}
