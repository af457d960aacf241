package io.quorate.serving.internal.limits;

import java.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Counts and limits the open connections of a server: together, by address, and by the principal of their certificate.
 *
 * <p>An optional connection is one that its client can do without. It is welcome only within half of each limit, and
 * gives its place to any connection that would otherwise be refused.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ConnectionCounts {

    /** Ends an optional connection. Called under the lock, on any thread, so it must only hand the work over. */
    public interface Eviction {
        void evict(boolean mayFinish);
    }

    private final int max;
    private final int maxPerClient;
    private final int maxLeaving;
    private final AddressLimits addresses;
    private final Map<String, Integer> principals = new HashMap<>();
    private final Set<Place> optional = new LinkedHashSet<>();
    private int open;
    private int leaving;
    private long refused;

    public ConnectionCounts(final ConnectionBudget budget, final AddressLimits addresses) {
        this.max = budget.max();
        this.maxPerClient = budget.maxPerClient();
        this.maxLeaving = budget.maxLeaving();
        this.addresses = addresses;
    }

    /** Counts a connection until {@link #closed}; null, without counting it, if there are too many. */
    public synchronized @Nullable Place open(final SocketAddress address) {
        final Place place = new Place(address);
        final boolean fits = !addresses.isBlocked(address)
                && (addresses.openCount(address) < maxPerClient
                        || evict(other -> Objects.equals(other.addressKey, place.addressKey)))
                && (open < max || evict(other -> true))
                && addresses.open(address);
        if (!fits) {
            refused++;
            return null;
        }
        open++;
        return place;
    }

    /** Counts a connection for its principal too; false if that has too many. */
    public synchronized boolean identify(final Place place, final String principal) {
        if (!place.isCounted) {
            return false;
        }
        if (countOf(principal) >= maxPerClient && !evict(other -> principal.equals(other.principal))) {
            refused++;
            return false;
        }
        principals.merge(principal, 1, Integer::sum);
        place.principal = principal;
        return true;
    }

    /** Whether the client of a connection stays within half of each limit with so many more. */
    public synchronized boolean hasRoom(final Place place, final int more) {
        final int ofClient = Math.max(addresses.openCount(place.address), countOf(place.principal));
        return open + more <= max / 2 && ofClient + more <= maxPerClient / 2;
    }

    public synchronized void markOptional(final Place place, final Eviction eviction) {
        if (place.isCounted) {
            place.eviction = eviction;
            optional.add(place);
        }
    }

    public synchronized void markNeeded(final Place place) {
        optional.remove(place);
    }

    public synchronized void closed(final Place place) {
        if (place.isCounted) {
            release(place);
        } else {
            leaving--;
        }
    }

    private int countOf(final @Nullable String principal) {
        return principal == null ? 0 : principals.getOrDefault(principal, 0);
    }

    private boolean evict(final Predicate<Place> helps) {
        final Place victim = optional.stream().filter(helps).findFirst().orElse(null);
        if (victim == null) {
            return false;
        }
        release(victim);
        leaving++;
        Objects.requireNonNull(victim.eviction).evict(leaving <= maxLeaving);
        return true;
    }

    private void release(final Place place) {
        place.isCounted = false;
        optional.remove(place);
        open--;
        addresses.closed(place.address);
        if (place.principal != null) {
            principals.computeIfPresent(place.principal, (same, before) -> before == 1 ? null : before - 1);
        }
    }

    public synchronized int openCount() {
        return open + leaving;
    }

    public synchronized long refusedCount() {
        return refused;
    }

    /** What one connection counts for. */
    public static final class Place {
        private final SocketAddress address;
        private final @Nullable Long addressKey;
        private @Nullable String principal;
        private @Nullable Eviction eviction;
        private boolean isCounted = true;

        private Place(final SocketAddress address) {
            this.address = address;
            this.addressKey = AddressLimits.keyOf(address);
        }
    }
}
