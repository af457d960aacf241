package io.quorate.target.redis;

import java.util.Map;

/** The same for the client that many applications have. */
class LettuceContractTest extends RedisTargetContractTest {

    @Override
    protected Map<String, String> options() {
        return Map.of("client", "lettuce");
    }
}
