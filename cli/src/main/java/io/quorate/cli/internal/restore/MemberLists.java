package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Recovers the members of a ring from its fingerprint, by trying candidate lists. */
final class MemberLists {

    static final String OPTION = "--from-members";

    private static final Pattern MEMBER = Pattern.compile("([^=@]*)(?:=([0-9]{1,9}))?(?:@(.+))?");

    private final List<List<NodeDescriptor>> lists = new ArrayList<>();

    /** Parses {@code HOST:PORT[=WEIGHT][@ZONE],...}. */
    static List<NodeDescriptor> parse(final CommandSpec spec, final String text) {
        final List<NodeDescriptor> members = new ArrayList<>();
        for (final String part : text.split(",", -1)) {
            final Matcher member = MEMBER.matcher(part.strip());
            if (!member.matches()) {
                throw new UsageError(spec, OPTION + ": '" + part + "' must be HOST:PORT[=WEIGHT][@ZONE]");
            }
            try {
                members.add(ServerList.parseOne(spec, OPTION, member.group(1))
                        .withWeight(member.group(2) == null ? 1 : Integer.parseInt(member.group(2)))
                        .withZone(member.group(3) == null ? "" : member.group(3)));
            } catch (final IllegalArgumentException e) {
                throw new UsageError(spec, OPTION + ": " + e.getMessage(), e);
            }
        }
        return members;
    }

    void add(final List<NodeDescriptor> members) {
        if (!members.isEmpty() && !lists.contains(members)) {
            lists.add(members);
        }
    }

    /**
     * Returns the ring with this fingerprint, built from one list or from a change between two; null if none matches.
     */
    @Nullable
    RingState find(final long epoch, final RingFingerprint fingerprint) {
        final List<List<NodeDescriptor>> formers = new ArrayList<>(lists);
        formers.add(List.of());
        for (final List<NodeDescriptor> members : lists) {
            for (final List<NodeDescriptor> former : formers) {
                if (fingerprint.withMembers(members, former).equals(fingerprint)) {
                    final List<RingMember> active = members.stream()
                            .map(member -> new RingMember(member, true))
                            .toList();
                    return new RingState(false, epoch, null, active, former, fingerprint.text(), 0, null);
                }
            }
        }
        return null;
    }
}
