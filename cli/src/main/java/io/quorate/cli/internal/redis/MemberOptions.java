package io.quorate.cli.internal.redis;

import io.quorate.cli.support.internal.option.RedisOptions;
import io.quorate.cli.support.internal.option.RedisServers;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.option.TlsOptions;
import io.quorate.ring.NodeDescriptor;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The servers of a command, and how to log in to them. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class MemberOptions {
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(5);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--target",
            paramLabel = "HOST:PORT,...",
            required = true,
            description = "Redis or Valkey servers, separated by commas, or their quorate+redis:// URL.")
    private String target;

    @Mixin
    private RedisOptions login;

    @Mixin
    private TlsOptions tls;

    List<NodeDescriptor> servers() {
        return ServerList.parse(spec, "--target", target);
    }

    @Nullable
    String namedKeyPrefix() {
        return login.namedKeyPrefix();
    }

    RedisServers connect() {
        servers();
        return RedisServers.of(login, tls.filesForRedis(), 1, DIAL_TIMEOUT);
    }
}
