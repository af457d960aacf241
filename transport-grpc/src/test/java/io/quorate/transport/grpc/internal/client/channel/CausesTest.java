package io.quorate.transport.grpc.internal.client.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
    void shouldNameTheCauseWhenAClassCannotBeLinked() {
        final String text = Causes.ofThrown(new ExceptionInInitializerError(new IllegalStateException("too old")));

        assertEquals("ExceptionInInitializerError: IllegalStateException: too old", text);
    }
}
