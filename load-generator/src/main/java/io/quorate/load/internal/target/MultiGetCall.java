package io.quorate.load.internal.target;

import io.quorate.AsyncQuorateClient;
import io.quorate.CallOptions;
import io.quorate.GetResult;
import io.quorate.KeyResult;
import io.quorate.error.QuorateException;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A read of several keys, by the batch that an application would use. It fails if one of its keys does. */
final class MultiGetCall implements BiConsumer<@Nullable List<KeyResult<GetResult>>, @Nullable Throwable> {

    private final AsyncQuorateClient client;
    private final CallOptions options;
    private final Target.Completion completion;

    MultiGetCall(final AsyncQuorateClient client, final CallOptions options, final Target.Completion completion) {
        this.client = client;
        this.options = options;
        this.completion = completion;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the completion gets every end
    void begin(final byte[][] keys, final int count) {
        client.getAllBytes(Arrays.asList(keys).subList(0, count), options).whenComplete(this);
    }

    @Override
    public void accept(final @Nullable List<KeyResult<GetResult>> results, final @Nullable Throwable fault) {
        if (results == null) {
            completion.onDone(Outcome.FAULT, String.valueOf(fault));
            return;
        }
        QuorateException error = null;
        for (int position = 0; position < results.size(); position++) {
            final GetResult found = results.get(position).result();
            if (found != null && found.found()) {
                report(position, found);
            } else if (error == null) {
                error = results.get(position).error();
            }
        }
        completion.onDone(error == null ? Outcome.OK : Outcomes.of(error), error == null ? null : error.getMessage());
    }

    private void report(final int position, final GetResult found) {
        final Version version = Objects.requireNonNull(found.version());
        final byte[] value = Objects.requireNonNull(found.value());
        completion.onVersion(version.timestamp(), version.writerId(), false);
        completion.onValueAt(position, ByteBuffer.wrap(value), 0, value.length);
    }
}
