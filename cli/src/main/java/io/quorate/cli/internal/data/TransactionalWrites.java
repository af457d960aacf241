package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import io.quorate.transactions.internal.Cells;
import io.quorate.transactions.internal.Deadline;
import io.quorate.transactions.internal.Key;
import io.quorate.transactions.internal.Run;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Changes transactional keys, each by a transaction of its own. */
final class TransactionalWrites {
    /**
     * What a transaction has done.
     *
     * @param before the value that it has found; null if there was none
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Result(boolean isWritten, byte @Nullable [] before) {}

    private final Cells cells;
    private final long timeoutNs;

    TransactionalWrites(final QuorateClient client) {
        this.cells = new Cells(ClientAccess.callsOf(client));
        this.timeoutNs = Math.max(Pipeline.RETRY_NS, cells.calls().requestTimeoutNs());
    }

    /** Writes a value, or with null deletes the key, if a condition holds for its present value. */
    CompletableFuture<Result> writeIf(
            final byte[] name, final byte @Nullable [] value, final Predicate<byte @Nullable []> condition) {
        final Key key = new Key(name);
        return new Run(cells, new Deadline(cells.calls().env(), timeoutNs))
                .repeat(work -> work.read(List.of(key)).thenApply(read -> {
                    final byte[] before = work.valueOf(key);
                    final boolean holds = condition.test(before);
                    if (holds) {
                        work.write(key, value);
                    }
                    return new Result(holds, before);
                }));
    }
}
