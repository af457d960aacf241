package io.quorate.target.redis.internal;

import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The same for the client that many applications have. */
@Tag("slow")
@Tag("full")
class LettuceContractTest extends RedisTargetContractTest {

    @Override
    protected Map<String, String> options() {
        return Map.of("client", "lettuce");
    }
}
