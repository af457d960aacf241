package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.node.SyncOptions;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs today's command line as the fixtures were made: against one node with one copy of each key. */
final class Commands {

    private Commands() {}

    static TestNodes oneNode() throws IOException {
        return TestNodes.start(List.of(RingConfig.DEFAULT.withReplicationFactor(1)));
    }

    /** For keys and export, which take a bare node for one of a release without atomic keys, and for ring, since a bare node compares no keys. */
    static NodeServer oneServer() throws Exception {
        final NodeServer server = NodeServer.builder()
                .listen("127.0.0.1:0")
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .warmup(Duration.ZERO)
                .syncOptions(SyncOptions.DEFAULT.withUpkeep(SyncOptions.NEVER, TimeUnit.SECONDS.toNanos(1)))
                .start();
        try {
            server.awaitReady(Duration.ofMinutes(1));
            return server;
        } catch (final TimeoutException | InterruptedException e) {
            server.close();
            throw e;
        }
    }

    static String ringOptions(final String target) {
        return "--target " + target + " --replication-factor 1";
    }

    static String nodeOptions(final String target) {
        return ringOptions(target) + " --read-quorum 1 --write-quorum 1";
    }

    /** Runs the words of a line, followed by arguments that may have spaces. */
    static Cli.Result expect(final int exitCode, final String line, final Object... more) {
        final List<String> words = new ArrayList<>(List.of(line.split(" ")));
        for (final Object argument : more) {
            words.add(argument.toString());
        }
        final Cli.Result result = Cli.run(words.toArray(String[]::new));
        assertEquals(exitCode, result.exitCode(), () -> words + ": " + result);
        return result;
    }
}
