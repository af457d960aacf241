package io.quorate.engine.internal.atomic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.operation.Stamps;
import io.quorate.testkit.FakeEnv;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class BallotSourceTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final FakeEnv env = new FakeEnv();
    private final BallotSource ballots = new BallotSource(env, new Stamps(env));

    @Test
    void shouldGiveNoBallotTwiceWhenEarlierOnesAimAtTheSameMoment() {
        final long firstMs = env.wallMs();
        final Set<Version> given = new HashSet<>(Set.of(ballots.next(0)));

        for (int sinceMs = 1; sinceMs < 1_100; sinceMs++) {
            env.advanceNs(MS);
            final Version earlier = ballots.nextEarlier(0, sinceMs * MS);

            assertTrue(given.add(earlier));
            assertEquals(Math.max(firstMs, env.wallMs() - 1_000), HybridLogicalClock.wallMsOf(earlier.timestamp()));
        }
    }

    @Test
    void shouldDisownAnEarlierBallotWhenItBecomesAnotherWriter() {
        final Version earlier = ballots.nextEarlier(0, MS);
        assertTrue(ballots.isCurrentWriter(earlier));

        ballots.becomeAnotherWriter();

        assertFalse(ballots.isCurrentWriter(earlier));
    }
}
