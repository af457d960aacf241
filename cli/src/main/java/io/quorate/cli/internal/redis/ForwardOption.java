package io.quorate.cli.internal.redis;

import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.ring.NodeDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The forwarded ports of empty servers, which cannot say who they are. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class ForwardOption {
    private static final String NAME = "--forward";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = NAME,
            paramLabel = "MEMBER=HOST:PORT",
            description =
                    "From outside the cluster's network: the forwarded port of an empty server. List those of the other members in --target.")
    private Map<String, String> ports = Map.of();

    List<NodeDescriptor> addTo(final List<NodeDescriptor> servers) {
        final List<NodeDescriptor> seeds = new ArrayList<>(servers);
        ports.forEach((member, port) -> seeds.add(ServerList.parseOne(spec, NAME, member)
                .withAddress(ServerList.parseOne(spec, NAME, port).address())));
        return seeds;
    }
}
