package io.quorate.load.internal.cli.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.load.internal.trace.Trace;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.ValueSizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceFitTest {
    private static final long HEAP_BYTES = 128 << 20;

    @TempDir
    private Path temp;

    private String problem(final String lines) throws IOException {
        final Trace trace = Trace.scan(Files.writeString(temp.resolve("trace"), lines), Trace.Limit.NONE, HEAP_BYTES);
        final String problem =
                TraceFit.heapProblem(new Replay(trace, 1, ValueSizes.fixed(1), true), true, 200, HEAP_BYTES);
        return problem == null ? "none" : problem.split(";", 2)[0];
    }

    @Test
    void shouldNameTheLineWhenTheLargestOperationsDoNotFitTogether() throws IOException {
        final String large = "0,set,a,4000000\n";
        assertEquals("none", problem("0,set,a,40\n".repeat(500) + large));
        assertEquals("line 1 has a value of 4000000 bytes", problem(large.repeat(50)));
        assertEquals("line 2 has a value of 500000000 bytes", problem(large + "0,get,b,500000000\n"));
        final String many = "1.0 [0 a:1] \"MGET\"" + " \"k\"".repeat(1_000) + "\n";
        assertEquals("none", problem(many));
        assertEquals("line 1 has a multi-get of 1000 keys", problem(many.repeat(100)));
    }
}
