package io.quorate.transport.grpc.internal.client.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

class CausesTest {

    @Test
    void shouldKeepTheCauseWhenAnExceptionHasNoMessage() {
        final Status status =
                Status.INTERNAL.withCause(new IllegalStateException(null, new ArithmeticException("odd")));

        assertEquals("INTERNAL (IllegalStateException: ArithmeticException: odd)", Causes.described(status));
    }

    @Test
    void shouldNameTheJarsWhenAClassCannotBeLinked() {
        final String text = Causes.ofThrown(new ExceptionInInitializerError(new IllegalStateException("too old")));

        assertTrue(text.contains("too old") && text.contains("grpc-netty-shaded-1."), text);
        assertTrue(text.contains("gRPC 1.68 or newer"), text);
    }
}
