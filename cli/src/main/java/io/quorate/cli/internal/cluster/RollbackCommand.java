package io.quorate.cli.internal.cluster;

import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import java.io.IOException;
import java.util.List;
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
    void run(final RingState ring, final ChangeDriver driver) throws IOException, InterruptedException {
        if (ring.former().isEmpty()) {
            ifWaiting(ring, driver, members -> runOnWaiting(ring, members, driver));
            return;
        }
        review(ring, ring.nodes(), ring.former());
        if (isDryRun()) {
            say(MemberChange.describe(ring.nodes(), ring.former()));
        } else {
            driver.undo(ring);
        }
    }

    private void runOnWaiting(final RingState ring, final List<NodeDescriptor> members, final ChangeDriver driver)
            throws IOException, InterruptedException {
        if (isDryRun()) {
            say(MemberChange.describe(members, ring.nodes()));
        } else {
            driver.undoWaiting(ring, members);
        }
    }
}
