package io.quorate.engine.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.ClusterFacts;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.transport.FakeReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client has a forwarded port to each member. Their advertised names lead nowhere, or to another cluster. */
@Timeout(30)
class ForwardedPortsTest {
    private static final List<String> MEMBERS = List.of("a:1", "b:1", "c:1");
    private static final List<String> PORTS = List.of("laptop:1", "laptop:2", "laptop:3");
    private static final UUID REMOTE = new UUID(1, 1);
    private static final UUID LOCAL = new UUID(2, 2);

    private final Rig rig =
            new Rig().seeds(PORTS.toArray(String[]::new)).maxRetries(0).peers(this::wire);
    private final Map<String, RingState> network = new HashMap<>();

    /** Who has got a write. */
    private final List<RingState> written = new ArrayList<>();

    private FakePeer.Dial nowhere = FakePeer.Dial.REFUSE;

    @BeforeEach
    void forward() {
        serve(PORTS, MEMBERS, REMOTE);
    }

    @AfterEach
    void close() {
        rig.close();
        assertTrue(
                written.stream().allMatch(node -> REMOTE.equals(node.cluster().history())));
    }

    private void wire(final FakePeer peer) {
        final RingState there = network.get(peer.node.address());
        peer.dial = there == null ? nowhere : FakePeer.Dial.ACCEPT;
        peer.ring = there;
        peer.answer = sent -> {
            written.add(there);
            sent.reply(FakeReply.stored(sent.timestamp, sent.writerId));
        };
    }

    private void serve(final List<String> addresses, final List<String> members, final UUID history) {
        for (int i = 0; i < addresses.size(); i++) {
            network.put(
                    addresses.get(i),
                    rig.state(1, "a:1", "b:1", "c:1")
                            .reportedBy(members.get(i))
                            .withRoster(new Roster(1, Standing.VOTES, "", 1, List.of()))
                            .withCluster(new ClusterFacts(history, 2)));
        }
        rig.transport.opened.forEach(this::wire);
    }

    private void stop(final List<String> addresses) {
        addresses.forEach(network::remove);
        rig.transport.opened.forEach(this::wire);
        List.copyOf(rig.transport.opened).stream()
                .filter(peer -> addresses.contains(peer.node.address()) && peer.isConnected())
                .forEach(peer -> peer.breakDown("stopped"));
    }

    private void runSeconds(final int seconds) {
        IntStream.range(0, 10 * seconds).forEach(step -> rig.env.advance(100 * Rig.MS));
    }

    private void start() {
        rig.begin();
        for (int step = 0; step < 15 && rig.starts.get() == 0; step++) {
            rig.env.advance(100 * Rig.MS);
        }
        assertEquals(1, rig.starts.get());
    }

    private void assertServesAt(final List<String> addresses) {
        assertEquals(
                addresses,
                MEMBERS.stream().map(member -> rig.status(member).address()).toList());
        assertNull(rig.engine().ringHealth().problem());
        rig.put(Rig.KEY, "v").assertOk();
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSE", "IGNORE"})
    void shouldServeFromTheStartWhenTheNamesLeadNowhere(final FakePeer.Dial dial) {
        nowhere = dial;
        start();

        assertServesAt(PORTS);
        assertTrue(
                rig.transport.opened.stream()
                        .anyMatch(peer -> peer.isConnected() && peer.node.name().equals("b:1")),
                "TLS checks this name");
    }

    @Test
    void shouldKeepToTheNamesWhenTheyLeadToTheMembers() {
        serve(MEMBERS, MEMBERS, REMOTE);
        start();
        stop(List.of("b:1"));
        runSeconds(60);

        assertServesAt(List.of("laptop:1", "b:1", "c:1"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNeverUseAnotherClusterWhenAllTunnelsBreak(final boolean hasHistory) {
        serve(MEMBERS, MEMBERS, hasHistory ? LOCAL : null);
        start();
        assertServesAt(PORTS);

        stop(PORTS);
        for (int second = 0; second < 120; second++) {
            rig.put(Rig.KEY, "v");
            runSeconds(1);
        }
        assertFalse(rig.engine().ringHealth().healthy());

        forward();
        runSeconds(120);
        assertServesAt(PORTS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 30})
    void shouldGoBackWhenItsTunnelsHaveLedToTheNamesakesForAWhile(final int secondsWithoutTunnels) {
        serve(MEMBERS, MEMBERS, LOCAL);
        rig.followNewHistory();
        start();
        stop(PORTS);
        serve(PORTS, MEMBERS, LOCAL);
        runSeconds(120);
        rig.put(Rig.KEY, "v").assertOk();
        written.clear();

        stop(PORTS);
        runSeconds(secondsWithoutTunnels);
        serve(PORTS.subList(0, 2), MEMBERS, REMOTE);
        runSeconds(120);
        rig.put(Rig.KEY, "v").assertOk();
        forward();
        runSeconds(120);

        assertServesAt(PORTS);
    }

    @Test
    void shouldWriteNothingWhenAllTunnelsLeadToTheNamesakes() {
        serve(MEMBERS, MEMBERS, LOCAL);
        start();
        stop(PORTS);
        serve(PORTS, MEMBERS, LOCAL);
        for (int second = 0; second < 120; second++) {
            rig.put(Rig.KEY, "v");
            runSeconds(1);
        }
        assertFalse(rig.engine().ringHealth().healthy());

        stop(PORTS);
        forward();
        runSeconds(120);

        assertServesAt(PORTS);
    }

    @Test
    void shouldKeepToItsClusterWhenTheFirstAnswerIsOfAFormerMember() {
        rig.seeds("laptop:4", "laptop:1", "laptop:2", "laptop:3");
        serve(List.of("laptop:4"), List.of("d:1"), REMOTE);
        serve(MEMBERS, MEMBERS, LOCAL);
        start();

        assertServesAt(PORTS);
    }

    private void withoutVote(final String address, final UUID history) {
        network.put(
                address,
                network.get(address)
                        .withRoster(new Roster(1, Standing.ASKING, "", 1, List.of()))
                        .withCluster(new ClusterFacts(history, 2)));
    }

    @Test
    void shouldTakeNoHistoryFromANamesakeWhenTheFirstAnswerIsOfAnEmptyMember() {
        nowhere = FakePeer.Dial.IGNORE;
        stop(PORTS.subList(1, 3));
        withoutVote("laptop:1", null);
        serve(MEMBERS, MEMBERS, LOCAL);
        rig.begin();
        rig.env.advance(100 * Rig.MS);

        forward();
        List.copyOf(rig.transport.opened).stream()
                .filter(peer -> PORTS.contains(peer.node.address()) && !peer.isConnected())
                .forEach(FakePeer::connect);
        runSeconds(120);

        assertServesAt(PORTS);
    }

    @Test
    void shouldFollowTheVotersWhenABalancerLeadsToAMemberOnAWrongDirectory() {
        rig.seeds("laptop:1");
        serve(MEMBERS, MEMBERS, REMOTE);
        withoutVote("laptop:1", LOCAL);
        withoutVote("a:1", LOCAL);
        rig.begin();
        runSeconds(5);

        rig.put(Rig.KEY, "v").assertOk();
    }

    @Test
    void shouldUseNoNamesakeWhenTheOnlyTunnelLeadsToAMemberWithoutAVote() {
        rig.seeds("laptop:1");
        serve(MEMBERS, MEMBERS, LOCAL);
        withoutVote("laptop:1", REMOTE);
        rig.begin();
        for (int second = 0; second < 60; second++) {
            runSeconds(1);
            rig.put(Rig.KEY, "v");
        }

        assertFalse(rig.engine().ringHealth().healthy());
    }

    @Test
    void shouldNameTheMembersAndTheFixWhenPortsAreMissing() {
        stop(PORTS.subList(1, 3));
        start();

        final String expected = "(?s).*never reached [bc]:1, [bc]:1.*forward a port to each member.*";
        assertTrue(rig.engine().ringHealth().problem().matches(expected));
        final var put = rig.put(Rig.KEY, "v");
        runSeconds(5);
        assertTrue(put.error.getMessage().matches(expected), put.error::toString);

        forward();
        runSeconds(60);
        assertServesAt(PORTS);
    }

    @Test
    void shouldAskNoStoreTwiceWhenEachPortLeadsToAnyMember() {
        final long seed = Long.getLong("quorate.seed", 87);
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        start();
        for (int round = 0; round < 50; round++) {
            stop(PORTS);
            serve(PORTS, random.ints(3, 0, 3).mapToObj(MEMBERS::get).toList(), REMOTE);
            runSeconds(random.nextInt(20));
            written.clear();
            rig.put(Rig.KEY, "v");
            runSeconds(3);
            assertEquals(written.stream().distinct().toList(), written);
        }
        stop(PORTS);
        serve(PORTS, List.of("c:1", "a:1", "b:1"), REMOTE);
        runSeconds(300);
        assertServesAt(List.of("laptop:2", "laptop:3", "laptop:1"));
    }
}
