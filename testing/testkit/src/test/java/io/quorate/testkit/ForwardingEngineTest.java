package io.quorate.testkit;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quorate.node.StorageEngine;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class ForwardingEngineTest {
    @Test
    void shouldForwardAMethodWhenItHasADefault() {
        for (final Method method : ForwardingEngine.class.getMethods()) {
            assertNotEquals(StorageEngine.class, method.getDeclaringClass(), method.getName());
        }
    }
}
