package io.quorate.system.release;

import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Opens a store with the classes of any release, checks that it has what was acknowledged, and writes so much that flushes and compactions hardly
 * pause. It prints each version once that is acknowledged.
 */
final class StoreWriter {
    static final String OPENING = "opening";

    private static final int KEYS = 1_000;
    private static final int SMALL_BYTES = 100;
    private static final int LARGE_BYTES = 200_000;
    private static final NodeConfig CONFIG = NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1")));

    private StoreWriter() {}

    /** Arguments: a folder, the last version that was acknowledged, how many more to write before a clean stop. */
    public static void main(final String[] args) throws Exception {
        final long acknowledged = Long.parseLong(args[1]);
        final SystemEnv env = new SystemEnv("not started");
        final DiskOptions options = new DiskOptions(SyncMode.ALWAYS, DiskOptions.LEAST_MEMORY_BYTES, reason -> {});
        System.out.println(OPENING);
        try (StorageNode node = new StorageNode(CONFIG, open(Path.of(args[0]), options, env), env)) {
            for (long version = Math.max(1, acknowledged - KEYS + 1); version <= acknowledged; version++) {
                if (ask(node, ReplicaRequest.READ, version) < version) {
                    throw new AssertionError("version " + version + " is lost");
                }
            }
            for (long version = acknowledged + 1; version <= acknowledged + Long.parseLong(args[2]); version++) {
                ask(node, ReplicaRequest.STORE, version);
                System.out.println(version);
            }
        }
        System.exit(0);
    }

    private static long ask(final StorageNode node, final byte kind, final long version) throws Exception {
        // Runs of small values are padded in the log.
        final byte[] value =
                new byte[kind == ReplicaRequest.READ ? 0 : version % 200 < 100 ? SMALL_BYTES : LARGE_BYTES];
        new SplittableRandom(version).nextBytes(value);
        final NodeRequest request = new NodeRequest();
        request.begin(kind).version(version, 1);
        request.keyAndValue(
                ByteBuffer.wrap(("key-" + version % KEYS).getBytes(StandardCharsets.US_ASCII)), ByteBuffer.wrap(value));
        final CompletableFuture<Long> held = new CompletableFuture<>();
        node.handle(request, new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                held.complete(reply.timestamp());
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                held.completeExceptionally(new AssertionError(detail));
            }
        });
        return held.get(60, TimeUnit.SECONDS);
    }

    /** No API opens a store alone, and the releases have the class that does in different packages. */
    private static StorageEngine open(final Path folder, final DiskOptions options, final Env env)
            throws ReflectiveOperationException {
        final boolean isInternal = StoreWriter.class.getResource("/io/quorate/node/internal/DiskEngines.class") != null;
        final Class<?> engines =
                Class.forName(isInternal ? "io.quorate.node.internal.DiskEngines" : "io.quorate.node.DiskEngines");
        return (StorageEngine) engines.getMethod("open", Path.class, NodeConfig.class, DiskOptions.class, Env.class)
                .invoke(engines.getMethod("find").invoke(null), folder, CONFIG, options, env);
    }
}
