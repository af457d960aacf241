package io.quorate.load.internal.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On Quorate, a trace with TTLs goes to atomic keys, unless options ask for plain ones. */
class TraceTtlTest {

    @TempDir
    private Path temp;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void shouldReplayTtlsAndCleanUpWhenNoOptionNeedsPlainKeys(final boolean isAtomic) throws Exception {
        final Path trace = Files.writeString(
                temp.resolve("trace"),
                "time,op,key,size,ttl\n0.1,set,brief,64,3600\n0.2,set,lasting,64,0\n0.3,get,brief,64,0\n");
        final Path out = temp.resolve("run");
        try (NodeServer node = NodeServer.builder()
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .warmup(Duration.ZERO)
                .start()) {
            node.awaitReady(Duration.ofMinutes(1));
            final String target = "--target=quorate://" + node.name() + "?timeout=30s&dial-timeout=30s";
            final String space = "--atomic=" + isAtomic;

            final Cli.Result run = Cli.run(
                    "run",
                    target,
                    "--trace=" + trace,
                    "--out=" + out,
                    isAtomic ? "--progress=off" : "--consistency=eventual");

            assertTrue(run.out().contains("2 set as put"), run::toString);
            assertEquals(!isAtomic, run.out().contains("need plain keys, which have no TTLs"), run::toString);
            assertFalse(run.out().contains("the target has no TTLs"), run::toString);
            Cli.run("keys", target, space, "--long")
                    .expect(ExitCode.OK, "lasting\t[^\n]*never")
                    .expect(ExitCode.OK, isAtomic ? "brief\t\\S+\t\\S+\t\\d{4}-" : "brief\t[^\n]*never");
            Cli.run("clean", out.toString(), target).expect(ExitCode.OK, "");
            assertEquals("", Cli.run("keys", target, space).out());
        }
    }
}
