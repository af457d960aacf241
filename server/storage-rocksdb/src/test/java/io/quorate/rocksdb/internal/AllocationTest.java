package io.quorate.rocksdb.internal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.SyncMode;
import io.quorate.transport.ReplicaRequest;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a request to a node with its data on disk allocates, on all threads together. */
@Timeout(120)
class AllocationTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int MAX_BYTES = 8;
    private static final int CALLS = 5_000;
    private static final int ROUNDS = 8;
    private static final int VALUE_BYTES = 100;

    private final NodeRequest request = new NodeRequest();
    private final NodeReply reply = new NodeReply();
    private final Sink sink = new Sink();

    @TempDir
    private Path temp;

    @Test
    void shouldHardlyAllocateWhenItReadsAndOverwrites() throws Exception {
        try (Stores store = Stores.open(temp.resolve("data"), SyncMode.NONE)) {
            assertHardlyAllocates(store, ReplicaRequest.STORE, VALUE_BYTES);
            assertHardlyAllocates(store, ReplicaRequest.READ, 0);
        }
    }

    private void assertHardlyAllocates(final Stores store, final byte kind, final int valueBytes) {
        final ByteBuffer key = ByteBuffer.wrap(Stores.bytes("key"));
        final ByteBuffer value = ByteBuffer.allocate(valueBytes);
        long fewest = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            final long before = allocated();
            for (int i = 1; i <= CALLS; i++) {
                request.begin(kind).version((long) round * CALLS + i, 1).keyAndValue(key, value);
                sink.isWaiting = true;
                store.node.handle(request, reply, sink);
                while (sink.isWaiting) {
                    Thread.onSpinWait();
                }
            }
            // The compilers may still be at work in the first rounds.
            fewest = Math.min(fewest, (allocated() - before) / CALLS);
        }
        final long bytes = fewest;
        assertTrue(bytes <= MAX_BYTES, () -> bytes + " bytes for each request of kind " + kind);
    }

    private static long allocated() {
        long sum = 0;
        for (final long bytes : THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds())) {
            sum += Math.max(0, bytes);
        }
        return sum;
    }

    private static final class Sink implements ReplySink {
        private volatile boolean isWaiting;

        @Override
        public void onReply(final NodeReply answered) {
            isWaiting = false;
        }

        @Override
        public void onFailure(final NodeReply failed, final int fate, final int code, final @Nullable String detail) {
            throw new AssertionError(detail);
        }
    }
}
