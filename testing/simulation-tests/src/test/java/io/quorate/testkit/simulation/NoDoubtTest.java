package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Without a fault or an expiry, no call ends in doubt. The crowds stay within what docs/atomic.md allows: a timeout of
 * ten round trips for each client. {@code quorate.doubt.seeds} and {@code quorate.firstSeed} choose the seeds.
 */
@ExtendWith(QuietLogs.class)
@Tag("slow")
final class NoDoubtTest {

    private static final long FIRST = Long.getLong("quorate.firstSeed", 0);
    private static final int SEEDS = Integer.getInteger("quorate.doubt.seeds", 20);
    private static final int ROUNDS = 10;
    private static final Ttl HOUR = Ttl.of(3_600_000);

    private Crowd crowd;
    private SplittableRandom random;
    private int calls;
    private int releases;

    @Test
    void shouldLeaveNoCallInDoubtWhenNoFaultIsInjected() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            random = new SplittableRandom(seed);
            final int roundTripMs = 1 + random.nextInt(10);
            crowd = new Crowd(
                    seed,
                    random.nextInt(5),
                    2 + random.nextInt(19),
                    roundTripMs,
                    random.nextInt(2) * 100L,
                    roundTripMs * 900_000L);
            for (int round = 0; round < ROUNDS; round++) {
                runRound();
            }
        }
        System.out.println(SEEDS + " seeds from " + FIRST + ": " + calls + " calls, " + releases + " releases");
        assertTrue(releases > SEEDS * ROUNDS / 2);
    }

    private void runRound() {
        final List<CompletableFuture<?>> turns = new ArrayList<>();
        final int kinds = random.nextBoolean() ? 2 : 7;
        for (int i = 0; i < crowd.clients.size(); i++) {
            final int client = i;
            turns.add(pause(client).thenCompose(none -> turn(client, random.nextInt(kinds))));
        }
        for (final CompletableFuture<?> turn : turns) {
            final Throwable error = crowd.await(turn.handle((none, fault) -> fault == null ? null : fault.getCause()));
            if (!(error instanceof QuorateException failure && failure.outcome() == Outcome.NOT_APPLIED)) {
                assertNull(error, crowd::toString);
            }
        }
        crowd.await(crowd.call(0, Changes.DELETE, Crowd.TIMEOUT_NS));
        // Clients forget their rivals after a while, and only then take the short paths.
        crowd.run(random.nextInt(2) * 400L * crowd.roundTripNs);
    }

    private CompletableFuture<?> turn(final int client, final int kind) {
        final byte[] owner = Integer.toString(++calls).getBytes(StandardCharsets.US_ASCII);
        final Change put = Changes.put(owner, HOUR);
        return switch (kind) {
            case 0 ->
                crowd.call(client, Changes.ifAbsent(put), Crowd.TIMEOUT_NS).thenCompose(claim -> {
                    releases += claim.isApplied() ? 1 : 0;
                    return claim.isApplied()
                            ? pause(client)
                                    .thenCompose(none -> crowd.call(client, Changes.release(owner), Crowd.TIMEOUT_NS))
                            : CompletableFuture.completedFuture(claim);
                });
            case 1 ->
                crowd.acquire(client, 0)
                        .thenCompose(won -> {
                            releases += won.isPresent() ? 1 : 0;
                            return won.map(Crowd::release).orElse(CompletableFuture.completedFuture(null));
                        })
                        .thenAccept(error -> assertNull(error));
            default ->
                crowd.call(
                        client,
                        List.of(
                                        put,
                                        Changes.as(Change.Kind.UPDATING, put),
                                        Changes.increment(1, HOUR),
                                        Changes.DELETE,
                                        Changes.GET)
                                .get(kind - 2),
                        Crowd.TIMEOUT_NS);
        };
    }

    private CompletableFuture<Void> pause(final int client) {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        crowd.after(client, random.nextLong(2 * crowd.roundTripNs), () -> end.complete(null));
        return end;
    }
}
