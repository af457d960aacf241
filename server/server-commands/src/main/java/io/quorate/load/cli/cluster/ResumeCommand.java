package io.quorate.load.cli.cluster;

import io.quorate.node.MemberChange;
import io.quorate.ring.RingState;
import picocli.CommandLine.Command;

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

    @Override
    void run(final RingState ring, final ChangeDriver driver) throws InterruptedException {
        if (ring.former().isEmpty()) {
            say("no change is under way: " + ClusterText.of(ring));
            return;
        }
        review(ring, ring.former(), ring.nodes());
        if (isDryRun()) {
            say(MemberChange.describe(ring.former(), ring.nodes()));
        } else {
            driver.finish(ring);
        }
    }
}
