package io.quorate.rocksdb.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.HashTree;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.ClockResetStep;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.rocksdb.internal.read.RecordCache;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How an engine ends. */
class RocksEngineTest {
    @TempDir
    private Path temp;

    /** It would end the JVM. */
    @Test
    void shouldNotSyncWhenItIsClosed() throws Exception {
        final Path data = temp.resolve("data");
        final Stores store = Stores.open(data, SyncMode.every(Duration.ofHours(1)));
        store.store("k", "v", 1);
        store.close();

        ((RocksEngine) store.engine).syncNow();

        try (Stores again = Stores.open(data)) {
            assertEquals("v", again.read("k"));
        }
    }

    /** From memory on the thread that asks, from the disk on another one. */
    @Test
    void shouldAnswerReadsWhenThereIsNoMemoryForThem() throws Exception {
        final Path data = temp.resolve("data");
        final String large = "v".repeat(2 * RecordCache.MAX_ENTRY_BYTES);
        final AtomicBoolean isMemoryOut = new AtomicBoolean();
        final IntFunction<ByteBuffer> allocator = size -> {
            if (isMemoryOut.get() && size >= large.length()) {
                throw new OutOfMemoryError("no direct memory");
            }
            return ByteBuffer.allocateDirect(size);
        };
        for (int start = 0; start < 2; start++) {
            try (Stores store = Stores.open(data, allocator)) {
                if (start == 0) {
                    store.store("k", large, 1);
                }
                isMemoryOut.set(true);
                assertTrue(store.read("k").contains("OutOfMemoryError: no direct memory"), store.read("k"));
                isMemoryOut.set(false);
                assertEquals(large, store.read("k"));
            }
        }
    }

    @Test
    void shouldKeepTheFolderLockedWhenItHasFailed() throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            // A reply that waits for nothing throws when it is answered: nobody knows then what was written.
            store.engine.store(TestRequest.store(new byte[1], new byte[1], new Version(1, 1)), new NodeReply());
            assertTrue(store.failure.get(60, TimeUnit.SECONDS).contains("answered already"));
        }

        final StoreRefusedException refusal = assertThrows(StoreRefusedException.class, () -> Stores.open(data));

        assertTrue(refusal.getMessage().contains("in use"), refusal::getMessage);
    }

    @Test
    void shouldKeepItsHashTreeRightWhenKeysChangeWhileItIsBuilt() throws Exception {
        final SeededRandom random = new SeededRandom(1);
        for (int start = 0; start < 3; start++) {
            try (Stores store = Stores.open(temp.resolve("data"))) {
                for (int i = 0; i < 10_000; i++) {
                    // Some keys change several times in one batch.
                    final byte[] key = Stores.bytes("k" + random.below(i % 2 == 0 ? 10_000 : 1 + i / 100));
                    final int flags = List.of(0, 0, ReplicaRequest.FLAG_TOMBSTONE, ReplicaRequest.FLAG_PURGE)
                            .get(random.below(4));
                    final var unused =
                            store.send(TestRequest.store(key, new byte[0], new Version(start + random.below(4), 1))
                                    .withFlags(flags));
                    if (i % 3 == 0) {
                        final var unusedToo = store.forget(key, start + random.below(4));
                    }
                }
                store.store("last", "v", start);
                final HashTree scanned = new HashTree();
                store.engine.scan(
                        new byte[0],
                        new byte[0],
                        Integer.MAX_VALUE,
                        false,
                        scanned.adder(Stores.CONFIG.placement().hash()));
                Poll.until("the tree is built", () -> store.engine.hashTree() != null);

                assertNotEquals(0, scanned.root());
                assertEquals(
                        scanned.root(),
                        Objects.requireNonNull(store.engine.hashTree()).root());
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldGiveSpaceBackWhenKeysWereForgottenBeforeARestart() throws Exception {
        final Path data = temp.resolve("data");
        final Random random = new Random(1);
        try (Stores store = Stores.open(data)) {
            for (int i = 0; i < 100; i++) {
                store.store("k" + i, new BigInteger(40_000, random).toString(16), 1);
            }
        }
        final long fullBytes;
        try (Stores store = Stores.open(data)) {
            fullBytes = store.engine.usedBytes();
            for (int i = 1; i < 100; i++) {
                store.forget(Stores.bytes("k" + i), 1).get(60, TimeUnit.SECONDS);
            }
        }
        try (Stores store = Stores.open(data)) {
            store.env.advanceNs(TimeUnit.MINUTES.toNanos(1));
            Poll.until("the space is free", () -> store.engine.usedBytes() < fullBytes / 10);
            assertEquals(1, store.engine.entryCount());
        }
    }

    @Test
    void shouldLeaveNoLogToReplayWhenItIsClosed() throws Exception {
        final Path data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            store.store("k", "v", 1);
        }
        Stores.contentOf(data)
                .forEach((name, content) -> assertTrue(!name.endsWith(".log") || content.isEmpty(), name));
    }

    @Test
    void shouldLoseNoRecordWhenTheOnlyReplicaIsRedatedWithoutItsDrop() throws Exception {
        final Path data = temp.resolve("data");
        final NodeConfig alone = NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1")));
        final byte[] key = {'k'};
        final List<PeerEntry> future = List.of(new PeerEntry(key, false, Long.MAX_VALUE, 7, key));
        try (Stores store = Stores.open(data, alone)) {
            final StorageNode node = new StorageNode(
                    alone,
                    new ForwardingEngine(store.engine) {
                        @Override
                        public void store(final ReplicaRequest request, final NodeReply reply) {
                            if ((request.flags() & StorageEngine.FLAG_FORGET) == 0) {
                                super.store(request, reply);
                            } else {
                                reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "killed");
                            }
                        }
                    },
                    store.env);
            for (final ClockResetStep.Kind kind : List.of(ClockResetStep.Kind.COPY, ClockResetStep.Kind.REDATE)) {
                final CompletableFuture<Object> end = new CompletableFuture<>();
                new ClockResetStep(kind, 1, 0, future)
                        .applyTo(
                                node, node.ringState().epoch(), node.ringState().fingerprintText(), end::complete);
                end.get(1, TimeUnit.MINUTES);
            }
        }

        try (Stores again = Stores.open(data, alone)) {
            assertEquals("k", again.read("k"));
            again.store("k", "later", 5);
            assertEquals("later", again.read("k"));
        }
    }
}
