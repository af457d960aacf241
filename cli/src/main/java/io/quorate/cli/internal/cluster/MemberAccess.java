package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.option.TlsOptions;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ringsource.internal.RingSource;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How a command that has the ring from its source reaches the members. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class MemberAccess {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private TlsOptions tls;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            description =
                    "From outside the cluster's network: a forwarded port of each member, new ones included, or a URL with them (default: the advertised names).")
    private @Nullable String target;

    MemberFinder open(final RingSource source, final Duration timeout) {
        final List<NodeDescriptor> seeds = target == null ? List.of() : ServerList.parse(spec, "--target", target);
        return new MemberFinder(tls.toNodes(timeout), seeds, "--target", MemberFinder.historyIn(source), timeout);
    }
}
