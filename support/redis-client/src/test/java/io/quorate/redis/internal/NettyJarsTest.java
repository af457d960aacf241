package io.quorate.redis.internal;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class NettyJarsTest {

    @Test
    void shouldNameTheJarsAndTheFixWhenVersionsAreMixed() {
        final ClassLoader withOlderBase = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("io.netty.util.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };

        final String message = assertThrows(IllegalStateException.class, () -> NettyJars.requireFit(withOlderBase))
                .getMessage();

        assertTrue(message.contains("netty-transport-4.2") && message.contains("netty-bom"), message);
    }
}
