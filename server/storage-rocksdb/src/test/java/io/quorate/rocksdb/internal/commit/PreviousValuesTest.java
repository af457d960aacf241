package io.quorate.rocksdb.internal.commit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.DiskOptions;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A small request can have a large answer: the value that it replaces. */
@Timeout(120)
final class PreviousValuesTest {
    private static final int VALUE_BYTES = 1 << 20;
    private static final int PER_COMMIT = (int) (DiskOptions.LEAST_MEMORY_BYTES / 8 / VALUE_BYTES);
    private static final int KEYS = 6 * PER_COMMIT;

    @Test
    void shouldServeAllInOrderByManyCommitsWhenABatchDeletesLargeValues(@TempDir final Path temp) throws Exception {
        try (Stores store = Stores.open(temp.resolve("data"))) {
            for (int key = 0; key < KEYS; key++) {
                store.store("k" + key, valueOf(key), 1);
            }
            final long commitsBefore = store.commitCount();
            final List<CompletableFuture<Object>> answers = new ArrayList<>();

            store.engine.beginFrame();
            for (int key = 0; key < KEYS; key++) {
                answers.add(store.send(TestRequest.delete(Stores.bytes("k" + key), new Version(2, 1))
                        .withFlags(ReplicaRequest.FLAG_TOMBSTONE | ReplicaRequest.FLAG_WANT_PREVIOUS)));
            }
            final CompletableFuture<Object> last =
                    store.send(TestRequest.store(Stores.bytes("k0"), Stores.bytes("again"), new Version(3, 1)));
            store.engine.endFrame();

            for (int key = 0; key < KEYS; key++) {
                assertArrayEquals(
                        Stores.bytes(valueOf(key)), replyOf(answers.get(key)).value());
            }
            assertEquals(TestReply.TOMBSTONE, replyOf(last).previous());
            assertEquals("again", store.read("k0"));
            assertEquals(KEYS, store.engine.entryCount());
            final long commits = store.commitCount() - commitsBefore;
            assertTrue(commits >= KEYS / PER_COMMIT, commits + " commits");
        }
    }

    private static String valueOf(final int key) {
        return Character.toString('A' + key).repeat(VALUE_BYTES);
    }

    private static TestReply replyOf(final CompletableFuture<Object> answer) throws Exception {
        return assertInstanceOf(TestReply.class, answer.get(60, TimeUnit.SECONDS));
    }
}
