package io.quorate.target.hazelcast.internal;

import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.target.TargetContract;
import io.quorate.testkit.contract.target.TargetServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("full")
class HazelcastContractIT extends TargetContract {

    @TempDir
    private static Path folder;

    @Override
    protected TargetServer startServer() throws Exception {
        return Members.start(1, folder);
    }

    @Override
    protected TargetProvider provider() {
        return new HazelcastTargetProvider();
    }

    @Override
    protected Map<String, String> options() {
        return Map.of("cluster", Members.CLUSTER);
    }
}
