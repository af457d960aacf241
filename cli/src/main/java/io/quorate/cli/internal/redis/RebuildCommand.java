package io.quorate.cli.internal.redis;

import io.quorate.cli.support.internal.option.RingOptions;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Gives servers their data back. */
@Command(
        name = "rebuild",
        description = {
            "Finds Redis or Valkey servers that have lost data, and with it their vote, and restores both from the other"
                    + " servers. Works on a live cluster.",
            "If no server lost data, it changes nothing."
        },
        footer = {
            "",
            "Examples:",
            "  quorate redis rebuild --target quorate+redis://a:6379",
            "  quorate redis rebuild --target quorate+redis://a:6379 --replace c:6379=d:6379"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RebuildCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private MemberOptions members;

    @Mixin
    private ForwardOption forward;

    @Mixin
    private DurabilityOption durability;

    @Mixin
    private RingOptions ring;

    @Option(
            names = "--read-quorum",
            paramLabel = "R",
            description =
                    "The read quorum of the cluster's clients: at least that many other replicas of each key must have"
                            + " their data (default: as many as the cluster's smallest write quorum needs; 2 of 3).")
    private @Nullable Integer readQuorum;

    @Option(
            names = "--replace",
            paramLabel = "OLD=NEW,...",
            split = ",",
            hideParamSyntax = true,
            description = "Servers that replace others, as host:port. They keep the old names in the ring.")
    private @Nullable Map<String, String> replaced;

    @Option(
            names = "--accept-loss",
            description =
                    "Continue even if too few of the other servers have their data. Every record that is left is kept, but"
                            + " acknowledged writes may be lost.")
    private boolean acceptLoss;

    @Override
    public Integer call() throws InterruptedException {
        if (readQuorum != null && readQuorum < 1) {
            throw new UsageError(spec, "--read-quorum=" + readQuorum + " must be at least 1");
        }
        final Map<String, String> moved = new LinkedHashMap<>();
        if (replaced != null) {
            replaced.forEach((old, fresh) ->
                    moved.put(old, ServerList.parseOne(spec, "--replace", fresh).address()));
        }
        members.connect()
                .rebuild(
                        forward.addTo(members.servers()),
                        ring.config(),
                        readQuorum == null ? 0 : readQuorum,
                        durability.kind(),
                        moved,
                        acceptLoss,
                        spec.commandLine().getOut()::println);
        return ExitCode.OK;
    }
}
