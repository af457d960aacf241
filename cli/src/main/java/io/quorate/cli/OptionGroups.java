package io.quorate.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Sorts a command's options for its help: by topic, and the most used first. */
final class OptionGroups {
    /** The group for the most used options, and for those without a topic. */
    static final String MAIN = "Options";

    private record Topic(String title, String names) {}

    private static final List<Topic> OF_LOADS = List.of(
            new Topic(MAIN, "target rate rates duration workload slo at out"),
            new Topic(
                    "Workload",
                    "mix keys key-dist key-prefix key-size value-size compressible ttl trace speed seed loaded no-preload overwrite allow-overflow check"),
            new Topic(
                    "Pacing", "closed clients steps ops arrival warmup ramp settle max-in-flight overload pacers wait"),
            new Topic("Several generators", "shard meet meet-timeout start-at"),
            new Topic("Files and output", "config print-config plugin-path data progress metrics-listen"));

    private static final List<Topic> OF_NODES = List.of(
            new Topic(MAIN, "listen peers ring data advertise metrics-listen"),
            new Topic("Storage", "in-memory sync data-memory tombstone-grace reclaim-after"),
            new Topic("Repair", "repair-every pull-rate accept-loss allow-data-loss"),
            new Topic("Tuning", "idle warmup"));

    private static final List<Topic> OF_OTHERS = List.of(new Topic(MAIN, "target ring"));

    private static final List<Topic> SHARED = List.of(
            new Topic(
                    "Replication",
                    "consistency replication-factor read-quorum write-quorum write-order read-fan-out client-zone linearizable-puts epoch hash hash-key-file vnodes"),
            new Topic("Connection", "transport timeout attempt-timeout dial-timeout binary idle legacy"),
            new Topic(
                    "Security",
                    "tls tls-ca tls-cert tls-key tls-password-file tls-client-ca tls-peer-ca token-file access allow-anonymous insecure-plaintext"),
            new Topic("Redis servers", "redis-user redis-password-file redis-prefix"),
            new Topic("General", "help verbose version"));

    private OptionGroups() {}

    /** Every option that is not hidden, once. No group is empty. */
    static Map<String, List<OptionSpec>> of(final CommandSpec command) {
        final Map<String, OptionSpec> left = new LinkedHashMap<>();
        command.options().stream()
                .filter(option -> !option.hidden())
                .forEach(option -> left.put(option.longestName(), option));
        // Names such as --wait and --data mean different things to different kinds of command.
        final List<Topic> topics = new ArrayList<>(
                left.containsKey("--workload") ? OF_LOADS : left.containsKey("--listen") ? OF_NODES : OF_OTHERS);
        topics.addAll(SHARED);
        final Map<String, List<OptionSpec>> groups = new LinkedHashMap<>();
        for (final Topic topic : topics) {
            groups.put(
                    topic.title(),
                    Stream.of(topic.names().split(" "))
                            .map(name -> left.remove("--" + name))
                            .filter(Objects::nonNull)
                            .toList());
        }
        groups.merge(MAIN, List.copyOf(left.values()), (first, rest) -> Stream.concat(first.stream(), rest.stream())
                .toList());
        groups.values().removeIf(List::isEmpty);
        return groups;
    }
}
