package io.quorate.cli.internal.redis;

import io.quorate.cli.internal.members.PlacementWarnings;
import io.quorate.cli.internal.members.ZonesOption;
import io.quorate.cli.support.internal.option.RingOptions;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.ring.NodeDescriptor;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Begins a ring. */
@Command(
        name = "init",
        description = {
            "Creates a new cluster from Redis or Valkey servers.",
            "List every server in --target. A server that already has a ring keeps it, so you can repeat init after an error.",
            "The servers record the key prefix and the write quorum, so clients and other commands need not repeat them."
        },
        footer = {
            "",
            "Example:",
            "  quorate redis init --target quorate+redis://a:6379,b:6379,c:6379",
            "  quorate put --target quorate+redis://a:6379 greeting hello"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class InitCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private MemberOptions members;

    @Mixin
    private DurabilityOption durability;

    @Mixin
    private RingOptions ring;

    @Mixin
    private ZonesOption zones;

    @Option(
            names = "--linearizable-puts",
            description = "Require --consistency=linearizable from all clients, and durable writes from all servers.")
    private boolean linearizablePuts;

    @Option(
            names = "--write-quorum",
            paramLabel = "W",
            description = "The smallest write quorum that clients will use. A rebuild reads enough replicas for it"
                    + " (default: a majority of the replicas).")
    private @Nullable Integer writeQuorum;

    @Override
    public Integer call() throws InterruptedException {
        final List<NodeDescriptor> servers = zones.applyTo(members.servers());
        members.connect()
                .init(servers, ring.config(), linearizablePuts, writeQuorum, durability.kind())
                .forEach(spec.commandLine().getOut()::println);
        PlacementWarnings.ofNewCluster(spec, servers, ring.config());
        return ExitCode.OK;
    }
}
