package io.quorate.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

final class NodeTransportTest {

    @Test
    void shouldGiveItsUrlWhenATransportIsNamed() {
        assertEquals("quorate://127.0.0.1:1", NodeTransport.named("direct").url("127.0.0.1:1"));
        assertEquals("quorate+grpc://127.0.0.1:1", NodeTransport.named("grpc").url("127.0.0.1:1"));
    }

    @Test
    void shouldListTheChoicesWhenTheNameIsUnknown() {
        final Exception error = assertThrows(IllegalArgumentException.class, () -> NodeTransport.named("redis"));

        assertEquals("-Dquorate.test.transport=redis must be direct or grpc", error.getMessage());
    }
}
