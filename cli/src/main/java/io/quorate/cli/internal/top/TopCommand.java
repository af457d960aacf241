package io.quorate.cli.internal.top;

import io.quorate.cli.internal.data.TypedKey;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.option.TlsOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Terminal;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.CellNames;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows who keeps a cluster busy. */
@Command(
        name = "top",
        description =
                "Shows the busiest keys, prefixes and clients of a cluster, and the atomic keys with the most rivals.",
        footer = {
            "",
            "Examples:",
            "  quorate top --target quorate://127.0.0.1:7001",
            "  quorate top --target quorate://127.0.0.1:7001 --duration 10s --json",
            "  quorate top --target quorate://127.0.0.1:7001 --key user/42/cart",
            "",
            "In a terminal it refreshes every two seconds, until Ctrl-C. Nodes sample their calls only while it runs. A call counts once, not once for"
                    + " each replica. It needs the role admin. It names a node that does not answer, and fails only if none does.",
            "",
            "For Redis replicas, " + TopCommand.ON_REDIS + "."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class TopCommand implements Callable<Integer> {
    public static final String ON_REDIS =
            "ask each server: 'redis-cli client list' shows its clients, 'redis-cli --hotkeys' its busiest keys under an LFU"
                    + " policy, and 'redis-cli monitor' every command";

    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final Duration USUAL_DURATION = Duration.ofSeconds(5);
    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofHours(1);
    private static final int ROWS = 10;

    @Spec
    private CommandSpec spec;

    @Mixin
    private TlsOptions tls;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            required = true,
            description =
                    "Nodes to connect to, separated by commas, or a client's URL. One running node is enough (default: the variable "
                            + TargetOptions.VARIABLE + ").")
    private String target;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = Durations.class,
            description =
                    "Watch for this long, print once, and end (default: refresh in a terminal, and otherwise 5s).")
    private @Nullable Duration duration;

    @Option(names = "--key", paramLabel = "KEY", description = "Show who uses this key, plain or atomic.")
    private @Nullable String key;

    @Option(names = "--key-hex", paramLabel = "DIGITS", description = "The same for a key in hexadecimal.")
    private @Nullable String keyHex;

    @Option(names = "--transactional", description = "With --key or --key-hex: the key is one of a transactional map.")
    private boolean isTransactional;

    @Option(
            names = "--limit",
            paramLabel = "N",
            converter = Numbers.Whole.class,
            description =
                    "Rows of each ranking (default: 10, or as many as fit into the terminal). JSON lists all clients.")
    private @Nullable Integer limit;

    @Option(names = "--json", description = "Print one line of JSON.")
    private boolean isJson;

    @Option(
            names = "--dial-timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = Durations.class,
            description = "Time to wait for a connection (default: ${DEFAULT-VALUE}).")
    private Duration dialTimeout;

    @Override
    public Integer call() throws InterruptedException {
        final byte @Nullable [] onlyKey = onlyKey();
        check();
        final List<NodeDescriptor> seeds = ServerList.parse(spec, "--target", target);
        try (Watchers watchers = new Watchers(
                new MemberFinder(tls.toNodes(dialTimeout), seeds, "--target", null, dialTimeout),
                onlyKey != null && isTransactional ? CellNames.cellOf(onlyKey) : onlyKey)) {
            connect(watchers);
            // The first call loads classes on both sides, which would shift the nodes' samples against each other.
            final Round first = watchers.sample(Duration.ZERO).join();
            requireAnswer(first.samples().keySet(), first.problems());
            if (duration == null && !isJson && Terminal.isStandardOutput()) {
                return refresh(watchers, onlyKey);
            }
            final Tally tally = watch(watchers, Objects.requireNonNullElse(duration, USUAL_DURATION));
            final int rows = Objects.requireNonNullElse(limit, ROWS);
            final PrintWriter out = spec.commandLine().getOut();
            if (isJson) {
                out.println(TopJson.of(tally, rows, onlyKey));
            } else {
                linesOf(tally, rows, onlyKey).forEach(out::println);
            }
            return ExitCode.OK;
        }
    }

    private byte @Nullable [] onlyKey() {
        Exclusion.check(spec, "--key", "--key-hex");
        try {
            final byte[] bytes = keyHex != null
                    ? HexFormat.of().parseHex(keyHex)
                    : key == null
                            ? null
                            : new TypedKey(key)
                                    .asTyped(remark ->
                                            spec.commandLine().getErr().println("quorate: " + remark));
            if (bytes != null && bytes.length == 0) {
                throw new UsageError(spec, "the key is empty: name one, or leave the option out to see all keys");
            }
            if (bytes == null && isTransactional) {
                throw new UsageError(spec, "--transactional is only for --key: without both, all kinds of keys show");
            }
            return bytes;
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--key-hex=" + keyHex + " must be two hexadecimal digits for each byte", e);
        }
    }

    private void check() {
        if (duration != null && (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0)) {
            throw new UsageError(
                    spec, "--duration=" + Durations.text(duration) + " must be at least 100ms and at most 1h");
        }
        if (limit != null && limit < 1) {
            throw new UsageError(spec, "--limit=" + limit + " must be 1 or more");
        }
    }

    private static void connect(final Watchers watchers) {
        try {
            watchers.connect();
        } catch (final CommandFailure e) {
            if (e.exitCode() != ExitCode.CANNOT_CONNECT) {
                throw e;
            }
            final String problem = String.valueOf(e.getMessage());
            final String onTls = TlsOptions.adviceOn(problem);
            throw new CommandFailure(
                    e.exitCode(),
                    problem + (onTls == null ? ". If these are Redis replicas, " + ON_REDIS : ": " + onTls),
                    e);
        }
    }

    /** Ends when its terminal is gone, or the process is. An outage is shown, and does not end it. */
    private int refresh(final Watchers watchers, final byte @Nullable [] onlyKey) throws InterruptedException {
        final PrintWriter out = spec.commandLine().getOut();
        Tally tally = watch(watchers, ROUND);
        while (!System.out.checkError()) {
            final Tally shown = tally;
            out.print(Screen.draw(
                    rows -> linesOf(shown, rows, onlyKey), Objects.requireNonNullElse(limit, ROWS), Screen.height()));
            out.flush();
            tally = sample(watchers, REFRESH);
        }
        return ExitCode.FAILED;
    }

    private static List<String> linesOf(final Tally tally, final int rows, final byte @Nullable [] onlyKey) {
        return onlyKey == null ? TopText.of(tally, rows) : TopText.ofKey(tally, rows, onlyKey);
    }

    /** As {@link #sample}, but fails if no node answers. */
    private static Tally watch(final Watchers watchers, final Duration time) throws InterruptedException {
        final Tally tally = sample(watchers, time);
        requireAnswer(tally.answered(), tally.problems());
        return tally;
    }

    private static void requireAnswer(final Set<String> answered, final Map<String, String> problems) {
        if (answered.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "no node tells who keeps it busy: "
                            + problems.entrySet().stream()
                                    .map(problem -> problem.getKey() + ": " + OptionNames.in(problem.getValue()))
                                    .collect(Collectors.joining("; ")));
        }
    }

    private static Tally sample(final Watchers watchers, final Duration time) throws InterruptedException {
        final Tally tally = new Tally();
        final long rounds = (time.toNanos() - 1) / ROUND.toNanos() + 1;
        final Duration each = time.dividedBy(rounds);
        CompletableFuture<Round> next = watchers.sample(each);
        for (long left = rounds - 1; left >= 0; left--) {
            final Round round = next.join();
            if (round.samples().isEmpty()) {
                // Failures may come at once.
                TimeUnit.NANOSECONDS.sleep(each.toNanos());
            }
            if (left > 0) {
                // The nodes already sample the next round while this one is added up.
                next = watchers.sample(each);
            }
            tally.add(round);
        }
        return tally;
    }
}
