package io.quorate.transport.redis.internal;

import io.quorate.engine.internal.node.Reach;
import io.quorate.ring.NodeDescriptor;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where an operator's machine reaches the members, if not at the addresses of the ring.
 *
 * @param routes for an address of the ring, the one that leads there from here
 * @param isOutside whether no address of the ring leads to its member. Those without a route may then mean other servers, and are not dialled
 */
record Forwarding(Map<String, String> routes, boolean isOutside) {

    static final Forwarding NONE = new Forwarding(Map.of(), false);

    /** Finds out which seeds are forwarded ports. An empty server cannot name itself, so its seed has to: by a name that differs from its address. */
    static Forwarding find(
            final Operator operator,
            final Collection<NodeDescriptor> seeds,
            final List<Server> answering,
            final Marker cluster)
            throws InterruptedException {
        final List<Server> away = answering.stream()
                .filter(server -> seeds.contains(server.node())
                        && !isRetired(server)
                        && homeOf(server) != null
                        && !server.address().equals(homeOf(server)))
                .toList();
        final List<NodeDescriptor> named = seeds.stream()
                .filter(seed ->
                        !seed.address().equals(seed.name()) && !seed.address().equals(cluster.addressOf(seed.name())))
                .toList();
        if (away.isEmpty() && named.isEmpty()) {
            return NONE;
        }
        final Survey atHome = Survey.of(operator, cluster.members());
        final boolean isOutside = !away.isEmpty()
                && atHome.servers().stream()
                        .noneMatch(server -> cluster.believes(server.marker())
                                && server.node().name().equals(server.marker().name()));
        final Map<String, String> routes = new HashMap<>();
        for (final Server server : away) {
            // Inside the network, a process that no client has accepted may run on a copy of the member's files.
            if (isOutside
                    || (isAbsent(atHome, String.valueOf(server.marker().name()), cluster)
                            && server.marker().isVouchedFor(ServerChecks.process(server.info())))) {
                routes.putIfAbsent(Objects.requireNonNull(homeOf(server)), server.address());
            }
        }
        for (final NodeDescriptor seed : named) {
            if (isOutside || isAbsent(atHome, seed.name(), cluster)) {
                routes.putIfAbsent(
                        Objects.requireNonNullElse(cluster.addressOf(seed.name()), seed.name()), seed.address());
            }
        }
        answering.forEach(server -> routes.putIfAbsent(server.address(), server.address()));
        return new Forwarding(routes, isOutside);
    }

    /** Its ring gives its name the address of its successor. */
    private static boolean isRetired(final Server server) {
        final StoreId store = server.marker().store();
        return store != null
                && (store.revocation() == Revocation.REPLACED || store.revocation() == Revocation.HANDED_OVER);
    }

    private static boolean isAbsent(final Survey atHome, final String member, final Marker cluster) {
        final Server there = atHome.named(member);
        return there == null || there.marker().isForeignTo(cluster);
    }

    /** A member that has left still has its last ring. */
    private static @Nullable String homeOf(final Server server) {
        return server.marker().addressOf(server.marker().name());
    }

    /** The address to dial. Throws an {@link IllegalArgumentException} with the fix if there is none. */
    String routeTo(final String address) {
        if (isOutside && !routes.containsKey(address)) {
            throw new IllegalArgumentException(
                    "none of the given addresses leads to it. Start it; from outside the cluster's network, "
                            + Reach.FORWARD + ". If it is empty, rebuild or add it with --forward " + address
                            + "=HOST:PORT");
        }
        return routes.getOrDefault(address, address);
    }
}
