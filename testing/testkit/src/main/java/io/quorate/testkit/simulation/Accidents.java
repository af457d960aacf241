package io.quorate.testkit.simulation;

import io.quorate.node.NodeConfig;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.RepairScope;
import io.quorate.testkit.check.AtomicOperation;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What may befall a whole cluster after its other faults, and an operator who follows the advice. A violation is thrown. Threads: the simulation thread. */
final class Accidents {

    enum Kind {
        /** A node and a client share a clock that is ahead for a while. That must need no operator. */
        ONE_CLOCK,
        /** All clocks turn out to have been ahead, and are set back. */
        ALL_CLOCKS,
        /** All members start on snapshots of different moments. */
        SNAPSHOTS
    }

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    /** Long enough for a purge, and for a node's advice. */
    private static final long WHILE_NS = 4 * SECOND_NS;

    private final SimulatedWorld world;
    private final SimulatedCluster cluster;
    private final AtomicWorkload workload;
    private final List<AtomicOperation> before;
    private final List<AtomicOperation> after = new ArrayList<>();
    private final SeededRandom random;
    private final List<SimulatedNode> members;

    /** {@code before} is the history so far. It gets the operations that must fit it. */
    Accidents(
            final SimulatedWorld world,
            final SimulatedCluster cluster,
            final AtomicWorkload workload,
            final List<AtomicOperation> before) {
        this.world = world;
        this.cluster = cluster;
        this.workload = workload;
        this.before = before;
        this.random = world.random("accident");
        this.members = cluster.members();
    }

    void play(final Kind kind) {
        switch (kind) {
            case ONE_CLOCK -> correctOneClock();
            case ALL_CLOCKS -> correctAllClocks();
            case SNAPSHOTS -> startOnSnapshots();
        }
    }

    private void correctOneClock() {
        final SimulatedNode wrong = anyMember();
        // Without such a limit, or a third clock, nobody can tell that it is wrong.
        if (members.size() < 3 || wrong.firstConfig().maxAheadMs() == NodeConfig.ANY_AHEAD) {
            return;
        }
        wrong.compareClocks();
        pass(SECOND_NS);
        final List<SimulatedClock> machine =
                List.of(wrong.clock(), cluster.clientClocks().get(0));
        machine.forEach(clock -> clock.jump(HOUR_NS));
        final AtomicClient ahead = newClient(before);
        workload.keys().forEach(key -> ahead.call(workload.write(key), SECOND_NS / 4, error -> {}));
        await(ahead);
        machine.forEach(clock -> clock.jump(-HOUR_NS));
        require(
                new SimulatedReset(world, cluster).futureCount() == 0,
                "one wrong clock has left a version from the future");
        changeAll(newClient(before));
    }

    private void correctAllClocks() {
        stopClients();
        final SimulatedNode copied = anyMember();
        final SimulatedStorage.Folder old = copied.storage().snapshot();
        final long firstMs = before.stream()
                .flatMap(operation -> Stream.ofNullable(operation.after()))
                .mapToLong(seen -> HybridLogicalClock.wallMsOf(seen.version().timestamp()))
                .min()
                .orElse(copied.clock().wallMs());
        // To the midst of the run, or to before it.
        cluster.moveAllClocks(
                TimeUnit.MILLISECONDS.toNanos(firstMs - copied.clock().wallMs())
                        + random.between(-AtomicSimulation.LEAP_NS, AtomicSimulation.LEAP_NS));
        final SimulatedReset reset = new SimulatedReset(world, cluster);
        reset.run();
        if (cluster.maxLostStores() > 0 && random.below(2) == 0) {
            copied.restart(old, SimulatedNode.Options.RIGHT, 1);
            pass(2);
            // A snapshot lacks what was not synced, so only the started node can tell.
            final boolean wasEmpty = copied.node().entryCount() == 0;
            pass(WHILE_NS);
            require(
                    wasEmpty || String.valueOf(copied.problem()).contains("reset-clock"),
                    "a folder from before the reset: " + copied.problem());
            copied.restart(copied.storage().emptyFolder(), SimulatedNode.Options.RIGHT, 1);
            cluster.runUntil(
                    "an empty folder joins after a reset", SimulatedCluster.STEP_TIMEOUT_NS, cluster::doAllMembersVote);
        }
        // The command waits as long.
        cluster.moveAllClocks(TimeUnit.MILLISECONDS.toNanos(HybridLogicalClock.DEFAULT_MAX_AHEAD_MS));
        final AtomicClient client = newClient(after);
        for (final AtomicOperation get : getAll(client)) {
            final AtomicOperation.Seen found = get.after() == null ? null : reset.asBefore(get.after());
            before.add(new AtomicOperation(
                    get.key(), get.kind(), null, null, 0, get.invokedNs(), get.returnedNs(), get.end(), found, found));
        }
        goOn(client);
    }

    private void startOnSnapshots() {
        stopClients();
        final AtomicClient writer = newClient(before);
        final int first = before.size();
        final List<SimulatedStorage.Folder> copies = new ArrayList<>();
        for (final SimulatedNode member : members) {
            if (copies.isEmpty() || random.below(2) == 0) {
                changeAll(writer);
                letNodesPurge();
            }
            copies.add(member.storage().snapshot());
        }
        final List<AtomicOperation> copied = List.copyOf(before.subList(first, before.size()));
        changeAll(writer);
        stopClients();
        for (int i = 0; i < members.size(); i++) {
            members.get(i).restart(copies.get(i), SimulatedNode.Options.RIGHT, random.between(1, SECOND_NS));
        }
        awaitVotesOnSnapshots();
        repair();
        cluster.moveAllClocks(AtomicSimulation.LEAP_NS);
        final AtomicClient client = newClient(after);
        for (final AtomicOperation get : getAll(client)) {
            require(
                    copied.stream()
                            .anyMatch(change ->
                                    change.key().equals(get.key()) && Objects.equals(change.after(), get.after())),
                    "at no snapshot had the key what is found by " + get);
        }
        final Version token = Objects.requireNonNull(
                        succeed(client, workload.write(workload.keys().get(0))).after())
                .version();
        require(
                before.stream()
                        .flatMap(operation -> Stream.ofNullable(operation.after()))
                        .allMatch(seen -> seen.version().compareTo(token) < 0),
                "a token has gone back");
        goOn(client);
    }

    private void awaitVotesOnSnapshots() {
        pass(WHILE_NS);
        if (!cluster.await(2 * WHILE_NS, cluster::doAllMembersVote)) {
            // A copy without records looks like an empty folder.
            final List<String> problems = members.stream()
                    .filter(member -> !member.votes() && member.node().entryCount() > 0)
                    .map(member -> String.valueOf(member.problem()))
                    .toList();
            require(
                    problems.stream().allMatch(problem -> problem.contains("snapshot")),
                    "a node does not name the snapshots: " + problems);
            members.forEach(member -> member.acceptLossAfter(SECOND_NS));
            cluster.runUntil("the snapshots are merged", SimulatedCluster.STEP_TIMEOUT_NS, cluster::doAllMembersVote);
        }
    }

    /** Until then, a write that only the latest snapshot has may turn up at any time. */
    private void repair() {
        for (final SimulatedNode member : members) {
            final long ended =
                    Nodes.partsOf(member.node()).repair(RepairScope.DEFAULT).endedCount();
            cluster.runUntil(
                    "a repair has ended",
                    SimulatedCluster.STEP_TIMEOUT_NS,
                    () -> Nodes.partsOf(member.node()).repair(null).endedCount() > ended);
        }
    }

    /** Every key takes a change, and still has it after a purge. */
    private void goOn(final AtomicClient client) {
        final List<AtomicOperation> changes = changeAll(client);
        letNodesPurge();
        final List<AtomicOperation> gets = getAll(client);
        for (int i = 0; i < gets.size(); i++) {
            require(
                    Objects.equals(changes.get(i).after(), gets.get(i).after()),
                    changes.get(i) + " is followed by " + gets.get(i));
        }
    }

    private List<AtomicOperation> changeAll(final AtomicClient client) {
        return workload.keys().stream()
                .map(key -> succeed(
                        client,
                        random.below(2) == 0
                                ? workload.write(key)
                                : AtomicWorkload.Call.of(key, AtomicOperation.Kind.DELETE)))
                .toList();
    }

    private List<AtomicOperation> getAll(final AtomicClient client) {
        return workload.keys().stream()
                .map(key -> succeed(client, AtomicWorkload.Call.of(key, AtomicOperation.Kind.GET)))
                .toList();
    }

    private AtomicOperation succeed(final AtomicClient client, final AtomicWorkload.Call call) {
        client.call(call, WHILE_NS, error -> require(error == null, "after an accident, " + call + " fails: " + error));
        await(client);
        return client.lastOperation();
    }

    private AtomicClient newClient(final List<AtomicOperation> history) {
        final AtomicClient client =
                new AtomicClient(world, cluster.newDefaultClient("client after " + world.nowNs()), workload, history);
        client.start(1, 0);
        await(client);
        return client;
    }

    private void stopClients() {
        cluster.runUntil(
                "the network is calm",
                SimulatedCluster.STEP_TIMEOUT_NS,
                () -> cluster.network().inTransitCount() == 0);
    }

    private void letNodesPurge() {
        cluster.moveAllClocks(AtomicSimulation.LEAP_NS);
        pass(random.between(0, WHILE_NS / 2));
    }

    private void await(final AtomicClient client) {
        cluster.runUntil("the client is done", SimulatedCluster.STEP_TIMEOUT_NS, client::isDone);
    }

    private void pass(final long ns) {
        world.runUntil(world.nowNs() + ns);
    }

    private SimulatedNode anyMember() {
        return members.get(random.below(members.size()));
    }

    private static void require(final boolean holds, final String violation) {
        if (!holds) {
            throw new IllegalStateException(violation);
        }
    }
}
