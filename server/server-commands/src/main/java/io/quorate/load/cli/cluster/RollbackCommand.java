package io.quorate.load.cli.cluster;

import io.quorate.node.MemberChange;
import io.quorate.ring.RingState;
import picocli.CommandLine.Command;

/** Rolls back the membership change that is under way. */
@Command(
        name = "rollback",
        footer = {"Example:", "  quorate cluster rollback --ring file:ring.json"},
        description = {
            "Takes back the change that is under way. No key has to move for that, and no write is lost.",
            "Stop the command that made the change first, or it reports a failure."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RollbackCommand extends ChangeCommand {

    @Override
    void run(final RingState ring, final ChangeDriver driver) throws InterruptedException {
        if (ring.former().isEmpty()) {
            say("no change is under way: " + ClusterText.of(ring));
            return;
        }
        review(ring, ring.nodes(), ring.former());
        if (isDryRun()) {
            say(MemberChange.describe(ring.nodes(), ring.former()));
        } else {
            driver.undo(ring);
        }
    }
}
