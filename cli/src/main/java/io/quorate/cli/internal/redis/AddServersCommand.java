package io.quorate.cli.internal.redis;

import io.quorate.cli.internal.members.AddedZones;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.NodeDescriptor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Adds members. */
@Command(
        name = "add",
        description = {
            "Adds empty Redis or Valkey servers as members, and moves their share of the keys to them.",
            ChangeOptions.NOTE
        },
        footer = {"", "Example:", "  quorate redis add --target quorate+redis://a:6379 d:6379"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class AddServersCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ChangeOptions options;

    @Parameters(paramLabel = "HOST:PORT", arity = "1..*", description = "The new members, as clients reach them.")
    private List<String> names;

    @Option(
            names = "--weight",
            paramLabel = "NUMBER",
            defaultValue = "1",
            description = "Their share of the keys, relative to the other members (default: ${DEFAULT-VALUE}).")
    private int weight;

    @Mixin
    private AddedZones zones;

    @Override
    public Integer call() throws InterruptedException {
        final List<NodeDescriptor> servers = options.parse(names);
        return options.change(
                IntStream.range(0, servers.size())
                        .mapToObj(i -> placed(servers.get(i), zones.zoneOf(i, servers.size())))
                        .toList(),
                List.of(),
                Map.of());
    }

    private NodeDescriptor placed(final NodeDescriptor server, final String zone) {
        try {
            return server.withWeight(weight).withZone(zone);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, String.valueOf(e.getMessage()), e);
        }
    }
}
