package io.quorate.cli.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageEngine;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.DiskEngines;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.SystemEnv;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands say about folders, without a node that serves. */
@Timeout(60)
class DataFolderTest {

    @TempDir
    private Path temp;

    private Path data() throws Exception {
        final Path data = temp.resolve("data");
        final NodeConfig config = NodeConfig.of("127.0.0.1:7001", List.of(NodeDescriptor.of("127.0.0.1:7001")));
        final DiskOptions options = new DiskOptions(SyncMode.ALWAYS, DiskOptions.LEAST_MEMORY_BYTES, problem -> {});
        try (StorageEngine engine = DiskEngines.find().open(data, config, options, new SystemEnv("test"))) {
            assertEquals(1, engine.facts().bootCount());
        }
        return data;
    }

    @Test
    void shouldRefuseTheFolderOfAnotherNode() throws Exception {
        final Path data = data();

        final Cli.Result result = Cli.run("node", "--listen", "127.0.0.1:0", "--data", data.toString());

        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(
                result.err()
                        .startsWith("quorate: --data: " + data + " holds the data of member 127.0.0.1:7001, not of "),
                result::toString);
    }

    @Test
    void shouldCheckAndBackUp() throws Exception {
        final Path data = data();
        final Path backup = temp.resolve("backup");

        assertEquals(new Cli.Result(0, "0 keys whole, 0 problems\n", ""), Cli.run("node", "check", "--data=" + data));
        assertEquals(
                0,
                Cli.run("node", "backup", "--data=" + data, backup.toString()).exitCode());
        assertEquals(0, Cli.run("node", "check", "--data=" + backup).exitCode());
        final Cli.Result again = Cli.run("node", "backup", "--data=" + data, backup.toString());
        assertEquals(ExitCode.USAGE, again.exitCode());
        assertTrue(again.err().contains("exists: name a new directory"), again::toString);

        Files.delete(data.resolve("db/CURRENT"));
        final Cli.Result damaged = Cli.run("node", "check", "--data=" + data);
        assertEquals(ExitCode.VIOLATION, damaged.exitCode(), damaged::toString);
        assertTrue(damaged.out().contains("1 problem"), damaged::toString);
        assertEquals(ExitCode.USAGE, Cli.run("node", "check", "--data=" + temp).exitCode());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--sync=none | --sync is only for nodes with --data",
                "--data=x --sync=often | --sync=often is unknown: use always, interval:50ms or none",
                "--data=x --sync=interval:2 | is not a duration",
                "--data=x --sync=interval:2h | must be 1ms to 1h",
                "--data=x --data-memory=1M | --data-memory=1000000 must be 8388608 or more",
                "--data=x --sync=none --linearizable-puts | or accept it by --allow-data-loss",
            })
    void shouldRefuseOptionsThatCannotBe(final String options, final String reason) {
        final String[] args = ("node --listen=127.0.0.1:0 " + options).split(" ");

        final Cli.Result result = Cli.run(args);

        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(result.err().contains(reason), result::toString);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldLeaveTheKeysOnDiskWhenARunHasData() throws Exception {
        final Path data = temp.resolve("data");

        final Cli.Result run = Cli.run(
                "run",
                "--data=" + data,
                "--keys=50",
                "--rate=50",
                "--warmup=0s",
                "--duration=200ms",
                "--out=" + temp.resolve("run"));

        try (Stream<Path> nodes = Files.list(data)) {
            final int copies = nodes.map(
                            node -> Cli.run("node", "check", "--data=" + node).out())
                    .mapToInt(said -> Integer.parseInt(said.replace(" keys whole, 0 problems\n", "")))
                    .sum();
            assertTrue(copies >= 2 * 50, () -> copies + " copies after " + run);
        }
    }
}
