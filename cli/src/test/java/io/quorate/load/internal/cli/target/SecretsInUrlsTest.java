package io.quorate.load.internal.cli.target;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.plugin.MemoryPlugin;
import io.quorate.load.internal.plugin.PluginName;
import io.quorate.load.internal.plugin.Plugins;
import io.quorate.ringsource.internal.RingSources;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No piece of a password reaches a message, a log or a run folder, wherever in a URL it stands and whatever characters it has. */
@Timeout(300)
@Tag("slow")
@Tag("full")
class SecretsInUrlsTest {
    private static final String PIECE = "zq7xk9wv";
    private static final List<String> CHARACTERS = List.of(
            "@", ":", "/", "//", "://", "?", "#", "&", "=", ",", " ", "%", "%40", "[", "]", "1", "'", "$", "\\");
    /** Right and wrong; the secret is at the star. */
    private static final List<String> FORMS = List.of(
            "memory://ann:*@open:1",
            "memory://:*@open:1,b:2/path?flaw=none",
            "memory://ann:*@open",
            "memory://ann:*@open:1?flaw=wrong",
            "memory://ann:*@open:1?unknown=1",
            "memory://ann:*@open:99999",
            "memory://ann:*@",
            "memory://open:1?password=*",
            "memory://open?flaw=none&PWD=*&b",
            "memory://ann@open:1/?token=*",
            "memroy://ann:*@open:1",
            "etcd://ann:*@open:1/prefix?unknown=1",
            "memory:/ann:*@open:1",
            "://ann:*@open:1",
            "ann:*@open:1");

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);

    @TempDir
    private Path temp;

    private Path jar;

    @BeforeEach
    void install() throws IOException {
        System.out.println("seed " + seed);
        jar = MemoryPlugin.jar(temp.resolve("plugins"));
    }

    private String url() {
        final StringBuilder secret = new StringBuilder();
        final int parts = random.nextInt(5);
        final int piece = random.nextInt(parts + 1);
        for (int i = 0; i <= parts; i++) {
            secret.append(
                    i == piece || random.nextInt(3) == 0 ? PIECE : CHARACTERS.get(random.nextInt(CHARACTERS.size())));
        }
        return FORMS.get(random.nextInt(FORMS.size())).replace("*", secret);
    }

    private static void assertClean(final Object given, final Object shown) {
        assertFalse(shown.toString().toLowerCase(Locale.ROOT).contains(PIECE), () -> given + " gives " + shown);
    }

    private static String traceOf(final Throwable error) {
        final StringWriter text = new StringWriter();
        error.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    @Test
    void shouldShowNoSecretWhenTheLibraryGetsAnyUrl() {
        final Plugins plugins = new Plugins(List.of(jar));
        for (int i = 0; i < 3_000; i++) {
            final String url = url();
            assertClean(url, traceOf(assertThrows(IllegalArgumentException.class, () -> QuorateClient.builder()
                    .target(url))));
            assertClean(url, traceOf(assertThrows(IllegalArgumentException.class, () -> RingSources.open(url))));
            try {
                assertClean(url, PluginName.isUrl(url) ? PluginName.of(url, plugins) : "");
            } catch (final IllegalArgumentException e) {
                assertClean(url, traceOf(e));
            }
        }
    }

    @Test
    void shouldShowNoSecretWhenACommandGetsAnyUrl() throws IOException {
        for (int i = 0; i < 150; i++) {
            final String url = url();
            final String plugin = "--plugin-path=" + jar;
            final Path config = temp.resolve("config.yaml");
            final String quoted = "'" + url.replace("'", "''") + "'";
            Files.writeString(config, "target: " + (random.nextBoolean() ? quoted : quoted + " broken: [") + "\n");
            final List<List<String>> commands = List.of(
                    List.of("run", plugin, "--print-config", "--target=" + url),
                    List.of("run", plugin, "--print-config", "--config=" + config),
                    List.of("run", "--print-config", url),
                    List.of("run", "--print-config", "--tagret=" + url),
                    List.of("get", "--target", url, "key"),
                    List.of("get", "--transport=redis", "--target", url, "key"),
                    List.of("node", "--peers=" + url),
                    List.of("cluster", "status", "--ring=" + url));
            final List<String> command = commands.get(random.nextInt(commands.size()));
            assertClean(List.of(command, Files.readString(config)), Cli.run(command.toArray(String[]::new)));
        }
    }

    @Test
    void shouldKeepNoSecretInLogsAndRunFoldersWhenALoadRuns() throws IOException {
        final List<String> log = new CopyOnWriteArrayList<>();
        final Handler handler = new Handler() {
            @Override
            public void publish(final LogRecord line) {
                log.add(new SimpleFormatter().format(line));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        final List<String> urls = new ArrayList<>(List.of("memory://" + PIECE + "@open:1"));
        Logger.getLogger("").addHandler(handler);
        try {
            for (int ran = 0, i = 0; ran < 4; i++) {
                assertTrue(i < 500, "too few URLs are valid");
                urls.add(url());
                final Path out = temp.resolve("run-" + i);
                final Cli.Result result = Cli.run(
                        "run",
                        "--plugin-path=" + jar,
                        "--target=" + urls.get(i),
                        "--keys=5",
                        "--rate=100",
                        "--warmup=0s",
                        "--duration=100ms",
                        "--progress=off",
                        "--out=" + out);
                assertClean(urls.get(i), List.of(result, log));
                if (result.exitCode() != ExitCode.USAGE) {
                    ran++;
                    assertCleanFiles(urls.get(i), out);
                }
            }
        } finally {
            Logger.getLogger("").removeHandler(handler);
        }
    }

    private static void assertCleanFiles(final String url, final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(
                        Files.readString(file, StandardCharsets.ISO_8859_1).contains(PIECE),
                        () -> url + " is in " + file);
            }
        }
    }
}
