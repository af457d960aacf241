package io.quorate.rocksdb.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.RingPlace;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A store that is larger than its cache. */
class ColdKeysTest {
    @Test
    void shouldPartitionItsFilesWhenAnOlderReleaseWroteThem(@TempDir final Path folder) throws Exception {
        try (Stores stores = Stores.open(folder)) {
            stores.store("key", "value", 1);
        }
        try (Options options = new Options();
                RocksDB db = RocksDB.open(options, folder.resolve("db").toString());
                CompactRangeOptions all = new CompactRangeOptions()
                        .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce)) {
            db.compactRange(null, null, null, all);
        }
        assertEquals(Set.of(false), arePartitioned(folder));
        final Path old = Stores.newest(folder, ".sst");

        try (Stores stores = Stores.open(folder)) {
            Poll.until("the file is rewritten", () -> !Files.exists(old));
            assertEquals("value", stores.read("key"));
        }

        assertEquals(Set.of(true), arePartitioned(folder));
    }

    @ParameterizedTest
    @CsvSource({"1000, 0", "500000, 96"})
    void shouldReadAheadOnlyWhenLookupsWaitForTheDisk(final long lookupNs, final int expectedReads) {
        final ReadAhead.Batch batch = new ReadAhead.Batch() {
            @Override
            public int count() {
                return 100;
            }

            @Override
            public byte[] copyOfPlace(final int store) {
                return RingPlace.of(store);
            }
        };
        final FakeEnv env = new FakeEnv();
        final List<Long> tokens = new ArrayList<>();
        final ReadAhead ahead =
                new ReadAhead(new DiskPace(env), Runnable::run, place -> tokens.add(RingPlace.tokenOf(place)));

        for (int store = 0; store < batch.count(); store++) {
            ahead.beginLookup();
            env.advanceNs(lookupNs);
            ahead.endLookup(batch, store);
        }

        assertEquals(LongStream.range(0, expectedReads).mapToObj(i -> 99 - i).toList(), tokens);
    }

    private static Set<Boolean> arePartitioned(final Path folder) throws RocksDBException {
        try (RocksDB db = RocksDB.openReadOnly(folder.resolve("db").toString())) {
            return db.getPropertiesOfAllTables().values().stream()
                    .map(file -> file.getIndexPartitions() > 0)
                    .collect(Collectors.toSet());
        }
    }
}
