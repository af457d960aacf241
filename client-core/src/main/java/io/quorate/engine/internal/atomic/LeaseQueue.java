package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.ring.KeyHash;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The waiters of a lease, in their order. The queue only decides who tries next; the lease's own key decides who holds
 * it. So clients that know no queue are still excluded, and a lease works while its queue does not.
 *
 * <p>It is an atomic key beside the lease's. Its value is, big-endian: {@link #FORMAT}, and for each waiter its ID and
 * its deadline. It expires with the last deadline. The nominee of a {@link Vacancy} has a second entry, whose deadline is
 * negative and names the change that has freed the lease. Releases 4 and 5 take that for a waiter who has given up.
 */
public final class LeaseQueue {
    /**
     * One waiter.
     *
     * @param id its upper half names the client
     * @param untilMs when it gives up, by the cluster's clocks. So giving up needs no write
     */
    record Place(UUID id, long untilMs) {

        boolean isNomination() {
            return untilMs < 0;
        }
    }

    static final int CAPACITY = 1_000;

    /** "QLQ", and the version. */
    private static final int FORMAT = 0x514C5101;

    private static final int PLACE_BYTES = 3 * Long.BYTES;

    /** 0xFF never occurs in UTF-8, so no text key has this suffix. */
    private static final byte[] SUFFIX = {(byte) 0xFF, 'q', 'u', 'e', 'u', 'e'};

    private static final int LONGEST_WHOLE_NAME = 120;

    private LeaseQueue() {}

    /** It starts like the name, so the same rights apply. A long name ends in a hash instead, to stay within the limits. */
    public static byte[] keyOf(final byte[] name) {
        if (name.length <= LONGEST_WHOLE_NAME) {
            final byte[] key = Arrays.copyOf(name, name.length + SUFFIX.length);
            System.arraycopy(SUFFIX, 0, key, name.length, SUFFIX.length);
            return key;
        }
        return ByteBuffer.allocate(name.length)
                .put(name, 0, name.length - Long.BYTES - SUFFIX.length)
                .putLong(KeyHash.XXH3_64.hash(name, 0, name.length))
                .put(SUFFIX)
                .array();
    }

    /** Whether an atomic key is the queue of a lease. */
    public static boolean isQueue(final byte[] key, final byte[] value) {
        return mayBeQueue(key) && placesIn(value) != null;
    }

    /** Whether an atomic key has the name of a queue. */
    public static boolean mayBeQueue(final byte[] key) {
        return key.length > SUFFIX.length
                && Arrays.equals(key, key.length - SUFFIX.length, key.length, SUFFIX, 0, SUFFIX.length);
    }

    /** How many waiters of a queue have not given up yet. */
    public static long waiterCount(final byte[] value, final long nowMs) {
        final List<Place> places = placesIn(value);
        return places == null
                ? 0
                : places.stream().filter(place -> place.untilMs() > nowMs).count();
    }

    private static @Nullable List<Place> placesIn(final byte[] value) {
        return decode(new Entry(value, Version.NONE, AtomicStates.NEVER));
    }

    /** Returns null if the key holds something else, which is then never changed. */
    static @Nullable List<Place> decode(final @Nullable Entry entry) {
        final List<Place> places = new ArrayList<>();
        if (entry != null) {
            final ByteBuffer in = ByteBuffer.wrap(entry.value());
            if (in.remaining() % PLACE_BYTES != Integer.BYTES || in.getInt() != FORMAT) {
                return null;
            }
            while (in.hasRemaining()) {
                places.add(new Place(new UUID(in.getLong(), in.getLong()), in.getLong()));
            }
        }
        return places;
    }

    /** Whether a read has succeeded, and has found no queue. A queue expires with its last waiter. */
    static boolean isEmpty(final @Nullable Verdict read) {
        return read != null && read.after() == null;
    }

    static int indexOf(final List<Place> places, final @Nullable UUID id) {
        for (int i = 0; i < places.size(); i++) {
            if (places.get(i).id().equals(id)) {
                return i;
            }
        }
        return -1;
    }

    /** Appends the waiters that still wait and are not there already, as far as the queue has room. */
    static Change join(final List<Place> wanted, final Predicate<UUID> isWaiting, final long nowMs) {
        return Changes.as(Change.Kind.CREATING, present -> {
            final List<Place> places = decode(present);
            if (places == null || wanted.stream().allMatch(place -> indexOf(places, place.id()) >= 0)) {
                return null;
            }
            final Set<UUID> live = new TreeSet<>();
            places.stream().filter(place -> place.untilMs() > nowMs).forEach(place -> live.add(place.id()));
            places.removeIf(place -> !live.contains(place.id()));
            final int before = places.size();
            for (final Place place : wanted) {
                if (live.size() < CAPACITY && isWaiting.test(place.id()) && live.add(place.id())) {
                    places.add(place);
                }
            }
            return places.size() == before ? null : editOf(places);
        });
    }

    /** The nominee for the vacancy after this change of the lease, or null. */
    static @Nullable UUID nomineeFor(final Version freed, final List<Place> places) {
        for (final Place place : places) {
            if (place.untilMs() == markOf(freed)) {
                return place.id();
            }
        }
        return null;
    }

    private static long markOf(final Version freed) {
        return (freed.timestamp() ^ freed.writerId()) | Long.MIN_VALUE;
    }

    /** Makes a waiter the nominee, unless that is one of those ahead of it, and not {@code dead}. */
    static Change nominate(final UUID id, final Version freed, final List<Place> ahead, final @Nullable UUID dead) {
        return present -> {
            final List<Place> places = decode(present);
            if (places == null || indexOf(places, id) < 0) {
                return null;
            }
            final UUID nominee = nomineeFor(freed, places);
            if (nominee != null && !nominee.equals(dead) && indexOf(ahead, nominee) >= 0) {
                return null;
            }
            places.removeIf(Place::isNomination);
            places.add(new Place(id, markOf(freed)));
            return editOf(places);
        };
    }

    static Change remove(final Collection<UUID> ids) {
        return present -> {
            final List<Place> places = decode(present);
            return places != null && places.removeIf(place -> ids.contains(place.id())) ? editOf(places) : null;
        };
    }

    private static Change.Edit editOf(final List<Place> places) {
        final ByteBuffer out =
                ByteBuffer.allocate(Integer.BYTES + places.size() * PLACE_BYTES).putInt(FORMAT);
        long lastMs = 0;
        for (final Place place : places) {
            out.putLong(place.id().getMostSignificantBits())
                    .putLong(place.id().getLeastSignificantBits())
                    .putLong(place.untilMs());
            lastMs = Math.max(lastMs, place.untilMs());
        }
        return places.isEmpty() ? Change.Edit.DELETE : new Change.Edit(out.array(), 1, lastMs);
    }
}
