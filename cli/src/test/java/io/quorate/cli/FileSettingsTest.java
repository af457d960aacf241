package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.config.ResolvedConfig;
import io.quorate.url.internal.Parameter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A setting in a file counts as the same option on the command line does, with either form of target. */
@Timeout(600)
class FileSettingsTest {

    private static final String SAVED = """
            {"schema": "quorate-run/1", "config": {"target": "local", "transport": "grpc", "tls": "false", "seed": "1",
              "binary": "%s", "replication-factor": "%s", "vnodes": "7", "hash": "murmur3-32", "redis-prefix": "q:",
              "consistency": "%s", "read-quorum": "%s", "write-quorum": "%s", "dial-timeout": "60s"}}
            """;

    private static TestNodes nodes;
    private static String url;

    @TempDir
    private Path temp;

    @BeforeAll
    static void start() throws IOException {
        nodes = TestNodes.start(3);
        url = "quorate://" + nodes.address(0);
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldRunTheSameLoadWhenAnOptionThatAUrlHasTooIsInAFile() throws IOException {
        final OptionValues values = new OptionValues(temp);
        for (final String option : OptionValues.options("load")) {
            if (Parameter.named(option) != null) {
                final List<String> all = values.of(option);
                assertSameInAFile("load", option, all.get(all.size() > 1 ? 1 : 0), List.of(url));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "search", "sweep", "load"})
    @Tag("slow")
    @Tag("full")
    void shouldRunTheSameLoadWhenAnyOptionIsInAFile(final String command) throws IOException {
        final OptionValues values = new OptionValues(temp);
        final Set<String> options = OptionValues.options(command);
        options.remove("target");
        if (!command.equals("run")) {
            // Both commands have them from the same class.
            options.removeAll(OptionValues.options("run"));
        }
        for (final String option : options) {
            for (final String value : values.of(option)) {
                assertSameInAFile(command, option, value, List.of(nodes.target(), url));
            }
        }
    }

    private void assertSameInAFile(
            final String command, final String option, final String value, final List<String> targets)
            throws IOException {
        for (final String target : targets) {
            final Map<String, String> settings = new LinkedHashMap<>(Map.of("seed", "1", "dial-timeout", "20s"));
            if (command.equals("sweep")) {
                settings.put("rates", "1k");
            }
            for (final String argument : OptionValues.arguments(option, value)) {
                final String[] parts = argument.substring(2).split("=", 2);
                settings.put(parts[0], parts[1]);
            }
            settings.remove("target");
            if (target.equals(url) && !"direct".equals(settings.getOrDefault("transport", "direct"))) {
                // The URL names the transport, and these are for another.
                continue;
            }
            settings.keySet().removeIf(name -> target.equals(url) && name.equals("transport"));
            final List<String> line = new ArrayList<>(List.of("--target=" + target));
            settings.forEach((name, text) -> line.add("--" + name + "=" + text));
            final Cli.Result typed = print(command, line.toArray(String[]::new));

            final Cli.Result besideTarget = print(command, config(ResolvedConfig.yaml(settings)), "--target=" + target);
            settings.put("target", target);
            final Cli.Result withTarget = print(command, config(ResolvedConfig.yaml(settings)));
            for (final Cli.Result filed : List.of(besideTarget, withTarget)) {
                assertEquals(typed.exitCode(), filed.exitCode(), () -> line + ": " + typed + filed);
                assertEquals(typed.out(), filed.out(), line::toString);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {target: 'URL', consistency: eventual, read-quorum: 1} |                         | consistency: eventual,read-quorum: 1,write-quorum: 2
            {target: 'URL&timeout=7s', timeout: 8s}                |                         | timeout: 8s
            {target: 'URL', timeout: 8s, transport: direct}        | --timeout=9s            | timeout: 9s
            {timeout: 8s, write-quorum: 3, transport: grpc}        | --target=URL&timeout=7s | timeout: 7s,write-quorum: 3,transport: direct
            {binary: true, max-in-flight: 1k}                      | --target=URL            | binary: true,max-in-flight: 1k
            """)
    void shouldLetTheMoreSpecificPlaceWinWhenSeveralHaveAnOption(
            final String file, final String typed, final String expected) throws IOException {
        final String patient = url + "?dial-timeout=60s";
        final String config = config(file.replace("URL", patient));

        assertPrints(
                expected, typed == null ? print("run", config) : print("run", config, typed.replace("URL", patient)));
    }

    @Test
    void shouldNameTheLineWhenAValueBesideAUrlIsWrong() throws IOException {
        print("run", config("target: " + url + "?dial-timeout=60s\nconsistency: eventual."))
                .expect(ExitCode.USAGE, "--consistency.*x.yaml:2");
    }

    @Test
    void shouldRefuseWhenAFileNamesAnotherTransportThanItsUrl() throws IOException {
        print("run", config("{target: '" + url + "', transport: grpc}"))
                .expect(ExitCode.USAGE, "remove \"transport\" from the file");
    }

    @Test
    void shouldKeepTheChoicesOfASavedRunWhenAUrlNamesAnotherCluster() throws IOException {
        final Path run = temp.resolve("run.json");

        Files.writeString(run, SAVED.formatted(true, 3, "eventual", 1, 3));
        assertPrints(
                "consistency: eventual,read-quorum: 1,write-quorum: 3,binary: true,vnodes: 256,transport: direct",
                print("run", "--config=" + run, "--target=" + url));

        Files.writeString(run, SAVED.formatted(false, 5, "quorum", 3, 3));
        assertPrints(
                "replication-factor: 3,read-quorum: 2,write-quorum: 2,binary: true,hash: xxh3-64",
                print("run", "--config=" + run, "--target=" + url));
    }

    @ParameterizedTest
    @ValueSource(strings = {"verify", "clean"})
    void shouldLeaveTheQuorumsToTheRunWhenAUrlNamesItsServers(final String command) throws IOException {
        Files.writeString(temp.resolve("run.json"), SAVED.formatted(true, 3, "eventual", 3, 1));
        final String[] args = {command, "--target", url, temp.toString()};

        final String expanded = String.join(" ", UrlTarget.expand(Quorate.commandLineFor(args), args));

        assertTrue(expanded.contains("--vnodes=256"), expanded);
        assertFalse(expanded.matches(".*--(consistency|read-quorum|write-quorum).*"), expanded);
    }

    private static void assertPrints(final String lines, final Cli.Result result) {
        assertTrue(result.out().lines().toList().containsAll(List.of(lines.split(",", -1))), result::toString);
    }

    private String config(final String text) throws IOException {
        return "--config=" + Files.writeString(temp.resolve("x.yaml"), text);
    }

    private static Cli.Result print(final String command, final String... arguments) {
        final List<String> all = new ArrayList<>(List.of(command, "--print-config"));
        all.addAll(List.of(arguments));
        try {
            return Cli.run(all.toArray(String[]::new));
        } catch (final CommandFailure e) {
            // A URL is resolved before the command runs.
            return new Cli.Result(e.exitCode(), "", String.valueOf(e.getMessage()));
        }
    }
}
