package io.quorate.transport.internal.fields;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.KeyHash;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PageWriterTest {
    private static final KeyHash HASH = KeyHash.XXH3_64;

    private final long seed = Long.getLong("quorate.seed", System.nanoTime());
    private final Random random = new Random(seed);

    PageWriterTest() {
        System.out.println("seed " + seed);
    }

    @Test
    void shouldKeepTheRecordsOfATokenTogetherWhenPagesAreFull() {
        final List<byte[]> keys = randomKeys();
        final List<String> read = new ArrayList<>();
        long first = 0;
        do {
            final PageWriter page = pack(keys, first);
            final PageCursor cursor = new PageCursor(bytesOf(page), HASH);
            while (cursor.next()) {
                assertTrue(Long.compareUnsigned(cursor.token(), page.reach()) <= 0);
                assertEquals(!cursor.isAtomic(), cursor.isLive());
                assertTrue(!cursor.hasValue() || Arrays.equals(cursor.key(), cursor.value()));
                read.add(Arrays.toString(cursor.key()) + cursor.isAtomic());
            }
            first = page.reach() + 1;
        } while (first != 0);

        assertEquals(
                keys.stream()
                        .flatMap(key -> Stream.of(false, true).map(isAtomic -> Arrays.toString(key) + isAtomic))
                        .toList(),
                read);
    }

    @Test
    void shouldThrowOnlyItsOwnErrorWhenAPageIsDamaged() {
        final byte[] whole = bytesOf(pack(randomKeys(), 0));
        int refusedCount = 0;
        for (int round = 0; round < 2_000; round++) {
            final byte[] damaged = Arrays.copyOf(whole, 1 + random.nextInt(whole.length));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            final PageCursor cursor = new PageCursor(damaged, HASH);
            try {
                while (cursor.next()) {
                    assertTrue(
                            cursor.key().length + (cursor.hasValue() ? cursor.value().length : 0) < damaged.length,
                            () -> "" + cursor.expiresAtMs());
                }
            } catch (final IllegalArgumentException e) {
                refusedCount++;
            }
        }
        assertTrue(refusedCount > 1_000);
    }

    private List<byte[]> randomKeys() {
        return IntStream.range(0, 300)
                .mapToObj(i -> (i + "k".repeat(random.nextInt(100))).getBytes(StandardCharsets.US_ASCII))
                .sorted((one, other) -> Long.compareUnsigned(tokenOf(one), tokenOf(other)))
                .toList();
    }

    /** Each key has a plain value, and a deleted atomic key of the same name. */
    private PageWriter pack(final List<byte[]> keys, final long first) {
        final PageWriter page =
                new PageWriter(new byte[0], new PageTerms(first, PageTerms.LAST_TOKEN, 7, 400 + random.nextInt(600)));
        for (final byte[] key : keys) {
            final ReplyFields value = new ReplyFields();
            value.setHeld(ReplicaReply.VALUE, 1, 2);
            value.wrapValue(ByteBuffer.wrap(key), 0, key.length);
            final ReplyFields deleted = new ReplyFields();
            deleted.setHeld(ReplicaReply.TOMBSTONE, 1, 2);
            if (Long.compareUnsigned(tokenOf(key), first) >= 0
                    && !(page.add(tokenOf(key), key, value)
                            && page.add(tokenOf(key), AtomicNames.stateOf(key), deleted))) {
                break;
            }
        }
        return page;
    }

    private static long tokenOf(final byte[] key) {
        return HASH.hash(key, 0, key.length);
    }

    private static byte[] bytesOf(final PageWriter page) {
        final byte[] bytes = new byte[page.records().remaining()];
        page.records().get(bytes);
        return bytes;
    }
}
