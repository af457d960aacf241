package io.quorate.internal.libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;

class ThrownTest {

    @Test
    void shouldTellTheCauseWhenTheExceptionHasNoMessage() {
        assertEquals(
                "ExceptionInInitializerError: IllegalStateException: too old",
                Thrown.text(new ExceptionInInitializerError(new IllegalStateException("too old"))));
        assertEquals("ClosedChannelException", Thrown.text(new ClosedChannelException()));
    }

    @Test
    void shouldSayEachThingOnceWhenMessagesRepeatTheirCauses() {
        final IOException inner = new IOException("refused");
        final IOException outer = new IOException("refused by a:1", inner);
        inner.initCause(outer);

        assertEquals("refused by a:1", Thrown.text(outer));
    }
}
