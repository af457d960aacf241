package io.quorate.target.cassandra.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.target.Target;
import io.quorate.target.TargetException;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.TargetConfigs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What can be seen without a server; the rest is in {@link CassandraIT}. */
class CassandraTargetTest {

    @Test
    void shouldSayWhyWhenItCannotConnect() throws Exception {
        final String nobody = "127.0.0.1:" + ServerProcess.freePort();
        try (Target target = new CassandraTargetProvider()
                .create(TargetConfigs.of("cassandra", List.of(nobody), Map.of(), "pa55word", null))) {
            final TargetException e = assertThrows(TargetException.class, target::connect);
            assertTrue(e.getMessage().contains("refused"), e.getMessage());
            assertFalse(e.getMessage().contains("pa55word"), e.getMessage());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "keyspace, a b; DROP TABLE x",
        "consistency, some",
        "replication, 0",
        "lwt, 1",
    })
    void shouldNameOptionAndValueWhenAnOptionIsWrong(final String option, final String value) {
        final IllegalArgumentException e =
                assertThrows(IllegalArgumentException.class, () -> new CassandraTargetProvider()
                        .create(TargetConfigs.of(
                                "cassandra", List.of("127.0.0.1:9042"), Map.of(option, value), null, null)));
        assertTrue(e.getMessage().contains(option + "=" + value), e.getMessage());
        assertEquals(1, e.getMessage().lines().count());
    }
}
