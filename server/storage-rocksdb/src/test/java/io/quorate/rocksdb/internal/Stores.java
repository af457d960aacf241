package io.quorate.rocksdb.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.Reserve;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.rocksdb.internal.database.Database;
import io.quorate.rocksdb.internal.database.WriteAheadLog;
import io.quorate.rocksdb.internal.space.DiskSpace;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.TestReply;
import io.quorate.version.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node on a folder of the disk, and what can happen to that folder. */
public final class Stores implements AutoCloseable {
    public static final NodeConfig CONFIG =
            NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"), NodeDescriptor.of("b:1")));

    public final StorageEngine engine;
    public final CompletableFuture<String> failure = new CompletableFuture<>();
    public final StorageNode node;
    public final FakeEnv env;

    private Stores(
            final Path folder,
            final NodeConfig config,
            final SyncMode sync,
            final long seed,
            final IntFunction<ByteBuffer> allocator)
            throws IOException {
        this(folder, config, sync, seed, allocator, DiskOptions.LEAST_MEMORY_BYTES, DiskSpace::gaugeOf);
    }

    private Stores(
            final Path folder,
            final NodeConfig config,
            final SyncMode sync,
            final long seed,
            final IntFunction<ByteBuffer> allocator,
            final long memoryBytes,
            final Function<Path, LongSupplier> gauges)
            throws IOException {
        final DiskOptions options = new DiskOptions(sync, memoryBytes, failure::complete);
        env = new FakeEnv(seed, 0);
        engine = RocksEngines.openRocks(folder, config, options, env, allocator, gauges);
        node = new StorageNode(config, engine, new FakeEnv());
    }

    public static Stores open(final Path folder) throws IOException {
        return open(folder, CONFIG);
    }

    public static Stores open(final Path folder, final NodeConfig config) throws IOException {
        return new Stores(folder, config, SyncMode.ALWAYS, 1, ByteBuffer::allocateDirect);
    }

    public static Stores open(final Path folder, final SyncMode sync) throws IOException {
        return new Stores(folder, CONFIG, sync, 1, ByteBuffer::allocateDirect);
    }

    public static Stores open(final Path folder, final long memoryBytes, final LongSupplier freeBytes)
            throws IOException {
        return new Stores(folder, CONFIG, SyncMode.NONE, 1, ByteBuffer::allocateDirect, memoryBytes, path -> freeBytes);
    }

    public static Stores openWithSeed(final Path folder, final long seed) throws IOException {
        return new Stores(folder, CONFIG, SyncMode.ALWAYS, seed, ByteBuffer::allocateDirect);
    }

    /** With direct buffers that may run out. */
    public static Stores open(final Path folder, final IntFunction<ByteBuffer> allocator) throws IOException {
        return new Stores(folder, CONFIG, SyncMode.ALWAYS, 1, allocator);
    }

    /** Sends a request; the answer comes later, as a {@link TestReply} or as the words of a failure. */
    public CompletableFuture<Object> send(final TestRequest request) {
        final CompletableFuture<Object> answer = new CompletableFuture<>();
        node.handle(request, new NodeReply(), sinkOf(answer));
        return answer;
    }

    public CompletableFuture<Object> forget(final byte[] key, final long timestamp) {
        final CompletableFuture<Object> answer = new CompletableFuture<>();
        Nodes.partsOf(node).forget(new PeerEntry(key, false, timestamp, 1, new byte[0]), sinkOf(answer));
        return answer;
    }

    public Object put(final PeerEntry entry, final Reserve reserve) throws Exception {
        final CompletableFuture<Object> answer = new CompletableFuture<>();
        Nodes.partsOf(node).store().put(entry, reserve, sinkOf(answer));
        return answer.get(60, TimeUnit.SECONDS);
    }

    private static ReplySink sinkOf(final CompletableFuture<Object> answer) {
        return new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                answer.complete(TestReply.copyOf(reply));
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                answer.complete("fate " + fate + ", code " + code + ": " + detail);
            }
        };
    }

    public Object ask(final TestRequest request) throws Exception {
        return send(request).get(60, TimeUnit.SECONDS);
    }

    public void store(final String key, final String value, final long timestamp) throws Exception {
        final Object answer = ask(TestRequest.store(bytes(key), bytes(value), new Version(timestamp, 1)));
        assertEquals(TestReply.class, answer.getClass(), answer::toString);
    }

    /** The value of a key, or what else the node says about it. */
    public String read(final String key) throws Exception {
        final Object answer = ask(TestRequest.read(bytes(key)));
        if (answer instanceof TestReply reply) {
            return reply.result() == TestReply.ABSENT ? "absent" : new String(reply.value(), StandardCharsets.UTF_8);
        }
        return answer.toString();
    }

    public long commitCount() {
        return ((RocksEngine) engine).commitCount();
    }

    public Database database() throws ReflectiveOperationException {
        final Field database = RocksEngine.class.getDeclaredField("database");
        database.setAccessible(true);
        return (Database) database.get(engine);
    }

    public static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** What a killed process leaves: everything that it gave to the operating system. */
    public static Path crashed(final Path folder, final Path copy) throws IOException {
        Files.createDirectory(copy);
        Poll.until("the files stand still while they are copied", () -> isCopiedAtRest(folder, copy));
        return copy;
    }

    /** An open store flushes and compacts in the background. A copy made meanwhile is a state that no crash leaves. */
    private static boolean isCopiedAtRest(final Path folder, final Path copy) {
        try {
            for (final Path left : sizesIn(copy).descendingKeySet()) {
                Files.delete(copy.resolve(left));
            }
            final Map<Path, Long> before = sizesIn(folder);
            for (final Path file : before.keySet()) {
                Files.copy(folder.resolve(file), copy.resolve(file));
            }
            return before.equals(sizesIn(folder));
        } catch (final NoSuchFileException e) {
            return false;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** By relative path, so a folder comes before its files. */
    private static NavigableMap<Path, Long> sizesIn(final Path folder) throws IOException {
        final NavigableMap<Path, Long> sizes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.skip(1).toList()) {
                sizes.put(folder.relativize(file), Files.size(file));
            }
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        }
        return sizes;
    }

    /** All files with their content. */
    public static Map<String, String> contentOf(final Path folder) throws IOException {
        final Map<String, String> content = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.toList()) {
                content.put(
                        folder.relativize(file).toString(),
                        Files.isDirectory(file)
                                ? ""
                                : new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
        }
        return content;
    }

    /** The newest file of the database with such an end. */
    public static Path newest(final Path folder, final String end) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("db"))) {
            return files.filter(file -> file.toString().endsWith(end))
                    .sorted()
                    .reduce((a, b) -> b)
                    .orElseThrow();
        }
    }

    /** Where the writes in an undamaged log end, and its padding begins if it has any. */
    public static int endOfWrites(final Path log) throws IOException {
        final long paddingAt = WriteAheadLog.read(log).damagedAt();
        return Math.toIntExact(paddingAt < 0 ? Files.size(log) : paddingAt);
    }

    public static void flip(final Path file, final long at) throws IOException {
        flip(file, at, 4);
    }

    public static void flip(final Path file, final long at, final int bit) throws IOException {
        final byte[] bytes = Files.readAllBytes(file);
        bytes[(int) at] ^= (byte) (1 << bit);
        Files.write(file, bytes);
    }

    @Override
    public void close() {
        node.close();
    }
}
