package io.quorate.rocksdb.internal.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeReply;
import io.quorate.testkit.TestRequest;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class StoreBatchTest {
    private static final byte[] KEY = {1};

    private static boolean add(final StoreBatch batch, final int valueLength) {
        return batch.add(0, KEY, TestRequest.store(KEY, new byte[valueLength], new Version(1, 1)), new NodeReply());
    }

    @Test
    void shouldBeEmptyAgainWhenThereIsNoMemoryForASmallBuffer() {
        final AtomicBoolean isMemoryOut = new AtomicBoolean();
        final StoreBatch batch = new StoreBatch(1_000, size -> {
            if (isMemoryOut.get()) {
                throw new OutOfMemoryError("no direct memory");
            }
            return ByteBuffer.allocateDirect(size);
        });
        assertTrue(add(batch, 9 << 20));
        isMemoryOut.set(true);

        batch.clear();

        assertEquals(0, batch.count());
        assertTrue(add(batch, 100));
    }

    @Test
    void shouldRefuseFurtherStoresForAWhileWhenItsBufferCannotGrow() {
        final AtomicBoolean isMemoryShort = new AtomicBoolean(true);
        final StoreBatch batch = new StoreBatch(32 << 20, size -> {
            if (size > 1 << 20 && isMemoryShort.get()) {
                throw new OutOfMemoryError("no direct memory");
            }
            return ByteBuffer.allocateDirect(size);
        });

        assertTrue(add(batch, 600_000));
        assertFalse(add(batch, 600_000));

        isMemoryShort.set(false);
        for (int commit = 0; commit < 1_000; commit++) {
            batch.clear();
        }
        assertTrue(add(batch, 600_000));
        assertTrue(add(batch, 600_001));
    }

    @Test
    void shouldLimitTheValuesThatPurgesCopy() {
        final StoreBatch batch = new StoreBatch(1_000, ByteBuffer::allocateDirect);
        assertTrue(batch.admitsCopy(5_000), "a large value alone");
        assertFalse(batch.admitsCopy(1));
        assertTrue(batch.admitsCopy(0), "a tombstone");
        batch.clear();
        assertTrue(batch.admitsCopy(600));
        assertTrue(batch.admitsCopy(400));
        assertFalse(batch.admitsCopy(1));
    }
}
