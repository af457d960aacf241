package io.quorate.cli;

import io.quorate.QuorateClient;
import io.quorate.cli.internal.restore.BackupScan;
import io.quorate.cli.internal.top.TopCommand;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.option.UrlSettings;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.Replication;
import io.quorate.error.ConnectionFailedException;
import io.quorate.error.QuorateException;
import io.quorate.load.internal.config.ConfigDefaults;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Replaces {@code --target=quorate://...} by the options that it stands for. So every command takes a URL, and a run records plain options.
 * Options beat the parameters of a URL in the same place, the command line beats a file, and all of them beat what the cluster announces.
 */
final class UrlTarget {

    private static final String TARGET = "--target";

    private static final String WAIT = "--wait-healthy";
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final CommandSpec command;
    /** The command line without {@code --target} and {@code --wait-healthy}. */
    private final List<String> rest = new ArrayList<>();
    /** The values of the options in it; "true" for a flag. */
    private final Map<String, String> given = new LinkedHashMap<>();

    /** The first argument that is no option. */
    private final @Nullable String plainArgument;

    /** The options that keep their value from the file. */
    private final Set<String> filed = new HashSet<>();

    private final List<String> added = new ArrayList<>();
    private final Set<String> addedNames = new HashSet<>();

    private UrlTarget(final CommandSpec command, final List<String> args) {
        this.command = command;
        final List<String> plain = new ArrayList<>();
        for (int i = 0; i < args.size(); i++) {
            if (args.get(i).equals("--")) {
                rest.addAll(args.subList(i, args.size()));
                plain.addAll(args.subList(i + 1, args.size()));
                break;
            }
            final int first = i;
            final String[] parts = args.get(i).split("=", 2);
            final OptionSpec option = parts[0].startsWith("-") ? command.findOption(parts[0]) : null;
            if (option != null) {
                final boolean valueFollows = parts.length == 1 && option.arity().min() > 0 && i + 1 < args.size();
                given.put(option.longestName(), valueFollows ? args.get(++i) : parts.length == 2 ? parts[1] : "true");
            } else {
                plain.add(args.get(i));
            }
            if (!parts[0].equals(TARGET) && !(option != null && parts[0].equals(WAIT))) {
                rest.addAll(args.subList(first, i + 1));
            }
        }
        this.plainArgument = plain.isEmpty() ? null : plain.get(0);
    }

    /** Returns the same arguments unless the target is such a URL, or comes from the environment. Fails with a {@link CommandFailure}. */
    static String[] expand(final CommandLine program, final String... args) {
        CommandLine named = program;
        int start = 0;
        for (int i = 0; i < args.length && !named.getSubcommands().isEmpty(); i++) {
            if (named.getSubcommands().containsKey(args[i])) {
                named = named.getSubcommands().get(args[i]);
                start = i + 1;
            }
        }
        final OptionSpec option = named.getCommandSpec().findOption(TARGET);
        if (option == null) {
            return args;
        }
        final UrlTarget target =
                new UrlTarget(named.getCommandSpec(), List.of(args).subList(start, args.length));
        if (target.given.containsKey(BackupScan.OPTION)) {
            if (target.given.containsKey(TARGET)) {
                throw new CommandFailure(ExitCode.USAGE, BackupScan.OPTION + " reads no cluster: leave out " + TARGET);
            }
            // The parser requires the option, which nothing reads then.
            return withTarget(args, start, "");
        }
        final String text = target.given.containsKey(TARGET)
                ? target.given.get(TARGET)
                : FileSettings.of(target.command, null).value("target");
        final String variable = System.getenv(TargetOptions.VARIABLE);
        if (!target.given.containsKey(TARGET)
                && variable != null
                && !variable.isBlank()
                && target.takesVariable(option)) {
            return expand(program, withTarget(args, start, variable.strip()));
        }
        if (text == null && target.command.name().equals("import") && target.given.containsKey("--dry-run")) {
            return withTarget(args, start, "");
        }
        if (text == null
                || Scheme.of(text) == null
                || target.given.containsKey("--help")
                || target.given.containsKey("--version")) {
            return args;
        }
        try {
            target.replace(ClientUrl.parse(text));
        } catch (final IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, TARGET + ": " + e.getMessage(), e);
        } catch (final QuorateException e) {
            throw new CommandFailure(ExitCode.of(e), OptionNames.in(String.valueOf(e.getMessage())), e);
        }
        return Stream.of(List.of(args).subList(0, start), target.added, target.rest)
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    private static String[] withTarget(final String[] args, final int at, final String target) {
        final List<String> completed = new ArrayList<>(List.of(args));
        completed.add(at, TARGET + "=" + target);
        return completed.toArray(String[]::new);
    }

    /** A load never takes it: the variable may name the cluster of a real application. */
    private boolean takesVariable(final OptionSpec target) {
        if (command.name().equals("restore")) {
            return !given.containsKey("--ring") && !given.containsKey("--dry-run");
        }
        return target.required() && !command.name().equals("load") && !given.containsKey("--version");
    }

    /** Returns the URL with the options that beat it, so that the first connection is made as the later ones are. */
    private ClientUrl withOptions(final ClientUrl written, final FileSettings file) {
        ClientUrl url = written;
        for (final Parameter parameter : Parameter.values()) {
            final OptionSpec option = command.findOption("--" + parameter.text());
            if (option == null || !parameter.schemes().contains(url.scheme())) {
                continue;
            }
            final boolean isInUrl = written.parameters().containsKey(parameter);
            final String typed = given.get(option.longestName());
            final String inFile = file.value(parameter.text());
            // A load's cap may be written as 1k, which a URL cannot hold, and a connection needs none.
            final boolean isNeeded = parameter != Parameter.MAX_IN_FLIGHT;
            if (typed != null) {
                url = isNeeded ? url.with(parameter, typed) : url;
            } else if (inFile != null && !(isInUrl && given.containsKey(TARGET))) {
                filed.add(parameter.text());
                // Files list defaults such as tls=false, which a URL would take for a demand.
                if (isNeeded && (isInUrl || !ConfigDefaults.isDefault(option, inFile))) {
                    url = withIfValid(url, parameter, inFile);
                }
            }
        }
        return url;
    }

    /** Leaves a wrong value to the option's own parser, which names the line of the file. */
    private static ClientUrl withIfValid(final ClientUrl url, final Parameter parameter, final String value) {
        try {
            return url.with(parameter, value);
        } catch (final IllegalArgumentException e) {
            return url;
        }
    }

    private void replace(final ClientUrl written) {
        final FileSettings file = FileSettings.of(command, plainArgument);
        // A command is useless without its cluster, so it always waits for the connection.
        final ClientUrl url = withOptions(written, file).with(Parameter.CONNECT_IN_BACKGROUND, "false");
        if (given.containsKey("--transport")) {
            throw new IllegalArgumentException("the URL names the transport: leave out --transport");
        }
        final String transport = given.containsKey(TARGET) ? null : file.value("transport");
        if (transport != null && !transport.equalsIgnoreCase(OptionNames.value(url.scheme()))) {
            throw new IllegalArgumentException("the URL names the transport: remove \"transport\" from the file");
        }
        if (url.scheme() == Scheme.EMBEDDED) {
            addEmbedded(url);
        } else {
            addServers(url);
        }
        ClientUrl withoutOption = ClientUrl.parse(url.scheme().prefix() + String.join(",", url.servers()));
        for (final Map.Entry<Parameter, String> parameter : url.parameters().entrySet()) {
            if (!add(parameter.getKey().text(), parameter.getValue())
                    && parameter.getKey() != Parameter.CONNECT_IN_BACKGROUND) {
                withoutOption = withoutOption.with(parameter.getKey(), parameter.getValue());
            }
        }
        if (!withoutOption.parameters().isEmpty()) {
            add(ConnectionOptions.CLIENT_URL, withoutOption.toString());
        }
        add(Parameter.BINARY.text(), "true");
        new UrlSettings(
                        addedNames,
                        written.parameters().keySet().stream()
                                .map(Parameter::text)
                                .filter(addedNames::contains)
                                .collect(Collectors.toSet()))
                .attachTo(command);
    }

    private void addEmbedded(final ClientUrl url) {
        if (command.findOption(TARGET).required()) {
            throw new IllegalArgumentException(
                    "quorate+embedded:// would end with this command, and its data too: name running servers");
        }
        if (!Objects.requireNonNullElse(url.get(Parameter.NODES, Integer.class), 3)
                .equals(3)) {
            throw new IllegalArgumentException("a load runs on three embedded nodes: leave out nodes");
        }
        added.add(TARGET + "=inprocess");
    }

    private void addServers(final ClientUrl url) {
        added.add(TARGET + "=" + String.join(",", url.servers()));
        if (add("transport", OptionNames.value(url.scheme()))) {
            try (QuorateClient client = connect(url)) {
                final Replication adopted = client.replication();
                add(Parameter.REPLICATION_FACTOR.text(), "" + adopted.ring().replicationFactor());
                add(Parameter.HASH.text(), adopted.ring().hash().name());
                add(Parameter.VNODES.text(), "" + adopted.ring().vnodesPerWeight());
                add(Parameter.READ_QUORUM.text(), "" + adopted.readQuorum());
                add(Parameter.WRITE_QUORUM.text(), "" + adopted.writeQuorum());
                add(Parameter.CONSISTENCY.text(), OptionNames.value(adopted.consistency()));
            }
        } else if ((url.scheme() == Scheme.REDIS) != command.parent().name().equals("redis")) {
            throw new IllegalArgumentException(command.qualifiedName() + " is not for the servers of "
                    + url.scheme().prefix() + ": "
                    + (command.userObject() instanceof TopCommand ? TopCommand.ON_REDIS : "see its --help"));
        }
    }

    /** A command that waits for its cluster also waits for the first node, and then for the time that is left. */
    private QuorateClient connect(final ClientUrl url) {
        final String wait = given.get(WAIT);
        if (wait == null) {
            return QuorateClient.connect(url.toString());
        }
        final long endNs = System.nanoTime() + parseWait(wait).toNanos();
        while (true) {
            try {
                final QuorateClient client = QuorateClient.connect(url.toString());
                added.add(WAIT + "=" + Math.max(1, TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime())) + "ms");
                return client;
            } catch (final ConnectionFailedException e) {
                if (System.nanoTime() - endNs >= 0) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    private static Duration parseWait(final String text) {
        try {
            return new Durations().convert(text);
        } catch (final CommandLine.TypeConversionException e) {
            throw new CommandFailure(ExitCode.USAGE, WAIT + ": " + e.getMessage(), e);
        }
    }

    /** Adds an option, unless it is there already or the file decides it. Returns false if the command has no such option. */
    private boolean add(final String name, final String value) {
        final OptionSpec option = command.findOption("--" + name);
        if (option != null && !filed.contains(name) && given.putIfAbsent("--" + name, value) == null) {
            // Also a flag gets its value: alone, it would mean the contrary of what a file says.
            added.add("--" + name + "=" + value);
            addedNames.add(name);
        }
        return option != null;
    }
}
