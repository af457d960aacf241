package io.quorate.cli.internal.node;

import io.quorate.cli.support.internal.option.OptionNames;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the names of {@code NodeServer}'s options in a message with the flags of {@code quorate node}. */
final class NodeFlags {

    private static final Map<String, String> FLAGS = Map.ofEntries(
            Map.entry("a CA in tls", "--tls-client-ca"),
            Map.entry("acceptHiddenKeys", "--accept-hidden-keys"),
            Map.entry("access", "--access"),
            Map.entry("advertise", "--advertise"),
            Map.entry("atomicKeys", "--atomic"),
            Map.entry("allowAnonymous", "--allow-anonymous"),
            Map.entry("allowDataLoss", "--allow-data-loss"),
            Map.entry("data", "--data"),
            Map.entry("epoch", "--epoch"),
            Map.entry("inMemory", "--in-memory"),
            Map.entry("linearizablePuts", "--linearizable-puts"),
            Map.entry("listen", "--listen"),
            Map.entry("maxKeyBytes", "--max-key-bytes"),
            Map.entry("maxMemoryBytes", "--max-memory"),
            Map.entry("maxValueBytes", "--max-value-bytes"),
            Map.entry("metricsListen", "--metrics-listen"),
            Map.entry("peerCa", "--tls-peer-ca"),
            Map.entry("peers", "--peers"),
            Map.entry("repairEveryNs", "--repair-every"),
            Map.entry("ring", "--ring"),
            Map.entry("sync", "--sync"),
            Map.entry("tls", "--tls-cert"),
            Map.entry("tombstoneGrace", "--tombstone-grace"),
            Map.entry("warmup", "--warmup"));

    private static final Pattern OPTION =
            Pattern.compile("(?<![^ ])(" + String.join("|", FLAGS.keySet()) + ")\\(([^()]*)\\)");

    /** The gRPC server begins its messages with {@code name=value}. */
    private static final Pattern SERVER_OPTION = Pattern.compile("^(?=(?:listen|access)=)");

    private NodeFlags() {}

    static String in(final String message) {
        // A node's CA is the one for its clients.
        final String text = OptionNames.in(message)
                .replace("--tls-ca=", "--tls-client-ca=")
                .replace("start Java with -Xmx", "set QUORATE_JAVA_OPTS=-Xmx")
                .replace("maxConnections=", "--max-connections=")
                .replace("maxConnectionsPerClient=", "--max-connections-per-client=");
        return OPTION.matcher(SERVER_OPTION.matcher(text).replaceFirst("--")).replaceAll(NodeFlags::flag);
    }

    private static String flag(final MatchResult option) {
        final String value = option.group(2);
        return Matcher.quoteReplacement(FLAGS.get(option.group(1)) + (value.isEmpty() ? "" : "=" + value));
    }
}
