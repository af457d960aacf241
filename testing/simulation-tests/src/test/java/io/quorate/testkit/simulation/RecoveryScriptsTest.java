package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.MS;
import static io.quorate.testkit.simulation.LoadedCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.testkit.check.Violation;
import io.quorate.testkit.simulation.RecoveryCheck.Fault;
import io.quorate.validation.KeyValuePolicy;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A known loss of the send window. Soon after an overload, it takes a pause of the client for another, if that lasts over three eighths of
 * the timeout. The calls that have waited all succeed, but only a few at a time.
 */
@ExtendWith(QuietLogs.class)
final class RecoveryScriptsTest {
    private static final long SEED = 1;
    private static final int BURST = 186;

    /** The timeout of the calls is 15 s. */
    private static final long LONG_PAUSE_NS = 6 * SECOND;

    private static final long SHORT_PAUSE_NS = 5 * SECOND;
    private static final Pattern SLOW_END = Pattern.compile("the last operation took (\\d+) ns more");

    private RecoveryCheck check;

    /** Whether a random run has met this very loss. */
    static boolean isKnownLoss(final Violation violation) {
        return violation.rule() == Violation.Rule.NOT_RECOVERED
                && violation.explanation().startsWith("after " + List.of(Fault.OVERLOAD, Fault.CLIENT_PAUSE))
                && SLOW_END.matcher(violation.explanation()).find();
    }

    @BeforeEach
    void startCluster() {
        System.out.println("seed " + SEED);
        final SimulatedWorld world = new SimulatedWorld(SEED, null);
        final SimulationOptions options = SimulationOptions.builder(SEED)
                .quorums(3, 2, 2)
                .spareNodes(1)
                .load(1, 1, 1, 1)
                .minDelayNs(MS / 100)
                .maxSkewMs(0)
                .faults(EnumSet.noneOf(FaultClass.class))
                .build()
                .withEventLoops(3);
        final SimulatedCluster cluster = new SimulatedCluster(
                world, options, List.of(), KeyValuePolicy.original(), EngineConfig.Reads.DEFAULT, Protocol.QUORATE);
        check = new RecoveryCheck(world, cluster, cluster.newCrowd(MS / 5).get(0));
        world.runUntil(world.nowNs() + 2 * SECOND);
        check.startClient();
    }

    @Test
    void shouldLoseUnderATenthOfASecondWhenALongPauseFollowsAnOverload() {
        overload();

        final String problem = check.problemAfter(Fault.CLIENT_PAUSE, BURST, LONG_PAUSE_NS);

        assertNotNull(problem, "the loss is gone: delete isKnownLoss, and its line in docs/internals/plain-keys.md");
        final Matcher slowEnd = SLOW_END.matcher(problem);
        assertTrue(slowEnd.find() && Long.parseLong(slowEnd.group(1)) < 100 * MS, problem);
    }

    @Test
    void shouldRecoverAtOnceWhenAShortPauseFollowsAnOverload() {
        overload();

        assertNull(check.problemAfter(Fault.CLIENT_PAUSE, BURST, SHORT_PAUSE_NS));
    }

    @Test
    void shouldRecoverAtOnceWhenALongPauseFollowsNoOverload() {
        assertNull(check.problemAfter(Fault.CLIENT_PAUSE, BURST, LONG_PAUSE_NS));
    }

    private void overload() {
        assertNull(check.problemAfter(Fault.OVERLOAD, 40, 400 * MS));
    }
}
