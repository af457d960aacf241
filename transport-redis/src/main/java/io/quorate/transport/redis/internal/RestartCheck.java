package io.quorate.transport.redis.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.redis.internal.Inquiry.Answer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a new process of a server may vote, by what the other members say. A server cannot know whether it was started on the right
 * files: an old copy, and those of another cluster, look as good as its own.
 *
 * <p><b>Threads.</b> Immutable.
 */
final class RestartCheck {
    private final String dialled;
    private final Marker marker;
    private final long process;
    private final Map<String, Answer> answers;
    private final List<String> others;
    private final List<Answer> ofOthers;

    /**
     * Takes the answers.
     *
     * @param dialled where the server was reached
     * @param marker its marker
     * @param process its process
     * @param answers what the servers of {@link #whomToAsk} said
     */
    RestartCheck(final String dialled, final Marker marker, final long process, final Map<String, Answer> answers) {
        this.dialled = dialled;
        this.marker = marker;
        this.process = process;
        this.answers = withoutNamesakes(dialled, marker, answers);
        this.others = otherMembers(marker);
        this.ofOthers = others.stream()
                .filter(this.answers::containsKey)
                .map(this.answers::get)
                .toList();
    }

    /** If no address of the ring leads to this cluster, the client is outside its network. Whoever answers there then has no say. */
    private static Map<String, Answer> withoutNamesakes(
            final String dialled, final Marker marker, final Map<String, Answer> answers) {
        final List<String> homes =
                marker.members().stream().map(NodeDescriptor::address).toList();
        final Map<String, Answer> counted = new HashMap<>(answers);
        if (!homes.contains(dialled)
                && homes.stream()
                        .map(answers::get)
                        .noneMatch(answer -> answer != null && marker.believes(answer.marker()))) {
            homes.forEach(counted::remove);
        }
        return counted;
    }

    /** The other members; the server's own address in its ring; and what else the client dials, which may be tunnels to members. */
    static Set<String> whomToAsk(final String dialled, final Marker marker, final Collection<String> alsoDialled) {
        final Set<String> addresses = new LinkedHashSet<>(otherMembers(marker));
        addresses.addAll(alsoDialled);
        final String home = marker.addressOf(marker.name());
        if (home != null) {
            addresses.add(home);
        }
        addresses.remove(dialled);
        return addresses;
    }

    private static List<String> otherMembers(final Marker marker) {
        return marker.members().stream()
                .filter(member -> !member.name().equals(marker.name()))
                .map(NodeDescriptor::address)
                .toList();
    }

    /** Why the server has no vote; null if it has. */
    @Nullable
    NoVote noVote() {
        // First, because the data of another cluster is left as it is.
        if (isAtWrongAddress()) {
            return NoVote.because("it has the data of the member " + marker.name() + ", which should be at "
                    + marker.addressOf(marker.name()) + " (" + marker.cluster() + "): " + NoVote.OWN_FOLDER
                    + "; if that member has moved here: quorate redis rebuild --replace " + marker.name() + "="
                    + dialled);
        }
        final Marker rival = rival();
        if (rival != null) {
            return NoVote.because("it has the data of another cluster (" + marker.cluster() + ") than " + rival.name()
                    + " (" + rival.cluster() + "): " + NoVote.OWN_FOLDER);
        }
        final NoVote remembered = NoVote.by(witnesses(), marker, process);
        if (remembered != null || !isRestarted() || isComplete() || !witnesses().isEmpty()) {
            return remembered;
        }
        return NoVote.because("it was restarted, and none of the other members " + others
                + " can confirm that it has its latest files: start one of them on its own directory; if they are gone"
                + " for good: quorate redis rebuild --accept-loss --replace OLD=NEW,...");
    }

    /** Whether nobody needs to ask about this process again: every other member has answered, and none for another cluster. */
    boolean isComplete() {
        return ofOthers.size() == others.size() && markers().stream().noneMatch(marker::isForeignTo);
    }

    /** The cluster's facts, which a store lacks if a release without them has rebuilt it; null if nobody has any. */
    @Nullable
    Facts facts() {
        return marker.facts() != null
                ? marker.facts()
                : markers().stream()
                        .filter(other -> marker.believes(other)
                                && other.requireRing().epoch()
                                        >= marker.requireStore().epoch())
                        .map(Marker::facts)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }

    private List<Marker> markers() {
        return ofOthers.stream().map(Answer::marker).toList();
    }

    private boolean isRestarted() {
        return marker.countAtStartOf(process) > 0;
    }

    /** The other members of its cluster, wherever they have answered. */
    private List<Marker> witnesses() {
        return answers.values().stream()
                .map(Answer::marker)
                .filter(other -> other.ring() != null
                        && !marker.isForeignTo(other)
                        && !Objects.equals(other.name(), marker.name()))
                .toList();
    }

    /**
     * Whether this server has the data of a member that belongs at another address. Another spelling of the address
     * does not count, since it leads to the same process. Nor does a tunnel, where no address of the ring answers.
     */
    private boolean isAtWrongAddress() {
        final String home = marker.addressOf(marker.name());
        if (home == null || home.equals(dialled)) {
            return false;
        }
        final Answer atHome = answers.get(home);
        return atHome == null ? isRestarted() && !ofOthers.isEmpty() : atHome.process() != process;
    }

    /** A server of another cluster that counts this one among its members, and was there first. */
    private @Nullable Marker rival() {
        return ofOthers.stream()
                .filter(other -> marker.isForeignTo(other.marker())
                        && other.marker().isVouchedFor(other.process())
                        && other.marker().addressOf(marker.name()) != null)
                .map(Answer::marker)
                .findFirst()
                .orElse(null);
    }
}
