package io.quorate.cli.internal.redis;

import io.quorate.cli.internal.members.AddedZones;
import io.quorate.cli.internal.members.PlacementWarnings;
import io.quorate.cli.support.internal.option.HashKeyFile;
import io.quorate.cli.support.internal.option.RedisServers;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What adding and removing members have in common. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class ChangeOptions {

    static final String NOTE =
            "All operations wait or time out while keys move. If it ends early, repeat it. See docs/redis.md.";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private MemberOptions members;

    @Mixin
    private ForwardOption forward;

    @Mixin
    private DurabilityOption durability;

    @Option(
            names = "--skip",
            paramLabel = "HOST:PORT",
            description =
                    "A member that stays, but is down or has lost its data. When it is back, repeat the command without this option, or rebuild it.")
    private List<String> skipped = List.of();

    @Option(
            names = "--resume",
            description = "Vouch that this very change has ended early. Needed only while a former member is down.")
    private boolean isResumed;

    @Option(
            names = "--hash-key-file",
            paramLabel = "FILE",
            description = "File with the secret key of the cluster's hash, if it has one.")
    private @Nullable Path hashKeyFile;

    @Option(names = "--dry-run", description = "Say what would change, and change nothing.")
    private boolean isDryRun;

    List<NodeDescriptor> parse(final List<String> names) {
        return names.stream()
                .map(name -> ServerList.parseOne(spec, "HOST:PORT", name))
                .toList();
    }

    int change(
            final List<NodeDescriptor> added,
            final List<NodeDescriptor> removed,
            final Map<NodeDescriptor, String> zones)
            throws InterruptedException {
        members.connect()
                .changeMembers(
                        forward.addTo(members.servers()),
                        new RedisServers.MemberChange(added, removed, zones, parse(skipped), isResumed),
                        hashKeyFile == null ? null : HashKeyFile.read(spec, hashKeyFile),
                        durability.kind(),
                        (ring, after) -> review(ring, after, added),
                        spec.commandLine().getOut()::println);
        return ExitCode.OK;
    }

    /** Returns whether to make the change. */
    private boolean review(final RingState ring, final List<NodeDescriptor> after, final List<NodeDescriptor> added) {
        for (final NodeDescriptor member : after) {
            for (final NodeDescriptor named : added) {
                if (List.of(member.name(), member.address()).contains(named.name())) {
                    AddedZones.require(spec, ring.nodes(), member);
                    PlacementWarnings.ofAdded(spec, member, named.zone());
                }
            }
        }
        PlacementWarnings.ofChange(spec, ring, ring.nodes(), after);
        if (isDryRun) {
            spec.commandLine().getOut().println(MemberChange.describe(ring.nodes(), after));
        }
        return !isDryRun;
    }
}
