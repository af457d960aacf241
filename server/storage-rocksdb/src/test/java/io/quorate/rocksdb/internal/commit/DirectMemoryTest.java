package io.quorate.rocksdb.internal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeReply;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.testkit.TestRequest;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Only a garbage collection frees direct buffers. So all that a store has ever allocated must be bounded, not just those in use. */
@Timeout(120)
final class DirectMemoryTest {
    private static final int MIB = 1 << 20;

    private final AtomicLong allocatedBytes = new AtomicLong();

    private ByteBuffer allocate(final int bytes) {
        allocatedBytes.addAndGet(bytes);
        return ByteBuffer.allocateDirect(bytes);
    }

    @Test
    void shouldAllocateNoBufferForEachReadWhenValuesAreLarge(@TempDir final Path temp) throws Exception {
        try (Stores store = Stores.open(temp.resolve("data"), this::allocate)) {
            for (int round = 1; round <= 40; round++) {
                final String value = Integer.toString(round % 10).repeat(round * 20_000);
                store.store("k", value, round);
                assertEquals(value, store.read("k"));
            }
        }

        assertTrue(allocatedBytes.get() < 8 * MIB, allocatedBytes + " bytes");
    }

    @Test
    void shouldKeepItsBufferWhenBatchesKeepFillingUp() {
        final byte[] key = {1};
        final TestRequest store = TestRequest.store(key, new byte[MIB], new Version(1, 1));
        final StoreBatch batch = new StoreBatch(20 * MIB, this::allocate);
        for (int round = 0; round < 5; round++) {
            for (int count = 0; count < 19; count++) {
                assertTrue(batch.add(0, key, store, new NodeReply()));
            }
            batch.clear();
        }

        assertTrue(allocatedBytes.get() < 3 * 20 * MIB, allocatedBytes + " bytes");
    }
}
