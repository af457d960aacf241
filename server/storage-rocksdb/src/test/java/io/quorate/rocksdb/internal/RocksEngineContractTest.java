package io.quorate.rocksdb.internal;

import io.quorate.node.DiskOptions;
import io.quorate.node.StorageEngine;
import io.quorate.node.SyncMode;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.contract.internal.StorageEngineContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class RocksEngineContractTest extends StorageEngineContract {
    @TempDir
    private Path folder;

    @Override
    protected StorageEngine open() throws IOException {
        final DiskOptions options = new DiskOptions(SyncMode.ALWAYS, DiskOptions.LEAST_MEMORY_BYTES, problem -> {
            throw new AssertionError(problem);
        });
        return new RocksEngines().open(folder.resolve("data"), CONFIG, options, new FakeEnv());
    }

    @Override
    protected boolean keepsData() {
        return true;
    }
}
