package io.quorate.target.etcd.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.testkit.server.internal.TargetConfigs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a target says before it has a server. */
class EtcdTargetProviderTest {

    @Test
    void shouldPromiseEventualReadsWhenTheyAreSerializable() throws Exception {
        try (Target target = create("true")) {
            assertEquals(Promise.EVENTUAL, target.promise());
        }
    }

    @Test
    void shouldNameTheParameterWhenItsValueIsBad() {
        final String message = assertThrows(IllegalArgumentException.class, () -> create("yes"))
                .getMessage();

        assertTrue(message.contains("serializable"), message);
    }

    private static Target create(final String serializable) throws Exception {
        return new EtcdTargetProvider()
                .create(TargetConfigs.of(
                        "etcd", List.of("127.0.0.1:1"), Map.of("serializable", serializable), null, null));
    }
}
