package io.quorate.load.internal.target;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A target's documents, for the work around a load: its gets and puts are atomic updates.
 *
 * <p>So a get is linearizable, whatever the target promises. And a put that has timed out cannot arrive after its repetition, and undo
 * the first updates of the load.
 */
public final class DocumentTarget extends ForwardingTarget {

    /** Wraps a target that {@linkplain Target#hasDocuments has documents}. */
    public DocumentTarget(final Target inner) {
        super(inner);
    }

    @Override
    public Call newCall(final Completion completion) {
        final Call reader = super.newCall(completion);
        final Call writer = super.newCall(new WithoutValues(completion));
        return new Call() {
            @Override
            public void get(final byte[] key) {
                reader.update(key, present -> present);
            }

            @Override
            public void put(final byte[] key, final byte[] value, final int valueLength) {
                final byte[] own = Arrays.copyOf(value, valueLength);
                writer.update(key, present -> own);
            }

            @Override
            public void delete(final byte[] key) {
                writer.delete(key);
            }
        };
    }

    private record WithoutValues(Completion completion) implements Completion {
        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            // A put does not tell what it has replaced.
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            completion.onDone(outcome.isSuccess() ? Outcome.OK : outcome, message);
        }
    }
}
