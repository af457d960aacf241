package io.quorate.cli.internal.cluster;

import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Resumes the membership change that is under way. */
@Command(
        name = "resume",
        footer = {"Example:", "  quorate cluster resume --ring file:ring.json"},
        description = {
            "Continues the change that is under way, for example after the command that began it was killed.",
            "'add' with several members makes one change for each: run it again to add those that are left."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ResumeCommand extends ChangeCommand {

    @Mixin
    private final ForceOption force = new ForceOption();

    @Override
    boolean isForced() {
        return force.isForced;
    }

    @Override
    void run(final RingState ring, final ChangeDriver driver) throws IOException, InterruptedException {
        if (ring.former().isEmpty()) {
            ifWaiting(ring, driver, members -> runOnWaiting(ring, members, driver));
            return;
        }
        review(ring, ring.former(), ring.nodes());
        if (isDryRun()) {
            say(MemberChange.describe(ring.former(), ring.nodes()));
        } else {
            driver.finish(ring);
        }
    }

    private void runOnWaiting(final RingState ring, final List<NodeDescriptor> members, final ChangeDriver driver)
            throws IOException, InterruptedException {
        if (isDryRun()) {
            say(MemberChange.describe(ring.nodes(), members));
            showCheck(ring, members, driver);
        } else {
            review(ring, ring.nodes(), members);
            driver.resumeWaiting(ring, members);
        }
    }
}
