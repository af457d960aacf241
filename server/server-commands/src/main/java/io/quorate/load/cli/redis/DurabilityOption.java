package io.quorate.load.cli.redis;

import picocli.CommandLine.Option;

/** What to expect from the servers that a command gives a new store. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class DurabilityOption {
    @Option(
            names = "--durability",
            paramLabel = "KIND",
            defaultValue = "checked",
            description = "Durability of the servers. checked: as their settings say. Without 'appendonly yes' and"
                    + " 'appendfsync always', a server loses its vote at every restart, and is refused if puts"
                    + " are linearizable. assumed: they keep every acknowledged write whatever their settings"
                    + " say, for managed services. forgetful: like checked, but linearizable puts may use"
                    + " servers that can lose writes (default: ${DEFAULT-VALUE}).")
    private String durability;

    String kind() {
        return durability;
    }
}
