package io.quorate.target.redis.internal;

import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.target.TargetContract;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.server.internal.RedisCluster;
import io.quorate.testkit.server.internal.RedisServers;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract of all targets, against a cluster of one node. */
@Tag("slow")
class ClusterContractTest extends TargetContract {
    @TempDir
    private static Path temp;

    @Override
    protected TargetServer startServer() throws Exception {
        Assumptions.assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        return RedisCluster.start(temp, 1, 0).node(0);
    }

    @Override
    protected TargetProvider provider() {
        return new RedisClusterProvider();
    }
}
