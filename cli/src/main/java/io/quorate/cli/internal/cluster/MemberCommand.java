package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.PlacementWarnings;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.HostPort;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** A command that computes a new member list from the current one. */
abstract class MemberCommand extends ChangeCommand {
    @Mixin
    private final ForceOption force = new ForceOption();

    @Override
    final boolean isForced() {
        return force.isForced;
    }

    /**
     * Returns the wanted members. If the change has already been made, returns the given list, so that the command is
     * idempotent.
     *
     * @param members the current members
     */
    abstract List<NodeDescriptor> after(List<NodeDescriptor> members);

    /** The names of the members that the command adds. */
    List<String> added() {
        return List.of();
    }

    /** The zone that the command line gives one of those; empty for none. */
    String zoneOf(final String added) {
        return "";
    }

    @Override
    void run(final RingState ring, final ChangeDriver driver) throws InterruptedException {
        final List<NodeDescriptor> after = after(ring.nodes());
        review(ring, ring.former().isEmpty() ? ring.nodes() : ring.former(), after);
        added().forEach(name -> PlacementWarnings.ofAdded(spec, after.get(find(after, name)), zoneOf(name)));
        if (isDryRun()) {
            if (ring.former().isEmpty()) {
                // Refuses what the real command would.
                ChangeDriver.changing(ring, MemberChange.step(ring, after));
            } else {
                say("after the change that is under way, which " + MemberChange.describe(ring.former(), ring.nodes())
                        + ":");
            }
            say(MemberChange.describe(ring.nodes(), after));
            if (!after.isEmpty()) {
                KeyShares.moved(ring, after).forEach(this::say);
                showShares(ring, after);
            }
            if (ring.former().isEmpty() && !after.equals(ring.nodes())) {
                showCheck(ring, after, driver);
            }
        } else {
            showShares(ring, after);
            driver.change(this::after);
        }
    }

    /** With zones, a weight says little: the only member of a zone holds every key. */
    private void showShares(final RingState ring, final List<NodeDescriptor> after) {
        if (after.size() > ring.nodes().size()) {
            say("after the change:");
            KeyShares.held(ring, after).forEach(this::say);
        }
    }

    /** Returns the index of a member, or -1 if it is not in the list. */
    static int indexOf(final List<NodeDescriptor> members, final String name) {
        final List<String> names = members.stream().map(NodeDescriptor::name).toList();
        try {
            // An IPv6 address has many spellings.
            return names.indexOf(
                    names.contains(name) ? name : HostPort.parse(name).toString());
        } catch (final IllegalArgumentException e) {
            return -1;
        }
    }

    /** Returns the index of a member; a usage error if it is not in the list. */
    final int find(final List<NodeDescriptor> members, final String name) {
        final int index = indexOf(members, name);
        if (index < 0) {
            throw new UsageError(spec, name + " is not one of the members " + ClusterText.names(members));
        }
        return index;
    }

    /** Creates a member; a usage error if its weight or zone is out of range. */
    final NodeDescriptor checked(final Supplier<NodeDescriptor> member) {
        try {
            return member.get();
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, String.valueOf(e.getMessage()), e);
        }
    }
}
