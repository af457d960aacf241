package io.quorate.testkit.contract;

import io.quorate.node.MemoryEngine;
import io.quorate.node.StorageEngine;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.contract.internal.StorageEngineContract;

class MemoryEngineContractTest extends StorageEngineContract {
    @Override
    protected StorageEngine open() {
        return new MemoryEngine(new FakeEnv(), CONFIG.placement().hash());
    }

    @Override
    protected boolean keepsData() {
        return false;
    }
}
