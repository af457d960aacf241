package io.quorate.cli.internal.redis;

import picocli.CommandLine.Option;

/** What to expect from the servers that a command gives a new store. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class DurabilityOption {
    @Option(
            names = "--durability",
            paramLabel = "KIND",
            defaultValue = "checked",
            description =
                    "Durability of the servers. checked: a server needs 'appendonly yes', 'appendfsync always' and no"
                            + " replicas, unless the cluster already has a member without them, and does not require linearizable"
                            + " puts. assumed: they keep every acknowledged write whatever their settings say, for managed"
                            + " services. forgetful: allow servers that can lose acknowledged writes; each loses its vote"
                            + " when it restarts (default: ${DEFAULT-VALUE}).")
    private String durability;

    String kind() {
        return durability;
    }
}
