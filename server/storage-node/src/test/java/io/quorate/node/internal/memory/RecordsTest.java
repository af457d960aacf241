package io.quorate.node.internal.memory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeRequest;
import io.quorate.transport.ReplicaReply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordsTest {
    @ParameterizedTest
    @ValueSource(ints = {0, PagePool.PAGE_BYTES - 48, PagePool.PAGE_BYTES - 8})
    void shouldTellKeysApartWhenOnlyOneByteDiffers(final int at) {
        final Records records = new Records(new PagePool(1 << 20));
        records.resize(2 * PagePool.PAGE_BYTES);
        for (int length = 1; length <= 40; length++) {
            final byte[] key = new byte[length];
            final Lookup lookup = new Lookup().aimAt(new HashedKey().wrap(key, 0, length, 1, 1));
            final NodeRequest request = new NodeRequest().key(key);
            records.putKey(at, lookup, request);
            records.putVersion(at, records.pageAt(at), lookup, ReplicaReply.TOMBSTONE, 0, request);
            assertTrue(records.load(at, records.pageAt(at), lookup));
            for (int i = 0; i < length; i++) {
                key[i] = 1;
                assertFalse(records.load(at, records.pageAt(at), lookup), "byte " + i + " of " + length);
                key[i] = 0;
            }
        }
    }
}
