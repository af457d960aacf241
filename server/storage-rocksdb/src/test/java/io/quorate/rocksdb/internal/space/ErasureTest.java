package io.quorate.rocksdb.internal.space;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.DiskOptions;
import io.quorate.node.internal.store.FileRewriter;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.rocksdb.internal.database.Database;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksIterator;

@Timeout(120)
final class ErasureTest {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());

    @TempDir
    private Path temp;

    private static CompletableFuture<Boolean> rewrite(final Stores stores) {
        return ((FileRewriter) stores.engine).rewriteFiles();
    }

    private boolean isOnDisk(final String value) throws IOException {
        try (Stream<Path> files = Files.walk(temp)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(value)) {
                    return true;
                }
            }
        } catch (final NoSuchFileException | UncheckedIOException replacedMeanwhile) {
            return isOnDisk(value);
        }
        return false;
    }

    @Test
    void shouldLeaveOnlyTheLatestValuesWhenOlderOnesAreInLogsAndFiles() throws Exception {
        System.out.println("quorate.seed=" + SEED);
        final Random random = new Random(SEED);
        final Map<String, String> latest = new TreeMap<>();
        final List<String> replaced = new ArrayList<>();
        try (Stores stores = Stores.open(temp)) {
            for (int i = 1; i <= 300; i++) {
                final String key = "k" + random.nextInt(20);
                final String value = new BigInteger(160, random).setBit(160).toString(Character.MAX_RADIX);
                stores.store(key, value, i);
                Optional.ofNullable(latest.put(key, value)).ifPresent(replaced::add);
                if (random.nextInt(20) == 0) {
                    stores.database().flush();
                }
                if (i % 100 == 0) {
                    assertTrue(rewrite(stores).get());
                    for (final String old : replaced) {
                        assertFalse(isOnDisk(old), "quorate.seed=" + SEED);
                    }
                }
            }
            for (final Map.Entry<String, String> entry : latest.entrySet()) {
                assertTrue(stores.read(entry.getKey()).contains(entry.getValue()), "quorate.seed=" + SEED);
            }
        }
    }

    @Test
    void shouldRewriteAllFilesWhenOnlyOneInTheMiddleHasANewValue() throws Exception {
        final Random random = new Random(SEED);
        final long freeBytes = 64L << 20;
        try (Stores stores = Stores.open(temp, DiskOptions.LEAST_MEMORY_BYTES, () -> freeBytes)) {
            for (int i = 0; i < 200; i++) {
                final byte[] bytes = new byte[75_000];
                random.nextBytes(bytes);
                stores.store("k" + i, Base64.getEncoder().encodeToString(bytes), 1);
            }
            assertTrue(rewrite(stores).get());
            assertTrue(stores.database().db().getLiveFilesMetaData().size() >= 3);

            for (int i = 0; i < 5; i++) {
                stores.store("k" + i, "erased", 2);

                assertTrue(rewrite(stores).get());
            }
        }
    }

    @Test
    void shouldEndOnlyAfterAReadWhenThatKeepsAnOldFile() throws Exception {
        try (Stores stores = Stores.open(temp)) {
            stores.store("k", "ada@example.org", 1);
            final Database database = stores.database();
            database.flush();
            final CompletableFuture<Boolean> erasure;
            try (RocksIterator reading = database.db().newIterator()) {
                reading.seekToFirst();
                stores.store("k", "erased", 2);
                erasure = rewrite(stores);

                assertThrows(TimeoutException.class, () -> erasure.get(2, TimeUnit.SECONDS));
                assertTrue(isOnDisk("ada@example.org"));
            }

            assertTrue(erasure.get());
            assertFalse(isOnDisk("ada@example.org"));
        }
    }

    @Test
    void shouldSucceedWhenTheStoreIsEmptyAndFailWhenItIsClosed() throws Exception {
        final Stores stores = Stores.open(temp);
        try (stores) {
            assertTrue(rewrite(stores).get());
        }

        assertThrows(ExecutionException.class, () -> rewrite(stores).get());
    }
}
