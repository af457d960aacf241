package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which transport a command uses, and what it says about it. */
@Timeout(120)
class TransportOptionTest {
    private static final String PATIENT = " --dial-timeout=60s --timeout=30s";

    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource({
        "run, direct, sleep",
        "search, direct, sleep",
        "sweep --rates=1k --idle=poll, direct, poll",
        "run --transport=grpc, grpc, sleep",
        "run --legacy=stamping, grpc, sleep",
        "run --target=127.0.0.1:1, grpc, sleep",
        "run --target=127.0.0.1:1 --transport=direct --idle=spin, direct, spin",
        "run --target=inprocess, grpc, sleep",
        "load --target=127.0.0.1:1, grpc, sleep"
    })
    void shouldChooseTheTransportWhenTheTargetIsKnown(final String line, final String transport, final String idle) {
        assertChooses(transport, idle, line);
    }

    @Test
    @Tag("slow")
    void shouldKeepTheTransportOfARunWhenItIsRepeated() throws IOException {
        final Path unrecorded = Files.writeString(
                temp.resolve("run.json"), "{\"schema\": \"quorate-run/1\", \"config\": {\"target\": \"local\"}}");
        final Path grpc = Files.writeString(temp.resolve("grpc.yaml"), "transport: grpc");
        final Path direct = Files.writeString(temp.resolve("direct.yaml"), "transport: direct\nidle: poll");

        assertChooses("grpc", "sleep", "run", "--config=" + unrecorded);
        assertChooses("grpc", "sleep", "run", "--config=" + grpc);
        assertChooses("direct", "poll", "run", "--config=" + direct);
        assertChooses("grpc", "sleep", "run --target=noop", "--config=" + direct);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run --transport=direct --legacy=stamping                     | --legacy=stamping is for older servers
            run --transport=grpc --idle=poll                             | --idle=poll has no effect on the grpc
            get k --target=127.0.0.1:1 --idle=spin                       | use --transport=direct, or leave it out
            get k --target=127.0.0.1:1 --transport=redis --idle=spin     | --idle=spin has no effect on the redis
            ring --target=127.0.0.1:1 --transport=direct --redis-user=a  | --redis-user is for Redis servers
            ring --target=127.0.0.1:1 --transport=direct --token-file=t  | --token-file needs encryption
            ring --target=127.0.0.1:1 --transport=direct --tls-ca=none   | --tls-ca=none
            run --target=inprocess --transport=direct                    | --transport has no effect on --target=inprocess
            run --target=noop --idle=poll                                | --idle has no effect on --target=noop
            node --listen=127.0.0.1:0 --idle=yield                       | expected one of
            node --listen=127.0.0.1:0 --max-connections=0                | --max-connections=0 must
            node --listen=127.0.0.1:0 --max-connections-per-client=0     | --max-connections-per-client=0 must
            node --listen=127.0.0.1:0 --max-key-bytes=0                  | --max-key-bytes=0 must
            node --listen=127.0.0.1:0 --max-value-bytes=-1               | --max-value-bytes=-1 must
            """)
    void shouldRefuseAnOptionByNameWhenItDoesNotFitTheTransport(final String line, final String problem) {
        final Cli.Result result = call(line);

        assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        assertTrue(result.err().contains(problem), result::toString);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldShareKeysWithGrpcWhenOperationsUseTheDirectTransport() throws IOException {
        try (TestNodes nodes = TestNodes.start(3)) {
            final String grpc = " --target=" + nodes.target() + PATIENT;
            final String direct = grpc + " --transport=direct";

            succeed("put greeting hello" + direct);
            assertEquals("hello", succeed("get greeting" + grpc).out().strip());
            assertEquals(
                    "hello", succeed("get greeting --idle=poll" + direct).out().strip());
            succeed("delete greeting" + direct);
            assertEquals(ExitCode.FAILED, call("get greeting" + grpc).exitCode());
            succeed("ring --transport=direct --dial-timeout=60s --target=" + nodes.address(0));

            final String load = "load --keys=20 --seed=1";
            final String out = "--out=" + temp.resolve("load");
            final String advice = succeed(load + direct, out).err();
            assertTrue(advice.contains(nodes.target() + "' --transport=direct "), advice);
            assertTrue(succeed(load + grpc, out).out().contains("20 of 20 before"));
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldRecordTheTransportAndNotCompareWhenRunsDifferInIt() throws IOException {
        final Path grpc = temp.resolve("grpc");
        final Path direct = temp.resolve("direct");
        try (TestNodes nodes = TestNodes.start(3)) {
            final String run = "run -v --keys=10 --seed=1 --warmup=0s --duration=200ms --rate=50 --target="
                    + nodes.target() + PATIENT;

            final Cli.Result byDefault = call(run, "--out=" + grpc);
            final Cli.Result named = call(run + " --transport=direct --idle=poll", "--out=" + direct);

            assertTrue(byDefault.out().lines().anyMatch("transport: grpc"::equals), byDefault::toString);
            assertTrue(named.out().lines().anyMatch("transport: direct, idle poll"::equals), named::toString);
            succeed("verify", direct.toString());
        }
        final Cli.Result compared = call("compare", grpc.toString(), direct.toString());
        assertEquals(ExitCode.NOT_COMPARABLE, compared.exitCode());
        assertTrue(
                compared.toString().contains("--transport: grpc in " + grpc + ", direct in " + direct),
                compared::toString);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldKeepTheRingRefreshOfTheUrlWhenALoadRuns() throws IOException {
        try (TestNodes nodes = TestNodes.start(3)) {
            final Cli.Result run = call(
                    "run --keys=10 --warmup=0s --duration=50ms --target=quorate://" + nodes.target()
                            + "?ring-refresh-gap=5s" + PATIENT,
                    "--out=" + temp.resolve("run"));

            assertTrue(run.out().startsWith("result: "), run::toString);
        }
    }

    @Test
    void shouldNameNoTransportWhenTheTargetUsesNone() {
        final Cli.Result run = call("run -v --target=noop --warmup=0s --duration=50ms", "--out=" + temp.resolve("run"));

        assertTrue(run.out().contains("seed: "), run::toString);
        assertFalse(run.out().contains("transport: "), run::toString);
    }

    private static void assertChooses(
            final String transport, final String idle, final String line, final String... more) {
        final List<String> options =
                succeed(line + " --print-config", more).out().lines().toList();
        assertTrue(options.containsAll(List.of("transport: " + transport, "idle: " + idle)), options::toString);
    }

    private static Cli.Result succeed(final String line, final String... more) {
        final Cli.Result result = call(line, more);
        assertEquals(ExitCode.OK, result.exitCode(), () -> line + ": " + result);
        return result;
    }

    private static Cli.Result call(final String line, final String... more) {
        final List<String> words = new ArrayList<>(List.of(line.split(" ")));
        words.addAll(List.of(more));
        return Cli.run(words.toArray(String[]::new));
    }
}
