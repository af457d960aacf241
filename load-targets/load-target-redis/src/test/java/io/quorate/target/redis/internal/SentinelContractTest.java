package io.quorate.target.redis.internal;

import io.quorate.redis.internal.TestRedis;
import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetContract;
import io.quorate.testkit.contract.target.TargetServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract of all targets, against a primary and a Sentinel with the same password. The faults are those of the primary. */
@Tag("slow")
@Tag("full")
class SentinelContractTest extends TargetContract {
    private static final String PASSWORD = "open-sesame";

    @TempDir
    private static Path temp;

    private record Watched(TestRedis primary, ServerProcess sentinel) implements TargetServer {
        @Override
        public List<String> addresses() {
            return sentinel.addresses();
        }

        @Override
        public void kill() {
            primary.kill();
        }

        @Override
        public void restart() {
            primary.restart();
        }

        @Override
        public void pause() {
            primary.pause();
        }

        @Override
        public void resume() {
            primary.resume();
        }

        @Override
        public void close() {
            sentinel.close();
            primary.close();
        }
    }

    @Override
    protected TargetServer startServer() throws Exception {
        final TestRedis primary = TestRedis.start("--requirepass", PASSWORD);
        return new Watched(
                primary,
                TestSentinel.start(
                        temp, primary.address(), "requirepass " + PASSWORD, "sentinel auth-pass main " + PASSWORD));
    }

    @Override
    protected TargetProvider provider() {
        return new RedisSentinelProvider();
    }

    @Override
    protected String path() {
        return TestSentinel.NAME;
    }

    @Override
    protected String password() {
        return PASSWORD;
    }
}
