package io.quorate.transport.redis;

import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import io.quorate.transport.redis.internal.Facts;
import io.quorate.transport.redis.internal.Marker;
import io.quorate.transport.redis.internal.Operator;
import io.quorate.transport.redis.internal.Placement;
import io.quorate.transport.redis.internal.RingChange;
import io.quorate.transport.redis.internal.Server;
import io.quorate.transport.redis.internal.Survey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes members of a running cluster. It reads the present ring from the servers, and writes the next by {@link RedisRing}.
 *
 * <p>A change that ends early is finished by repeating it, or undone by its opposite.
 *
 * <p><b>Threads.</b> Immutable; methods block.
 */
public final class RedisMembers {

    /**
     * What to change.
     *
     * @param added servers that become members, unless they are
     * @param removed members that leave, by name or address
     * @param skipped members that stay, but do not get the ring now, since they are down or have lost their data
     * @param isResumed whether the caller vouches that the change that has ended early was this very one
     */
    public record Change(
            List<NodeDescriptor> added,
            List<NodeDescriptor> removed,
            List<NodeDescriptor> skipped,
            boolean isResumed) {}

    private final @Nullable KeyHash keyedHash;
    private final RedisDurability durability;
    private final RedisTransportOptions options;
    private final Env env;

    /**
     * Prepares changes.
     *
     * @param keyedHash the cluster's hash if it has a secret key; otherwise null
     * @param durability what to expect from the servers
     * @param options how clients connect to them
     * @param env provides the time, and draws the UUIDs of new stores
     */
    public RedisMembers(
            final @Nullable KeyHash keyedHash,
            final RedisDurability durability,
            final RedisTransportOptions options,
            final Env env) {
        this.keyedHash = keyedHash;
        this.durability = durability;
        this.options = options;
        this.env = env;
    }

    /**
     * Changes the members, and moves the keys. Operations wait or time out until that is done.
     *
     * @param seeds one or more of the present members
     * @param change what to change
     * @param progress gets lines for the operator
     * @throws IOException as {@link RedisRing#write} does
     * @throws InterruptedException if the thread is interrupted
     * @throws IllegalArgumentException if the change does not fit the cluster; nothing is changed then
     */
    public void change(final Collection<NodeDescriptor> seeds, final Change change, final Consumer<String> progress)
            throws IOException, InterruptedException {
        change(seeds, change, Map.of(), (ring, members) -> true, progress);
    }

    /**
     * Like {@link #change(Collection, Change, Consumer)}, but it also moves members to other zones, and asks before it changes anything.
     *
     * @param seeds some members, or a forwarded port of each
     * @param change what to change
     * @param zones the new zones of some members
     * @param approval gets the present ring and the new members, and returns whether to go on
     * @param progress gets lines for people
     * @throws IOException as {@link RedisRing#write} does
     * @throws InterruptedException if the thread is interrupted
     * @since 0.7.0
     */
    public void change(
            final Collection<NodeDescriptor> seeds,
            final Change change,
            final Map<NodeDescriptor, String> zones,
            final BiPredicate<RingState, List<NodeDescriptor>> approval,
            final Consumer<String> progress)
            throws IOException, InterruptedException {
        try (Operator operator = new Operator(options)) {
            final Marker newest = newestOf(operator, seeds);
            final RingState before = newest.requireRing();
            checkNames(operator, newest, change, progress);
            final List<NodeDescriptor> members = rezoned(membersAfter(newest, change), zones);
            final long epoch = epochFor(
                    members, newest, Survey.of(operator, before.nodes()).markers(), change.isResumed());
            if (approval.test(before, members)) {
                write(operator, before, members, epoch, change.skipped(), progress);
            }
        }
    }

    /**
     * Makes the checks of a change, and changes nothing.
     *
     * @param seeds some of the present members
     * @param change what to change
     * @param zones the members that move to other zones
     * @return lines that tell who answers, who is new, and whether the change would be refused
     * @throws InterruptedException if the thread is interrupted
     * @since 0.8.0
     */
    public List<String> check(
            final Collection<NodeDescriptor> seeds, final Change change, final Map<NodeDescriptor, String> zones)
            throws InterruptedException {
        final List<String> lines = new ArrayList<>();
        try (Operator operator = new Operator(options)) {
            final Marker newest = newestOf(operator, seeds);
            final RingState before = newest.requireRing();
            final List<NodeDescriptor> members = rezoned(membersAfter(newest, change), zones);
            final Survey present = Survey.of(operator, before.nodes());
            final List<NodeDescriptor> answering =
                    present.servers().stream().map(Server::node).toList();
            addLine(lines, "answer", answering);
            addLine(lines, "do not answer", without(before.nodes(), answering));
            addLine(lines, "new in the ring", without(members, before.nodes()));
            ringOf(before, members, epochFor(members, newest, present.markers(), change.isResumed()))
                    .plan(operator, without(members, change.skipped()), durability, options, env);
            lines.add("quorums: no key loses them, but all operations wait while keys move");
        } catch (final IOException | IllegalArgumentException refusal) {
            lines.add("would fail: " + refusal.getMessage());
        }
        return lines;
    }

    private static void addLine(final List<String> lines, final String title, final List<NodeDescriptor> nodes) {
        if (!nodes.isEmpty()) {
            lines.add(nodes.stream().map(NodeDescriptor::name).collect(Collectors.joining(", ", title + ": ", "")));
        }
    }

    private static List<NodeDescriptor> without(final List<NodeDescriptor> nodes, final List<NodeDescriptor> others) {
        return nodes.stream().filter(node -> !isAmong(others, node)).toList();
    }

    private RedisRing ringOf(final RingState before, final List<NodeDescriptor> members, final long epoch) {
        final RingFingerprint settings = RingFingerprint.parse(Objects.requireNonNull(before.fingerprintText()));
        return new RedisRing(members, placementOf(settings), settings.linearizablePuts(), epoch, env);
    }

    private static List<NodeDescriptor> rezoned(
            final List<NodeDescriptor> members, final Map<NodeDescriptor, String> zones) {
        final List<NodeDescriptor> after = new ArrayList<>(members);
        zones.forEach((named, zone) -> {
            if (!isAmong(members, named)) {
                throw new IllegalArgumentException(
                        named.name() + " is not a member, so it cannot get a zone: 'quorate ring' lists the members");
            }
            after.replaceAll(member -> isAmong(List.of(named), member) ? member.withZone(zone) : member);
        });
        return after;
    }

    private void write(
            final Operator operator,
            final RingState before,
            final List<NodeDescriptor> members,
            final long epoch,
            final List<NodeDescriptor> skipped,
            final Consumer<String> progress)
            throws IOException, InterruptedException {
        final RedisRing ring = ringOf(before, members, epoch);
        if (epoch > before.epoch()) {
            progress.accept("moving the keys; operations wait or time out until that is done");
        }
        ring.write(operator, without(members, skipped), durability, options, env)
                .forEach(progress);
        progress.accept("epoch " + epoch + " has the members "
                + String.join(",", members.stream().map(NodeDescriptor::name).toList()));
    }

    /** A server that was to join knows a ring that may never have been used. */
    private static Marker newestOf(final Operator operator, final Collection<NodeDescriptor> seeds)
            throws IOException, InterruptedException {
        final Survey survey = Survey.of(operator, seeds);
        final List<Server> voters =
                survey.servers().stream().filter(RingChange::hasVoted).toList();
        if (voters.isEmpty()) {
            throw new IOException(
                    "none of the servers answers as a member: name one that has its data " + survey.problems());
        }
        return Survey.newest(operator, seeds, new Survey(voters, survey.problems()));
    }

    /** After a success the operator may wipe a server. So a member under another spelling must not pass for one that has left already. */
    private static void checkNames(
            final Operator operator, final Marker newest, final Change change, final Consumer<String> progress)
            throws InterruptedException {
        final List<NodeDescriptor> unknown = change.removed().stream()
                .filter(node -> !isAmong(newest.members(), node))
                .toList();
        for (final Server server : Survey.of(operator, unknown).servers()) {
            if (newest.addressOf(server.marker().name()) != null) {
                throw new IllegalArgumentException(
                        server.address() + " is not a member, but the server there is called "
                                + server.marker().name() + ": use that name");
            }
        }
        unknown.forEach(node -> progress.accept(node.name() + " is not a member"));
        for (final NodeDescriptor node : change.skipped()) {
            if (!isAmong(newest.members(), node)) {
                throw new IllegalArgumentException(
                        node.name() + " is not a member, so it cannot be skipped: 'quorate ring' lists the members");
            }
        }
    }

    private static List<NodeDescriptor> membersAfter(final Marker newest, final Change change) {
        final List<NodeDescriptor> members = new ArrayList<>(newest.members());
        members.removeIf(member -> isAmong(change.removed(), member));
        if (members.stream().allMatch(member -> isAmong(change.skipped(), member))) {
            throw new IllegalArgumentException("one present member must stay and answer: add the new servers first");
        }
        for (final NodeDescriptor added : change.added()) {
            if (!isAmong(members, added)) {
                members.add(added);
            }
        }
        final Facts facts = newest.facts();
        final int needed =
                Math.max(Placement.replicaCount(newest.requireRing()) / 2 + 1, facts == null ? 0 : facts.writeQuorum());
        if (members.size() < Math.min(needed, newest.members().size())) {
            throw new IllegalArgumentException("only " + members.size()
                    + " of the members would be left, and a quorum needs " + needed + ": add servers first");
        }
        return members;
    }

    /** A fence above the ring is left by a change that has ended early. That is finished in its own epoch, and undone in the next. */
    private static long epochFor(
            final List<NodeDescriptor> members,
            final Marker newest,
            final List<Marker> markers,
            final boolean isResumed) {
        final long present = newest.requireRing().epoch();
        final long fenced = markers.stream()
                .filter(marker -> marker.isFenced() && !marker.isForeignTo(newest))
                .mapToLong(marker -> marker.requireStore().epoch())
                .reduce(present, Math::max);
        if (members.equals(newest.members())) {
            return fenced > present ? fenced + 1 : present;
        }
        // A member that is silent or empty may have given clients another ring of that epoch.
        if (fenced > present
                && !isResumed
                && markers.stream()
                                .filter(marker -> marker.isOf(newest.requireRing()))
                                .count()
                        < newest.members().size()) {
            throw new IllegalArgumentException(
                    "a change of members has ended early, and not all members can tell how far it got: start them. Or repeat exactly that change with --resume, before any other");
        }
        return Math.max(present + 1, fenced);
    }

    private RingConfig placementOf(final RingFingerprint settings) {
        final KeyHash hash = settings.hashKeyDigest() == 0 ? KeyHash.byName(settings.hashName()) : keyedHash;
        if (hash == null || hash.keyDigest() != settings.hashKeyDigest()) {
            throw new IllegalArgumentException("the cluster places keys by " + settings.hashName()
                    + " with a secret key: pass that key by --hash-key-file");
        }
        return new RingConfig(hash, settings.vnodesPerWeight(), settings.replicationFactor());
    }

    private static boolean isAmong(final List<NodeDescriptor> nodes, final NodeDescriptor node) {
        return nodes.stream()
                .anyMatch(other ->
                        other.name().equals(node.name()) || other.address().equals(node.address()));
    }
}
