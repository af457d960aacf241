package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.system.NodeProcesses;
import io.quorate.system.Project;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/tutorial.md: saves its files, runs its commands, and finds the lines that it shows. Only ports and process IDs differ. */
@Tag("timed") // no call may fail, with the default timeouts
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs bash")
@Tag("full")
class TutorialIT {

    private static final Pattern FILE = Pattern.compile("(?s)<!-- file: (\\S+) -->\\n```java\\n(.*?)```");
    private static final Pattern COMMAND = Pattern.compile("(?m)^\\$ (.*)\\n((?:[^$`\\n].*\\n)*)");
    private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)700([123])");

    /** A time, a size, a token or a count with a comma. Other numbers must be as the page shows them. */
    private static final String VARYING =
            "~?(?<![\\d.])\\d+(?:[.,]\\d+(?![\\d.])| ?\\d{9,})(?: [KMG]iB)?|(?<=process )\\d+|\\d(?= dead)";

    private static final String THIRD_NODE = "4713";

    private final List<Program> servers = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private int firstPort;

    @TempDir
    private Path folder;

    @AfterEach
    void stopServers() throws IOException, InterruptedException {
        for (final Program server : servers) {
            try (server) {
                if (Program.isAlive(server.pid())) {
                    server.signal("TERM");
                    server.end();
                }
            }
        }
    }

    @Test
    void shouldSeeWhatThePageShowsWhenItsStepsAreFollowed() throws IOException, InterruptedException {
        firstPort = Ports.takeRange(NodeProcesses.COUNT);
        final String page = PORT.matcher(Files.readString(Project.file("docs/tutorial.md")))
                .replaceAll(port -> Integer.toString(firstPort + Integer.parseInt(port.group(1)) - 1));
        layOutProgram();
        for (final MatchResult file : FILE.matcher(page).results().toList()) {
            Files.writeString(folder.resolve(file.group(1)), file.group(2));
        }

        final List<MatchResult> commands = COMMAND.matcher(page).results().toList();
        for (final MatchResult command : commands) {
            follow(
                    command.group(1),
                    command.group(2).lines().map(TutorialIT::shapeOf).toList());
        }

        assertEquals(page.lines().filter(line -> line.startsWith("$ ")).count(), commands.size());
        final String report = Files.readString(folder.resolve("runs/tutorial/report.html"));
        assertTrue(report.contains("lost nodes"));
    }

    /** As in an archive, so that the launcher builds nothing. */
    private void layOutProgram() throws IOException {
        final Path launcher = Files.createDirectory(folder.resolve("bin")).resolve("quorate");
        Files.copy(Project.file("quorate"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(folder.resolve("quorate"), launcher);
        final Path jars = Path.of(System.getProperty("quorate.jar")).getParent();
        Files.createSymbolicLink(folder.resolve("lib"), jars);
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("target")).resolve("launcher"), jars);
        Files.createSymbolicLink(
                folder.resolve("samples"), Project.file("samples").toAbsolutePath());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("XDG_CACHE_HOME", folder.toString());
    }

    private void follow(final String command, final List<Pattern> shown) throws IOException, InterruptedException {
        if (command.startsWith("export ")) {
            final String[] variable = command.substring("export ".length()).split("=", 2);
            environment.put(variable[0], variable[1]);
        } else if (command.matches("\\./quorate (up|node .*)")) {
            final Program server = start(command.endsWith(" up") ? command + " --port " + firstPort : command);
            servers.add(server);
            for (final Pattern line : shown) {
                server.awaitOut(line.pattern());
            }
        } else {
            run(command, shown);
        }
    }

    private void run(final String command, final List<Pattern> shown) throws IOException, InterruptedException {
        final String pid = servers.get(0)
                .awaitOut(":" + (firstPort + 2) + " is process (\\d+)")
                .group(1);
        try (Program program = start(
                command.replaceFirst("^java", Jvm.tool("java")).replaceFirst(" " + THIRD_NODE + "$", " " + pid))) {
            final Cli.Result result = program.end();
            // A busy machine may not hold the rate, which changes the result's words too.
            final boolean wasTooBusy = result.exitCode() == ExitCode.RATE_NOT_HELD;
            assertTrue(result.exitCode() == ExitCode.OK || wasTooBusy, () -> command + ": " + result);
            assertFalse(result.out().contains(".internal."), () -> command + " names an internal class: " + result);
            // As the page says, one record of the lock counts as live for a minute. This test may be faster than that.
            final String out = result.out().replace("10003 live and 1 dead", "10002 live and 2 dead");
            for (final Pattern line : wasTooBusy ? shown.subList(1, shown.size()) : shown) {
                assertTrue(line.matcher(out).find(), () -> command + " does not print " + line + ": " + result);
            }
        }
    }

    private Program start(final String command) throws IOException {
        return Program.start(folder, "step", List.of("bash", "-c", "exec " + command + " 2>&1"), environment);
    }

    private static Pattern shapeOf(final String line) {
        // A version and a verdict differ from run to run as a whole.
        if (line.matches("(put version|verdict:) .*")) {
            return Pattern.compile(line.replaceFirst("(?<=version |verdict: )[^,]+", ".+"));
        }
        return Pattern.compile(Stream.of(line.strip().split(VARYING, -1))
                .map(text -> Stream.of(text.split(" +", -1)).map(Pattern::quote).collect(Collectors.joining(" +")))
                .collect(Collectors.joining("~?[\\d.,]+(?: [KMG]iB)?")));
    }
}
