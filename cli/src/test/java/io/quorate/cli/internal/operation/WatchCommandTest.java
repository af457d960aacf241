package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.Quorate;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
class WatchCommandTest {
    private static final AtomicBoolean IS_OVERLOADED = new AtomicBoolean();
    private static final AtomicBoolean IS_FORBIDDEN = new AtomicBoolean();

    private static TestNodes nodes;
    private static QuorateClient writer;

    @BeforeAll
    static void start() throws IOException {
        nodes = TestNodes.faulty(3, WatchCommandTest::unreliable);
        writer = QuorateClient.builder(url())
                .requestTimeout(Duration.ofSeconds(60))
                .connect();
    }

    @AfterAll
    static void stop() {
        writer.close();
        nodes.close();
    }

    @AfterEach
    void heal() {
        IS_OVERLOADED.set(false);
        IS_FORBIDDEN.set(false);
    }

    @Test
    void shouldPrintOneLineWhenTheValueIsAbsentEmptyOrBinary() {
        assertEquals("absent\n", first("line"));
        writer.put("line", "");
        assertEquals("value\t\n", first("line"));
        writer.putBytes("line", new byte[] {'a', '\n', '\\', -1});
        assertEquals("value\ta\\x0a\\x5c\\xff\n", first("--key-hex=6c696e65"));
        assertEquals("absent\n", first("--atomic", "no-line"));
    }

    @Test
    void shouldNameTheFlagWhenOnlyAnAtomicKeyHasTheName() {
        writer.atomic().set("hinted", "1");

        final Cli.Result result = Cli.run(watch("--count=1", "hinted"));

        assertEquals("absent\n", result.out());
        assertTrue(result.err().contains("use 'quorate watch --atomic'"), result::toString);
    }

    @Test
    void shouldPrintSizeAndVersionWhenAskedTo() {
        final Version version = writer.atomic().set("raw", "a\nb");

        assertEquals("value\t3\na\nb\n", first("--atomic", "--raw", "raw"));
        assertEquals("value\t" + version + "\ta\\x0ab\n", first("--atomic", "--with-version", "raw"));
    }

    @Test
    void shouldPrintWhatAGetDoesWhenJsonIsWanted() {
        writer.putBytes("json", new byte[] {0, -1});

        assertEquals(
                Cli.run("get", "--target=" + url(), "--timeout=60s", "--json", "json")
                        .out(),
                first("--json", "json"));
        assertEquals("{\"key\":\"json\",\"absent\":true,\"atomic\":true}\n", first("--json", "--atomic", "json"));
    }

    @Test
    void shouldRefuseWhenTheCountOrTheKeyIsInvalid() {
        for (final String[] args : List.of(watch("--count=0", "key"), watch("--count=x", "key"), watch(), watch(""))) {
            final Cli.Result result = Cli.run(args);
            assertEquals(ExitCode.USAGE, result.exitCode(), result::toString);
        }
    }

    @Test
    void shouldTellStandardErrorAndGoOnWhenTheClusterFailsForAWhile() {
        IS_OVERLOADED.set(true);
        final Cli.Result result = Cli.run(
                line -> {
                    IS_OVERLOADED.set(false);
                    if (line.equals("quorate: resumed")) {
                        writer.put("outage", "over");
                    }
                },
                watch("--count=2", "outage"));

        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        assertEquals("absent\nvalue\tover\n", result.out());
        assertTrue(result.err().startsWith("quorate: out of touch"), result::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(60)
    void shouldFailWhenAnErrorIsPermanent(final boolean followsAnOutage) {
        IS_OVERLOADED.set(followsAnOutage);
        IS_FORBIDDEN.set(true);
        final Cli.Result result = Cli.run(line -> IS_OVERLOADED.set(false), watch("secret"));

        assertEquals(ExitCode.FAILED, result.exitCode(), result::toString);
        assertEquals("", result.out());
        assertTrue(result.err().contains("may not get"), result::toString);
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldPrintEachChangeAndEndWhenItsPipeIsClosed() throws Exception {
        final Process process = launch("--atomic", "piped");
        try {
            try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
                assertEquals("absent", lineOf(out));
                writer.atomic().put("piped", "Zoë");
                assertEquals("value\tZoë", lineOf(out));
                writer.atomic().delete("piped");
                assertEquals("absent", lineOf(out));
            }
            writer.atomic().put("piped", "unread");
            assertEquals(ExitCode.FAILED, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldEndWhenInterrupted() throws Exception {
        Program.assumeInterruptsAreHeard();
        final Process process = launch("quiet");
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            assertEquals("absent", lineOf(out));
            Program.signal(process.pid(), "INT");
            assertEquals(ExitCode.INTERRUPTED, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }

    private static String lineOf(final BufferedReader out) throws IOException {
        Poll.until("it prints a line", out::ready);
        return out.readLine();
    }

    private static Process launch(final String... args) throws IOException {
        return new ProcessBuilder(Jvm.command(List.of(Jvm.SHORT_LIVED), Quorate.class, watch(args)))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String first(final String... args) {
        final Cli.Result result = Cli.run(
                watch(Stream.concat(Stream.of("--count=1"), Stream.of(args)).toArray(String[]::new)));
        assertEquals(ExitCode.OK, result.exitCode(), result::toString);
        return result.out();
    }

    private static String[] watch(final String... args) {
        return Stream.concat(Stream.of("watch", "--target=" + url()), Stream.of(args))
                .toArray(String[]::new);
    }

    private static String url() {
        return "quorate://" + nodes.target() + "?dial-timeout=60s";
    }

    private static StorageEngine unreliable(final StorageEngine engine) {
        return new ForwardingEngine(engine) {
            @Override
            public void read(final ReplicaRequest request, final NodeReply reply) {
                if (IS_OVERLOADED.get()) {
                    reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "busy");
                } else if (IS_FORBIDDEN.get()) {
                    reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_PERMISSION_DENIED, "you may not get it");
                } else {
                    super.read(request, reply);
                }
            }
        };
    }
}
