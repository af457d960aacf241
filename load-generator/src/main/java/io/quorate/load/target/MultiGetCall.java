package io.quorate.load.target;

import io.quorate.CallOptions;
import io.quorate.CallbackQuorateClient;
import io.quorate.OperationCallback;
import io.quorate.engine.OperationView;
import io.quorate.error.QuorateException;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads several keys of a Quorate cluster as its client's {@code getAll} does: a get for each, all at once.
 *
 * <p><b>Threads.</b> Those of a {@link Target.Call}. <b>Allocation.</b> Only for more keys than ever before.
 */
final class MultiGetCall {

    private final CallbackQuorateClient client;
    private final CallOptions options;
    private final Target.Completion completion;
    private final List<Part> parts = new ArrayList<>();
    private int open;
    private @Nullable QuorateException firstError;

    MultiGetCall(final CallbackQuorateClient client, final CallOptions options, final Target.Completion completion) {
        this.client = client;
        this.options = options;
        this.completion = completion;
    }

    void begin(final byte[][] keys, final int count) {
        while (parts.size() < count) {
            parts.add(new Part(parts.size()));
        }
        synchronized (this) {
            open = count;
            firstError = null;
        }
        for (int i = 0; i < count; i++) {
            client.get(keys[i], 0, keys[i].length, options, parts.get(i));
        }
    }

    private void decided(final int position, final OperationView view) {
        final QuorateException error;
        synchronized (this) {
            if (view.error() == null && view.exists()) {
                completion.onVersion(view.timestamp(), view.writerId(), false);
                completion.onValueAt(position, view.bytes(), view.valueOffset(), view.valueLength());
            } else if (firstError == null) {
                firstError = view.error();
            }
            if (--open > 0) {
                return;
            }
            error = firstError;
        }
        completion.onDone(error == null ? Outcome.OK : Outcomes.of(error), error == null ? null : error.getMessage());
    }

    private final class Part implements OperationCallback {

        private final int position;

        Part(final int position) {
            this.position = position;
        }

        @Override
        public void onDecided(final OperationView view) {
            decided(position, view);
        }
    }
}
