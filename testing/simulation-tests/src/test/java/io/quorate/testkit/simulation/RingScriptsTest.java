package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.quorum.Consistency;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.internal.FakeTransport;
import io.quorate.transport.ReplicaRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Sequences of rings that only one seed in thousands shows to a client. The test answers for its three servers. */
@ExtendWith(QuietLogs.class)
final class RingScriptsTest {
    private static final String A = "a:1";
    private static final String B = "b:1";
    private static final String C = "c:1";
    private static final List<String> SERVERS = List.of(A, B, C);

    /** Far less than the time between periodic refreshes. */
    private static final Duration SOON = Duration.ofSeconds(3);

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final long STEP_NS = 10_000_000;

    private final FakeEnv env = new FakeEnv();
    private final FakeTransport transport = new FakeTransport();
    private QuorateClient client;

    @Test
    void shouldReachAServerWhenItJoinsLeavesAndJoinsBeforeAnyMemberAnswers() {
        knowOnlyA();
        stop(B);
        tell(C, ring(3, A, B));
        stop(A);
        awaitEpoch(3, SOON);
        restart(C, ring(4, A, C));
        awaitEpoch(4, SOON);

        tell(B, ring(5, B, C));
        restart(C, ring(5, B, C));
        awaitEpoch(5, SOON);
        env.advance(SOON);

        assertEquals(List.of(B, C), receiversOfAPut());
    }

    @Test
    void shouldKnowAMemberByItsStoreWhenAllOthersAreNew() {
        knowOnlyA();
        stop(C);
        stop("stranger:1");
        tell(B, ring(3, B, "stranger:1"));

        stop(A);

        awaitEpoch(3, SOON);
    }

    @Test
    void shouldTurnToItsSeedsWhenTheOnlyKnownMemberHasLeftButStillAnswers() {
        knowOnlyA();
        tellAll(ring(3, B, C));
        tell(A, with(Standing.ASKING, ring(3, B, C)));

        final int asked = transport.replica(A).sends().size();
        await("the next refresh", MINUTE, () -> transport.replica(A).sends().size() > asked);
        assertEquals(2, client.ringHealth().epoch());

        awaitEpoch(3, SOON);
    }

    @Test
    void shouldAskEveryMemberAgainWhenAClientFromBeforeTheBootstrapHearsOfAWrongRing() {
        connect(with(Standing.ASKING, ring(1, A, B, C)));
        transport.replica(B).answerWith(null);
        transport.replica(C).answerWith(null);

        restart(A, with(Standing.ASKING, ring(2, A, B, C)));
        awaitEpoch(2, SOON);

        final List<String> receivers = receiversOfAPut();
        assertTrue(
                !receivers.contains(B) && !receivers.contains(C),
                "they may vote by now, and would serve the wrong ring: " + receivers);
        restart(B, with(Standing.VOTES, ring(1, A, B, C)));
        awaitEpoch(1, SOON);
    }

    private void connect(final RingState ring) {
        tellAll(ring);
        client = QuorateClient.builder()
                .seeds(SERVERS)
                .readQuorum(1)
                .writeQuorum(1)
                .consistency(Consistency.EVENTUAL)
                .transport(transport)
                .env(env)
                .connect();
    }

    /** Removes the other two, and waits until the client has closed its connections to them. */
    private void knowOnlyA() {
        connect(ring(1, A, B, C));
        tellAll(ring(2, A));
        awaitEpoch(2, MINUTE);
        await("closed connections", MINUTE, () -> Stream.of(B, C)
                .allMatch(server -> transport.replica(server).capabilities() == 0));
    }

    private List<String> receiversOfAPut() {
        final var unused = client.async().put("key", "value");
        return SERVERS.stream()
                .filter(server -> transport.replica(server).sends().stream()
                        .anyMatch(sent -> sent.request().kind() == ReplicaRequest.STORE))
                .toList();
    }

    private void tellAll(final RingState ring) {
        SERVERS.forEach(server -> tell(server, ring));
    }

    private void tell(final String server, final RingState ring) {
        transport.replica(server).refuseDials(null);
        ScriptedClient.tell(transport.replica(server), ring.reportedBy(server), 1L + SERVERS.indexOf(server));
    }

    private void restart(final String server, final RingState ring) {
        stop(server);
        tell(server, ring);
    }

    private void stop(final String server) {
        transport.replica(server).refuseDials("it is down");
        if (transport.replica(server).capabilities() != 0) {
            transport.replica(server).disconnect();
        }
    }

    private void awaitEpoch(final long epoch, final Duration limit) {
        await("epoch " + epoch, limit, () -> client.ringHealth().epoch() == epoch);
    }

    private void await(final String goal, final Duration limit, final BooleanSupplier isReached) {
        for (long waitedNs = 0; !isReached.getAsBoolean(); waitedNs += STEP_NS) {
            assertTrue(waitedNs < limit.toNanos(), () -> "waited in vain for " + goal + ": " + client.ringHealth());
            env.advanceNs(STEP_NS);
        }
    }

    private static RingState with(final Standing standing, final RingState ring) {
        return ring.withRoster(new Roster(1, standing, "", 0, List.of()));
    }

    private static RingState ring(final long epoch, final String... members) {
        final List<NodeDescriptor> nodes =
                Stream.of(members).map(NodeDescriptor::of).toList();
        return new RingState(
                false,
                epoch,
                null,
                nodes.stream().map(node -> new RingMember(node, true)).toList(),
                RingFingerprint.of(RingConfig.DEFAULT, nodes, false).text(),
                0);
    }
}
