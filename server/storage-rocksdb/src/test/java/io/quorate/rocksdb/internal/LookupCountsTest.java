package io.quorate.rocksdb.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.StepRunner;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.rocksdb.internal.database.LookupCounts;
import io.quorate.rocksdb.internal.read.RecordCache;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who asks RocksDB for single keys, and how often. The test's thread is the event loop. */
@Timeout(300)
final class LookupCountsTest implements ReplySink, StepRunner {
    /** Their records take three times the smallest cache. */
    private static final int KEYS = 30_000;

    private static final int FRAME = 50;

    private final Thread loop = Thread.currentThread();
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final List<String> failures = new ArrayList<>();
    private int openCount;

    @TempDir
    private Path temp;

    @Test
    void shouldHardlyAskRocksDbWhenKeysAreCreatedBeyondTheCache() throws Exception {
        try (Stores store = open()) {
            changeAll(store, "old/", 1);
            assertEquals(1, store.engine.cacheFill());
        }
        try (Stores store = open()) {
            changeAll(store, "new/", 1);
            for (int first = 0; first < KEYS; first += FRAME) {
                serve(store, first, key -> new NodeRequest()
                        .begin(ReplicaRequest.READ_VERSION)
                        .key(Stores.bytes("plain/" + key)));
                serve(store, first, key -> request(store, ReplicaRequest.STORE, "plain/" + key, 1, new byte[200]));
            }

            final long lookups = store.database().lookups().all();
            System.out.println(lookups + " lookups for " + 2 * KEYS + " new keys");
            assertTrue(lookups <= 2 * KEYS / 20, lookups + " lookups");
            assertEquals(5L * KEYS, store.engine.entryCount());
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldLeaveLookupsToOtherThreadsWhenStoredKeysMissTheCache() throws Exception {
        try (Stores store = open()) {
            changeAll(store, "old/", 1);
        }
        try (Stores store = open()) {
            changeAll(store, "old/", 2);
            final List<CompletableFuture<Object>> drops = new ArrayList<>();
            for (int key = 0; key < KEYS / 10; key++) {
                drops.add(store.forget(AtomicNames.promiseOf(Stores.bytes("old/" + key)), timestampOf(store, 2)));
            }
            drops.forEach(CompletableFuture::join);

            final LookupCounts lookups = store.database().lookups();
            System.out.println(lookups.ofCommitter() + " of " + lookups.all() + " lookups by the committer");
            assertTrue(lookups.all() >= 2 * KEYS, lookups.all() + " lookups");
            assertTrue(lookups.ofCommitter() <= lookups.all() / 20, lookups.ofCommitter() + " lookups");
            assertEquals(2L * KEYS - KEYS / 10, store.engine.entryCount());
        }
    }

    @Test
    void shouldReadALargeValueOnlyWhenSomebodyAsksForIt() throws Exception {
        final String large = "v".repeat(2 * RecordCache.MAX_ENTRY_BYTES);
        final byte[] key = Stores.bytes("k");
        try (Stores store = open()) {
            store.store("k", large + 1, 1);
            assertEquals(1, ((TestReply) store.ask(TestRequest.readVersion(key))).timestamp());
            store.store("k", large + 2, 2);
            assertEquals(0, store.database().lookups().all());

            assertEquals(large + 2, store.read("k"));
            final TestReply deleted = (TestReply) store.ask(TestRequest.delete(key, new Version(3, 1))
                    .withFlags(ReplicaRequest.FLAG_TOMBSTONE | ReplicaRequest.FLAG_WANT_PREVIOUS));
            assertEquals(large.length() + 1, deleted.value().length);
        }
    }

    /** No scan shows such a record, but it still bars its version. */
    @Test
    void shouldRefuseAPurgedVersionWhenItsKeyHadNoOtherBeforeTheStart() throws Exception {
        final TestRequest write = TestRequest.repair(Stores.bytes("k"), new byte[0], new Version(Long.MAX_VALUE, 1));
        try (Stores store = open()) {
            assertEquals(
                    ReplicaReply.STORED, ((TestReply) store.ask(write.withFlags(ReplicaRequest.FLAG_PURGE))).result());
        }
        try (Stores store = open()) {
            assertEquals(ReplicaReply.KEPT_NEWER, ((TestReply) store.ask(write)).result());
            assertEquals("absent", store.read("k"));
        }
    }

    private Stores open() throws Exception {
        final Stores store = Stores.open(temp.resolve("data"), SyncMode.NONE);
        Poll.until("the store has read its keys", () -> store.engine.hashTree() != null);
        return store;
    }

    /** A round for each key. */
    private void changeAll(final Stores store, final String prefix, final int round) throws InterruptedException {
        final byte[] state = new byte[400];
        for (int first = 0; first < KEYS; first += FRAME) {
            serve(store, first, key -> request(store, ReplicaRequest.PREPARE, prefix + key, round, new byte[0]));
            serve(store, first, key -> request(store, ReplicaRequest.ACCEPT, prefix + key, round, state));
        }
    }

    private static NodeRequest request(
            final Stores store, final byte kind, final String key, final int round, final byte[] value) {
        return new NodeRequest()
                .begin(kind)
                .version(timestampOf(store, round), 1)
                .keyAndValue(Stores.bytes(key), value);
    }

    private static long timestampOf(final Stores store, final int round) {
        return HybridLogicalClock.of(store.env.wallMs(), round);
    }

    private void serve(final Stores store, final int first, final IntFunction<ReplicaRequest> requests)
            throws InterruptedException {
        openCount = FRAME;
        store.engine.beginFrame();
        for (int key = first; key < first + FRAME; key++) {
            store.node.handle(requests.apply(key), new NodeReply(), this);
        }
        store.engine.endFrame();
        while (openCount > 0) {
            tasks.poll(1, TimeUnit.MINUTES).run();
        }
        assertEquals(List.of(), failures);
    }

    @Override
    public boolean tryHandOver(final Runnable step) {
        return Thread.currentThread() != loop && tasks.add(step);
    }

    @Override
    public void onReply(final NodeReply reply) {
        tasks.add(() -> openCount--);
    }

    @Override
    public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {
        tasks.add(() -> failures.add(detail));
        onReply(reply);
    }
}
