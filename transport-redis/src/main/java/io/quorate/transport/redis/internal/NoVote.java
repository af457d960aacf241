package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Why a server has no vote. Clients and commands judge by the same rules, which are here.
 *
 * @param text the cause and the fix
 * @param revocation what to write into the server's identity, or null if the server is to be left as it is
 */
public record NoVote(String text, @Nullable Revocation revocation) {

    /** The fix for a server with the data of another cluster. */
    static final String OWN_FOLDER =
            "start it on its own directory, or on an empty one and then run quorate redis rebuild";

    /** A store without a history, among members whose history it has had no part in. Either side may be on the wrong folders. */
    static final NoVote FOREIGN_STORE = because(
            "its store is not the one that the other members know: start every member on its own directory; if they are, start this one on an empty one and then run quorate redis rebuild");

    static NoVote because(final String text) {
        return new NoVote(text, null);
    }

    static NoVote revoked(final Revocation why) {
        return new NoVote(why.text(), why);
    }

    /** Judges a server by what it says itself; null if that leaves it its vote. */
    static @Nullable NoVote of(final Marker marker, final RedisInfo info) {
        final String lost = ServerChecks.lostVote(marker.store(), info);
        if (lost == null) {
            return null;
        }
        final Marks marks = marker.marks();
        final boolean mayBeRestarted = marks == null || marks.process() != ServerChecks.process(info);
        // Switching the file on now would make the server look as it should, with whatever a snapshot gave it.
        return mayBeRestarted && ServerChecks.lacksItsLog(marker.store(), info)
                ? revoked(Revocation.STARTED_WITHOUT_LOG)
                : because(lost);
    }

    /** Judges a server that has a store by what others remember; null if that leaves it its vote. */
    static @Nullable NoVote by(final Collection<Marker> others, final Marker marker, final long process) {
        NoVote found = null;
        for (final Marker other : others) {
            final NoVote one = marker.believes(other) ? by(other, marker, process) : null;
            if (one != null && (found == null || found.revocation == null)) {
                found = one;
            }
        }
        return found;
    }

    private static @Nullable NoVote by(final Marker other, final Marker marker, final long process) {
        final String name = marker.name();
        if (name == null) {
            return null;
        }
        final StoreId store = marker.requireStore();
        final Sighting seen = other.sightingOf(name);
        if (seen != null && seen.tag() == store.tag()) {
            // Marks of the running process prove nothing: they may have been made since this marker was read.
            if (seen.process() != process && seen.count() > marker.countAtStartOf(process)) {
                return revoked(Revocation.ROLLED_BACK);
            }
        } else if (seen != null && seen.epoch() > store.epoch()) {
            return revoked(Revocation.REPLACED);
        } else if (seen != null
                && marker.facts() == null
                && other.facts() != null
                && (seen.epoch() == store.epoch() || other.requireRing().epoch() < store.epoch())) {
            // A rebuild that had made this store would have given the other server its epoch.
            return FOREIGN_STORE;
        }
        final String address = other.addressOf(name);
        // Not revoked: a store that only gets another address looks like this until it has the new ring too.
        return other.requireRing().epoch() > store.epoch() && address != null && !address.equals(marker.addressOf(name))
                ? because("the server at " + address + " has replaced it as the member " + name + ": stop it")
                : null;
    }
}
