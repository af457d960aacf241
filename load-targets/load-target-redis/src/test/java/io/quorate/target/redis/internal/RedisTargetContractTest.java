package io.quorate.target.redis.internal;

import io.quorate.redis.internal.TestRedis;
import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.target.TargetContract;
import io.quorate.testkit.contract.target.TargetServer;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The contract of all targets, against a real server with a password. */
@Tag("slow")
class RedisTargetContractTest extends TargetContract {
    private static final String PASSWORD = "open-sesame";

    /** A server as the contract wants it. */
    private record Server(TestRedis redis) implements TargetServer {
        @Override
        public List<String> addresses() {
            return List.of(redis.address());
        }

        @Override
        public void kill() {
            redis.kill();
        }

        @Override
        public void restart() {
            redis.restart();
        }

        @Override
        public void pause() {
            redis.pause();
        }

        @Override
        public void resume() {
            redis.resume();
        }

        @Override
        public void close() {
            redis.close();
        }
    }

    @Override
    protected TargetServer startServer() {
        return new Server(TestRedis.start("--requirepass", PASSWORD));
    }

    @Override
    protected TargetProvider provider() {
        return new RedisTargetProvider();
    }

    @Override
    protected String password() {
        return PASSWORD;
    }
}
