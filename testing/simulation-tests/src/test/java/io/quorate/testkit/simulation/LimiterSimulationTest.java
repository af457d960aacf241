package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.atomic.PermitReturns;
import io.quorate.engine.internal.atomic.RefusalCheck;
import io.quorate.engine.internal.limit.Allowance;
import io.quorate.engine.internal.limit.PermitDecision;
import io.quorate.engine.internal.limit.PermitRequest;
import io.quorate.engine.internal.limit.WindowLimit;
import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.validation.KeyValuePolicy;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rate limiters of many clients on one key, in virtual time. */
@ExtendWith(QuietLogs.class)
final class LimiterSimulationTest {
    private static final int WINDOWS = 4;
    private static final WindowLimit QUOTA = new WindowLimit("quota", 10_000, 60_000, true);
    private static final int BLOCK_CALLS = 300;

    /** The permits that each window has allowed, by its expiry. */
    private final TreeMap<Long, Long> allowed = new TreeMap<>();

    private final IdentityHashMap<ClientProcess, Allowance> allowances = new IdentityHashMap<>();
    private Consumer<PermitDecision> onLocal = decision -> {};
    private int refusals;
    private int failures;

    /** Which client gets a call. */
    enum Division {
        EVEN,
        ZIPF,
        ONE_AFTER_THE_OTHER;

        int clientOf(final int call, final int perWindow, final int clients, final SeededRandom random) {
            return switch (this) {
                case EVEN -> random.below(clients);
                case ZIPF -> (int) random.logUniform(1, clients + 1) - 1;
                case ONE_AFTER_THE_OTHER -> call * clients / perWindow % clients;
            };
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(Division.class)
    @Tag("full")
    void shouldAllowAlmostAllWhenTwiceTheLimitIsOffered(final Division division) {
        for (final int limit : List.of(20, 1_000, 20_000)) {
            offer(new Crowd(16, 1, 0), limit, 2, division);

            System.out.println(division + ", limit " + limit + ": " + allowed.values());
            allowed.headMap(allowed.lastKey())
                    .values()
                    .forEach(count -> assertTrue(count >= 0.95 * limit && count <= limit, allowed::toString));
            assertEquals(WINDOWS, allowed.size());
        }
    }

    @Tag("slow")
    @Tag("full")
    @Test
    void shouldRefuseNothingWhenDemandIsFourFifthsOfTheLimit() {
        for (final Division division : Division.values()) {
            for (final int limit : List.of(20, 1_000, 20_000)) {
                offer(new Crowd(16, 1, 0), limit, 0.8, division);
                offer(new Crowd(100, 1, 0), limit, 0.8, division);

                assertEquals(0, refusals, division + ", limit " + limit);
            }
        }
    }

    @Test
    void shouldAskAFewTimesPerWindowWhenAKeyIsFlooded() {
        final Crowd crowd = new Crowd(16, 1, 0);

        offer(crowd, 10, 2_000, Division.EVEN);

        assertEquals(List.of(10L, 10L, 10L, 10L), List.copyOf(allowed.values()));
        final long phases = IntStream.range(0, 16)
                .mapToLong(client -> crowd.count(client, Counter.ATOMIC_PHASES))
                .sum();
        System.out.println(refusals + " refusals, " + phases + " phases");
        assertTrue(phases <= 5 * 16 * WINDOWS, phases + " phases, " + crowd);
    }

    @Test
    void shouldUseNoBlockWhenItsWindowHasEnded() {
        final Crowd crowd = new Crowd(2, 20, 0);
        final long[] localCount = new long[1];
        onLocal = decision -> {
            localCount[0]++;
            assertTrue(crowd.cluster.nodes().get(0).clock().wallMs() < decision.window());
        };

        offer(crowd, 10_000_000, 0.0002, Division.EVEN);

        assertTrue(localCount[0] > 6_000);
    }

    @Test
    void shouldDropItsBlockWhenAQuietWindowIsFollowedByAFlood() {
        final Crowd crowd = new Crowd(4, 1, 0);
        offer(crowd, 2_000, 0.5, Division.EVEN);

        offer(crowd, 2_000, 2, Division.EVEN);

        assertEquals(2_000, Collections.max(allowed.values()));
    }

    @Test
    void shouldLiftARefusalWhenItsWindowIsResetButNotInAnOutage() {
        final Crowd crowd = new Crowd(2, 1, 0);
        final WindowLimit limit = new WindowLimit("logins", 5, 900_000, true);
        callFor(crowd, limit, 3_000, 10);
        assertEquals(9, crowd.count(0, Counter.ATOMIC_GETS));
        crowd.cut(0, 1);
        callFor(crowd, limit, 1_000, 10);
        crowd.cut(0, -1);
        callFor(crowd, limit, 1_000, 10);
        assertEquals(5, crowd.count(0, Counter.ATOMIC_WRITES));

        crowd.await(crowd.call(1, Changes.DELETE, Crowd.TIMEOUT_NS));
        callFor(crowd, limit, 310, 10);

        assertEquals(List.of(5L, 5L), List.copyOf(allowed.values()));
    }

    @Test
    void shouldReturnABlockOnceWhenItIsAskedTwice() {
        final Crowd crowd = withBlock();

        returnPermits(crowd);
        returnPermits(crowd);

        assertEquals(BLOCK_CALLS, countIn(crowd));
    }

    @Test
    void shouldReturnABlockWhenItHasBeenIdleForSeconds() {
        final Crowd crowd = withBlock();
        watchBlock(crowd);

        crowd.run(2 * Crowd.SECOND_NS);
        assertTrue(countIn(crowd) > BLOCK_CALLS);
        crowd.run(6 * Crowd.SECOND_NS);

        assertEquals(BLOCK_CALLS, countIn(crowd));
    }

    @Test
    void shouldReturnAnIdleBlockLaterWhenAnOutageComesBetween() {
        final Crowd crowd = withBlock();
        watchBlock(crowd);
        crowd.run(2 * Crowd.SECOND_NS);

        crowd.cut(0, 1);
        crowd.run(10 * Crowd.SECOND_NS);
        crowd.cut(0, -1);
        crowd.run(15 * Crowd.SECOND_NS);

        assertEquals(BLOCK_CALLS, countIn(crowd));
    }

    private void watchBlock(final Crowd crowd) {
        crowd.engine(0).idleBlocks().watch(allowances.get(crowd.clients.get(0)), Crowd.TIMEOUT_NS);
    }

    @Test
    void shouldReturnNothingWhenAnotherClientHasResetTheWindow() {
        final Crowd crowd = withBlock();
        crowd.await(crowd.call(1, Changes.DELETE, Crowd.TIMEOUT_NS));
        call(crowd.clients.get(1), QUOTA, 500);
        crowd.run(Crowd.SECOND_NS);

        returnPermits(crowd);

        assertEquals(500, countIn(crowd));
    }

    @Test
    void shouldReturnNothingWhenTheNextWindowHasBegunUnnoticed() {
        final Crowd crowd = withBlock();
        // As in a suspended machine, the holder's timers do not see the window end.
        crowd.cluster.moveAllClocks(100 * Crowd.SECOND_NS);
        call(crowd.clients.get(1), QUOTA, 500);
        crowd.run(Crowd.SECOND_NS);

        returnPermits(crowd);

        assertEquals(500, countIn(crowd));
    }

    /** Its first client holds permits ahead. */
    private Crowd withBlock() {
        final Crowd crowd = new Crowd(2, 1, 0);
        callFor(crowd, QUOTA, BLOCK_CALLS, 10);
        assertTrue(countIn(crowd) > BLOCK_CALLS);
        return crowd;
    }

    private static void returnPermits(final Crowd crowd) {
        final PermitReturns returns = crowd.engine(0).returnPermits(Crowd.TIMEOUT_NS);
        crowd.await(() -> !returns.advance());
    }

    private static long countIn(final Crowd crowd) {
        final Verdict read = crowd.await(crowd.call(1, Changes.GET, Crowd.TIMEOUT_NS));
        return Changes.numberOf(Objects.requireNonNull(read.after()).value());
    }

    @Test
    void shouldTakeLittleAheadWhenUseIsBriefOrSlow() {
        final WindowLimit limit = new WindowLimit("calls", 1_000_000_000, 86_400_000, true);
        Map.of(12, 5, 999, 5, 1_500, 100).forEach((calls, pauseMs) -> {
            final Crowd crowd = new Crowd(1, 1, 0);
            callFor(crowd, limit, calls, pauseMs);
            final long stored = Changes.numberOf(crowd.await(crowd.call(0, Changes.GET, Crowd.TIMEOUT_NS))
                    .after()
                    .value());
            assertTrue(stored <= calls + calls / 8, calls + " calls are stored as " + stored);
        });
    }

    @Test
    void shouldAskAnewWhenTheMachineWasSuspended() {
        final Crowd crowd = new Crowd(1, 1, 0);
        final WindowLimit limit = new WindowLimit("calls", 1_000_000, 60_000, true);
        for (int call = 0; call < 17; call++) {
            call(crowd.clients.get(0), limit, 1);
            crowd.run(Crowd.SECOND_NS);
        }
        assertNotNull(allowances.get(crowd.clients.get(0)).tryLocally(1));

        crowd.cluster.moveAllClocks(100 * Crowd.SECOND_NS);

        assertNull(allowances.get(crowd.clients.get(0)).tryLocally(1));
    }

    @Tag("slow")
    @Tag("full")
    @Test
    void shouldNeverAllowMoreThanTheLimitWhenAnyFaultsStrike() {
        long full = 0;
        for (long seed = 0; seed < Long.getLong("quorate.limiter.seeds", 100); seed++) {
            full += checkAmidFaults(seed);
        }
        System.out.println(full + " full windows, " + refusals + " refusals, " + failures + " failures");
        assertTrue(full > 0 && failures > 0);
    }

    /** Returns how many windows were almost full. */
    long checkAmidFaults(final long seed) {
        final WindowLimit limit = offerAmidFaults(seed);
        long full = 0;
        for (final long count : allowed.values()) {
            assertTrue(count <= limit.permits(), "seed " + seed + ", " + limit + ": " + allowed);
            full += count > 0.9 * limit.permits() ? 1 : 0;
        }
        return full;
    }

    private WindowLimit offerAmidFaults(final long seed) {
        allowed.clear();
        allowances.clear();
        final SimulatedWorld world = new SimulatedWorld(seed, null);
        final SeededRandom random = world.random("limiter");
        final WindowLimit limit = new WindowLimit(
                "calls", (long) random.logUniform(8, 3_000), (long) random.logUniform(50, 10_000), true);
        final SimulatedCluster cluster = new SimulatedCluster(
                world,
                AtomicSimulation.optionsOf(seed),
                List.of("k"),
                KeyValuePolicy.original(),
                EngineConfig.Reads.DEFAULT,
                Protocol.QUORATE);
        cluster.startFaults();
        for (final ClientProcess client : cluster.clients()) {
            client.start(() -> {
                for (int call = 0; call < 400; call++) {
                    client.process()
                            .after(
                                    random.between(0, 5 * Crowd.SECOND_NS),
                                    () -> callOrPeek(client, limit, random.below(9)));
                }
            });
        }
        world.runUntil(8 * Crowd.SECOND_NS);
        return limit;
    }

    /** Calls come at a steady rate, whether or not the earlier ones have ended. */
    private void offer(final Crowd crowd, final int permits, final double demand, final Division division) {
        allowed.clear();
        final WindowLimit limit = new WindowLimit("calls", permits, 1_000, true);
        final SeededRandom random = crowd.world.random("division");
        final int perWindow = (int) (permits * demand);
        for (int call = 0; call < WINDOWS * perWindow; call++) {
            call(crowd.clients.get(division.clientOf(call, perWindow, crowd.clients.size(), random)), limit, 1);
            crowd.run(Crowd.SECOND_NS / perWindow);
        }
        crowd.run(Crowd.TIMEOUT_NS);
        assertEquals(0, failures, crowd::toString);
    }

    private void call(final ClientProcess client, final WindowLimit limit, final long permits) {
        final AtomicEngine engine = client.engine().parts().atomic();
        final Allowance allowance = allowances.computeIfAbsent(
                client, first -> engine.limiters().allowances().of(limit, "k"));
        final PermitDecision local = allowance.tryLocally(permits);
        if (local != null) {
            onLocal.accept(local);
            count(local, permits);
            if (!local.isAllowed() && engine.limiters().checks().isDue(allowance)) {
                engine.limiters()
                        .checks()
                        .onRefusal(allowance, () -> RefusalCheck.start(engine, allowance, Crowd.KEY, Crowd.TIMEOUT_NS));
            }
            return;
        }
        final PermitRequest request = allowance.newRequest(permits);
        engine.change(Crowd.KEY, null, request, Crowd.TIMEOUT_NS, new AtomicCall.Handler() {
            @Override
            public void onVerdict(final Verdict verdict) {
                count(allowance.onVerdict(Crowd.KEY, request, verdict), permits);
            }

            @Override
            public void onError(final QuorateException error) {
                allowance.onFailure(request);
                failures++;
            }
        });
    }

    private void callOrPeek(final ClientProcess client, final WindowLimit limit, final int permits) {
        final AtomicEngine engine = client.engine().parts().atomic();
        if (permits == 0) {
            RefusalCheck.start(engine, engine.limiters().allowances().of(limit, "k"), Crowd.KEY, Crowd.TIMEOUT_NS);
        } else {
            call(client, limit, permits);
        }
    }

    private void callFor(final Crowd crowd, final WindowLimit limit, final int calls, final long pauseMs) {
        for (int call = 0; call < calls; call++) {
            call(crowd.clients.get(0), limit, 1);
            crowd.run(pauseMs * LoadedCluster.MS);
        }
    }

    private void count(final PermitDecision decision, final long permits) {
        allowed.merge(decision.window(), decision.isAllowed() ? permits : 0, Long::sum);
        refusals += decision.isAllowed() ? 0 : 1;
    }
}
