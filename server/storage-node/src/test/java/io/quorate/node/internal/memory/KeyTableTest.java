package io.quorate.node.internal.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.node.NodeRequest;
import io.quorate.node.RingPlace;
import io.quorate.transport.ReplicaRequest;
import org.junit.jupiter.api.Test;

class KeyTableTest {

    @Test
    void shouldServeKeysWhoseHashesCollide() {
        final KeyTable table = new KeyTable();
        final NodeRequest request = new NodeRequest().begin(ReplicaRequest.STORE);
        for (int i = 0; i < 100; i++) {
            table.ensureCapacity();
            table.add(new MemoryEntry(7, RingPlace.of(i, new byte[] {(byte) i}, 1), request));
        }

        for (int i = 0; i < 100; i++) {
            final MemoryEntry found = table.find(7, new byte[] {(byte) i, 55}, 0, 1);
            assertNotNull(found);
            assertEquals(i, found.place()[Long.BYTES]);
        }
        assertNull(table.find(7, new byte[] {100}, 0, 1));
        assertNull(table.find(8, new byte[] {1}, 0, 1));
    }
}
