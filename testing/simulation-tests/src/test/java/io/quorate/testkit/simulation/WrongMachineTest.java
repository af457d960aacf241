package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.atomic.LeaseHolder;
import io.quorate.engine.internal.atomic.LeaseWaiter;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.validation.KeyValuePolicy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each client runs on the machine of a node, and the clock of one machine is wrong. {@code quorate.machine.seeds} sets the number of seeds. */
@ExtendWith(QuietLogs.class)
final class WrongMachineTest {
    private static final long SECOND_NS = Crowd.SECOND_NS;
    private static final long TTL_MS = 3_000;
    private static final long TTL_NS = TimeUnit.MILLISECONDS.toNanos(TTL_MS);
    private static final long[] OFFSETS_S = {-3_600, -60, -8, 8, 60, 3_600};
    private static final byte[] VALUE = {'v'};

    private final List<LeaseHolder> holders = new ArrayList<>();
    private final List<String> overlaps = new ArrayList<>();

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldNeverGiveALeaseTwoHoldersWhenOneMachineHasAWrongClock() {
        final long seeds = Long.getLong("quorate.machine.seeds", 60);
        long leases = 0;
        for (long seed = 0; seed < seeds; seed++) {
            leases += competeAmidFaults(seed);
            assertEquals(List.of(), overlaps, "seed " + seed);
        }
        System.out.println(leases + " leases in the seeds from 0 to " + (seeds - 1));
        assertTrue(leases > 3 * seeds, leases + " leases");
    }

    /** Returns how many leases were held. */
    private int competeAmidFaults(final long seed) {
        holders.clear();
        final SimulatedWorld world = new SimulatedWorld(seed, null);
        final SeededRandom random = world.random("machines");
        final Set<FaultClass> faults = EnumSet.noneOf(FaultClass.class);
        faults.addAll(AtomicSimulation.optionsOf(seed).faults());
        faults.removeIf(fault -> fault.setsClocksApart() || random.below(2) == 0);
        final SimulationOptions options = SimulationOptions.builder(seed)
                .quorums(3, 2, 2)
                .load(4, 1, 1, 1)
                .maxSkewMs(20)
                .faults(faults)
                .build();
        final SimulatedCluster cluster = new SimulatedCluster(
                world, options, List.of("k"), KeyValuePolicy.original(), EngineConfig.Reads.DEFAULT, Protocol.QUORATE);
        final int wrong = random.below(options.nodeCount());
        final long offsetNs = OFFSETS_S[random.below(OFFSETS_S.length)] * SECOND_NS;
        final long wrongFromNs = random.below(2) * random.between(0, 10 * SECOND_NS);
        cluster.startFaults();
        for (final ClientProcess client : cluster.clients()) {
            client.start(() -> compete(client, random));
        }
        world.runUntil(wrongFromNs);
        // Two of the four clients run on the wrong machine.
        List.of(
                        cluster.nodes().get(wrong).clock(),
                        cluster.clientClocks().get(0),
                        cluster.clientClocks().get(1))
                .forEach(clock -> clock.jump(offsetNs));
        world.runUntil(20 * SECOND_NS);
        return holders.size();
    }

    private void compete(final ClientProcess client, final SeededRandom random) {
        final Runnable again =
                () -> client.process().after(random.between(0, SECOND_NS / 4), () -> compete(client, random));
        final var unused = client.engine()
                .parts()
                .atomic()
                .newWaiter(
                        Crowd.KEY,
                        new LeaseWaiter.Request(TTL_MS, 0, random.below(2) * SECOND_NS, Crowd.TIMEOUT_NS, null))
                .start()
                .whenComplete((won, error) -> {
                    if (error != null || won.isEmpty()) {
                        again.run();
                        return;
                    }
                    final LeaseHolder holder = won.get();
                    holders.stream()
                            .filter(other -> other.isHeld() && holder.isHeld())
                            .forEach(other -> overlaps.add(other.token() + " and " + holder.token()));
                    holders.add(holder);
                    client.process().after(random.between(0, TTL_NS / 2), () -> holder.release(failure -> again.run()));
                });
    }

    @Test
    void shouldEndATtlOnTimeWhenAThirdClockDecidesBetweenTwo() {
        for (final long offsetS : OFFSETS_S) {
            for (final Change write : List.of(Changes.put(VALUE, Ttl.of(TTL_MS)), Changes.set(VALUE, Ttl.of(TTL_MS)))) {
                final Crowd crowd = withWrongNode(offsetS);
                crowd.await(crowd.call(0, write, SECOND_NS));

                crowd.run(TTL_NS - SECOND_NS / 2);
                assertTrue(isFound(crowd, 0), "early with the offset " + offsetS);
                crowd.run(SECOND_NS);
                assertFalse(isFound(crowd, 0), "late with the offset " + offsetS);
            }
        }
    }

    @Test
    void shouldEndATtlLateRatherThanEarlyWhenOnlyTheWrongNodeAndOneOtherAnswer() {
        for (final long offsetS : List.of(-60L, -8L, 8L)) {
            final Crowd crowd = withWrongNode(offsetS);
            crowd.cluster.clientClocks().get(0).jump(offsetS * SECOND_NS);
            cutThirdNode(crowd);

            crowd.await(crowd.call(0, Changes.put(VALUE, Ttl.of(TTL_MS)), SECOND_NS));
            crowd.run(TTL_NS - SECOND_NS);

            assertTrue(isFound(crowd, 0) && isFound(crowd, 1), "offset " + offsetS);
            crowd.run(Math.abs(offsetS) * SECOND_NS + 2 * SECOND_NS);
            assertFalse(isFound(crowd, 0), "offset " + offsetS);
        }
    }

    private static Crowd withWrongNode(final long offsetS) {
        final Crowd crowd = new Crowd(2, 10, 0);
        crowd.cluster.nodes().get(0).clock().jump(offsetS * SECOND_NS);
        crowd.run(SECOND_NS);
        return crowd;
    }

    private static void cutThirdNode(final Crowd crowd) {
        crowd.cluster.network().route(0, 2).cut(true, true, 1);
    }

    private static boolean isFound(final Crowd crowd, final int client) {
        return crowd.await(crowd.call(client, Changes.GET, SECOND_NS)).after() != null;
    }
}
