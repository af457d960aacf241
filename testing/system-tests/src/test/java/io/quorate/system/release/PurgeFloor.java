package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.transport.ReplicaRequest;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The timestamp up to which a release has purged atomic keys, in {@code purged_keys} of packaging/dist/make-fixtures. */
record PurgeFloor(long timestamp) {
    static final List<String> PURGED_KEYS = List.of("purged-deleted", "purged-expired");

    private static final int WORD_OF_FLOOR = 3;
    private static final int TIMEOUT_S = 60;

    /** Reads it without today's parser, which is under test. Call it before a node opens the folder. */
    static PurgeFloor in(final Path folder) throws IOException {
        final Properties store = new Properties();
        try (Reader file = Files.newBufferedReader(folder.resolve("store.properties"))) {
            store.load(file);
        }
        final long floor = Long.parseLong(store.getProperty("fact.history").split(" ", -1)[WORD_OF_FLOOR]);
        assertNotEquals(0, floor, "the release has purged nothing");
        return new PurgeFloor(floor);
    }

    /** Sends the ballots of a client that has been paused since the purge. */
    void checkInForce(final StorageNode node) throws Exception {
        for (final String key : PURGED_KEYS) {
            final long records = node.entryCount();
            assertFalse(promises(node, key, timestamp), "a ballot at the floor could bring back " + key);
            assertTrue(promises(node, key, timestamp + 1), "something other than the floor refuses ballots");
            assertEquals(records + 1, node.entryCount(), "the release has left a promise of " + key);
        }
    }

    private static boolean promises(final StorageNode node, final String key, final long ballot) throws Exception {
        final NodeRequest prepare = new NodeRequest()
                .begin(ReplicaRequest.PREPARE)
                .version(ballot, 1)
                .key(key.getBytes(StandardCharsets.UTF_8));
        final CompletableFuture<Boolean> promised = new CompletableFuture<>();
        node.handle(prepare, new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                promised.complete(reply.timestamp() == ballot && reply.writerId() == 1);
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                promised.completeExceptionally(new AssertionError("code " + code + ": " + detail));
            }
        });
        return promised.get(TIMEOUT_S, TimeUnit.SECONDS);
    }
}
