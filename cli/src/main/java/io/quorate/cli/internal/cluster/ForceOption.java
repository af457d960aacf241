package io.quorate.cli.internal.cluster;

import picocli.CommandLine.Option;

/** For the commands that can begin a change. */
final class ForceOption {

    @Option(
            names = "--force",
            description =
                    "Begin even if no member answers, or if an absent one leaves keys without a quorum during the change.")
    boolean isForced;
}
