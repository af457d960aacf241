package io.quorate.rocksdb.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("full")
class StorageEngineBenchmarkTest {

    @ParameterizedTest
    @ValueSource(strings = {"memory", "none"})
    void shouldStoreAndReadWhenManyCallersWait(final String engine) throws Exception {
        final StorageEngineBenchmark bench = new StorageEngineBenchmark();
        bench.engine = engine;
        bench.callers = 16;
        bench.open();
        final StorageEngineBenchmark.Commits commits = new StorageEngineBenchmark.Commits();
        commits.start(bench);
        for (int i = 0; i < 1_000; i++) {
            bench.store(commits);
            bench.read(commits);
        }
        bench.close();

        assertTrue(commits.commits() <= 1_000, () -> "commits: " + commits.commits());
        assertEquals(engine.equals("memory"), commits.commits() == 0);
    }
}
