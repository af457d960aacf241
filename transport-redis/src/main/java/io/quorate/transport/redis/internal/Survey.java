package io.quorate.transport.redis.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an operator's command finds at some addresses, before it changes anything.
 *
 * @param servers those that answer and can be replicas
 * @param problems a line about each of the others
 */
public record Survey(List<Server> servers, List<String> problems) {
    private static final Comparator<Marker> BY_EPOCH =
            Comparator.comparingLong(marker -> marker.requireRing().epoch());

    public static Survey of(final Operator operator, final Collection<NodeDescriptor> nodes)
            throws InterruptedException {
        final List<OperatorLink> links = nodes.stream().map(operator::dial).toList();
        final Survey survey = new Survey(new ArrayList<>(), new ArrayList<>());
        for (final OperatorLink link : links) {
            try {
                survey.servers.add(new Server(link));
            } catch (final IOException e) {
                survey.problems.add(String.valueOf(e.getMessage()));
            }
        }
        return survey;
    }

    /** The marker with the newest ring of the cluster to which these servers belong. */
    public static Marker newest(final Operator operator, final Collection<NodeDescriptor> seeds)
            throws IOException, InterruptedException {
        return newest(operator, seeds, of(operator, seeds));
    }

    /** The same, by those of the seeds that count. From then on, the operator dials members at the seeds that lead to them. */
    public static Marker newest(final Operator operator, final Collection<NodeDescriptor> seeds, final Survey first)
            throws IOException, InterruptedException {
        requireOneCluster(first.servers);
        Marker newest = first.withRing().max(BY_EPOCH).orElseThrow(first::noRing);
        operator.use(Forwarding.find(operator, seeds, first.servers, newest));
        // A server that was down may know an old ring, but also members that know a newer one.
        while (true) {
            final Marker known = newest;
            final Optional<Marker> newer = of(operator, known.members())
                    .withRing()
                    .filter(marker -> !marker.isForeignTo(known) && BY_EPOCH.compare(marker, known) > 0)
                    .max(BY_EPOCH);
            if (newer.isEmpty()) {
                return known;
            }
            newest = newer.get();
        }
    }

    private Stream<Marker> withRing() {
        return markers().stream().filter(marker -> marker.ring() != null);
    }

    private IOException noRing() {
        final List<String> causes = new ArrayList<>(problems);
        servers.forEach(server -> causes.add(server.address() + ": it knows no ring"));
        if (causes.isEmpty()) {
            return new IOException(
                    "the client has no server of its cluster to ask: start them, or restart the client if"
                            + " they have become another cluster");
        }
        return new IOException("no server knows the ring: name one that has its data, or start them on their own"
                + " directories. If all data is gone for good, begin a new, empty cluster: quorate redis init ("
                + String.join("; ", causes) + ")");
    }

    public List<Marker> markers() {
        return Server.markers(servers);
    }

    /** The server of a member; null if it does not answer. */
    @Nullable
    Server named(final String member) {
        return servers.stream()
                .filter(server -> server.node().name().equals(member))
                .findFirst()
                .orElse(null);
    }

    /** Fails unless each server is a different one, and is empty or the member that it should be, of this marker's cluster. */
    public void requireMembersOf(final Marker cluster) throws IOException {
        for (final Server server : servers) {
            final Marker marker = server.marker();
            final String name = server.node().name();
            for (final Server earlier : servers.subList(0, servers.indexOf(server))) {
                server.refuseIf(
                        earlier.isSameAs(server)
                                ? "it cannot be both " + earlier.node().name() + " and " + name
                                        + ": give each member a server of its own"
                                : null);
            }
            if (marker.isForeignTo(cluster) || (marker.ring() != null && !name.equals(marker.name()))) {
                server.refuseIf("it has the data of the member " + marker.name() + " (" + marker.cluster()
                        + "), not of " + name + " (" + cluster.cluster() + "): " + NoVote.OWN_FOLDER);
            }
        }
        requireOneCluster(servers);
    }

    /** Nobody but the operator can tell which of two clusters is meant. */
    public static void requireOneCluster(final List<Server> servers) throws IOException {
        for (final Server one : servers) {
            for (final Server other : servers) {
                if (one.marker().isForeignTo(other.marker())) {
                    throw new IOException(one.address() + " (" + one.marker().cluster() + ") and " + other.address()
                            + " (" + other.marker().cluster() + ") have the data of different clusters. If one of them"
                            + " is no member, leave it out; if it is, " + NoVote.OWN_FOLDER);
                }
            }
        }
    }

    /** The facts that these servers have, null if none has any. Fails if they differ, as after a change that ended early. */
    public static @Nullable Facts facts(final List<Server> servers) throws IOException {
        final List<Facts> all = Server.markers(servers).stream()
                .map(Marker::facts)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (all.size() > 1) {
            throw new IOException("the servers differ in key prefix or write quorum " + all
                    + ": give all the right ones with quorate redis configure");
        }
        return all.isEmpty() ? null : all.get(0);
    }

    /** With a wrong prefix, a scan would seem to work and find nothing. */
    public static String keyPrefix(final List<Server> voters, final RedisTransportOptions options, final Env env)
            throws IOException, InterruptedException {
        return keyPrefix(facts(voters), voters, options, env);
    }

    /** The same. If the facts name no prefix, it judges by the keys of these servers. */
    public static String keyPrefix(
            final @Nullable Facts facts, final List<Server> servers, final RedisTransportOptions options, final Env env)
            throws IOException, InterruptedException {
        final String prefix = Facts.keyPrefix(facts, options);
        final String problem = facts != null && facts.keyPrefix() != null
                ? Facts.prefixConflict(facts, options)
                : Census.of(servers, prefix, env).objection();
        if (problem != null) {
            throw new IOException(problem);
        }
        return prefix;
    }
}
