package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import picocli.CommandLine.Model.CommandSpec;

/** Ends what dead clients have left of their transactions. Until then, a key still holds the value that a commit has replaced. */
public final class Settling {
    /** How many calls it makes at a time. */
    public static final int IN_FLIGHT = Listing.GETS_IN_FLIGHT;

    private Settling() {}

    /** Scans all transactional keys. */
    public static void run(final QuorateClient client, final ClientOptions options, final CommandSpec spec)
            throws InterruptedException {
        new Listing(client, options, new byte[0], new Pace(spec)).run(Item.Kind.TRANSACTIONAL, item -> {});
    }
}
