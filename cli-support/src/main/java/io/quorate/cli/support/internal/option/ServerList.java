package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.internal.files.Secrets;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.Seeds;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Parses lists of servers. */
public final class ServerList {

    private ServerList() {}

    /** Parses a list of {@code host:port}; a malformed one is a usage error. */
    public static List<NodeDescriptor> parse(final CommandSpec spec, final String option, final String text) {
        if (text.contains("://")) {
            throw new UsageError(
                    spec,
                    option + "=" + Secrets.hide(text) + " is a URL, and this is for Quorate nodes: write host:port"
                            + (option.equals("--target")
                                    ? ", quorate://host:port, or quorate+redis://host:port for Redis replicas"
                                    : ""));
        }
        if (!Secrets.hide(text).equals(text)) {
            throw usage(spec, option, text, "has a login, which does not belong there: write host:port");
        }
        final List<NodeDescriptor> servers = new ArrayList<>();
        for (final String part : text.split(",", -1)) {
            final String server = part.strip();
            if (server.isEmpty()) {
                throw usage(spec, option, text, "has an empty entry: separate servers with single commas");
            }
            final NodeDescriptor descriptor = descriptor(spec, option, text, server);
            if (servers.contains(descriptor)) {
                throw usage(spec, option, text, "names " + server + " twice: remove one");
            }
            servers.add(descriptor);
        }
        return servers;
    }

    /** Parses a single {@code host:port}; a malformed one is a usage error. */
    public static NodeDescriptor parseOne(final CommandSpec spec, final String option, final String text) {
        return descriptor(spec, option, text, text);
    }

    private static NodeDescriptor descriptor(
            final CommandSpec spec, final String option, final String text, final String server) {
        try {
            return NodeDescriptor.of(Seeds.withPort(server, isForRedis(spec) ? RedisServers.DEFAULT_PORT : 0));
        } catch (final IllegalArgumentException e) {
            throw usage(spec, option, text, "cannot be read: " + e.getMessage());
        }
    }

    private static boolean isForRedis(final CommandSpec spec) {
        final OptionSpec transport = spec.findOption("--transport");
        if (transport != null) {
            return transport.getValue() == TransportKind.REDIS;
        }
        return spec.parent() != null && spec.parent().name().equals("redis");
    }

    private static UsageError usage(
            final CommandSpec spec, final String option, final String text, final String problem) {
        return new UsageError(spec, option + "=" + Secrets.hide(text) + " " + problem);
    }
}
