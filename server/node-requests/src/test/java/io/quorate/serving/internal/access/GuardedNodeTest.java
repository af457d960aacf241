package io.quorate.serving.internal.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuardedNodeTest {
    private static final ReplySink NOBODY = new ReplySink() {
        @Override
        public void onReply(final NodeReply reply) {}

        @Override
        public void onFailure(final NodeReply reply, final int fate, final int code, final @Nullable String detail) {}
    };

    @ParameterizedTest
    @CsvSource({
        "app read, '', false",
        "app write prefix=orders/, orders/, false",
        "app read list, '', true",
        "app admin, '', true",
        "app read list prefix=orders/, orders/7, true",
        "app read list prefix=orders/, orders, false",
        "app read list prefix=orders/, '', false",
        "app write prefix=orders/ list, sessions/, false"
    })
    void shouldPassAScanOnOnlyWhenThePrincipalMayListItsPrefix(
            final String rule, final String prefix, final boolean isAllowed) {
        final List<Byte> passed = new ArrayList<>();
        final Principal app =
                new Principal("app", AccessRules.parse(rule).certificates().get("app"));
        final GuardedNode node =
                new GuardedNode((request, reply, sink) -> passed.add(request.kind()), app, "here", new AccessLog());

        node.handle(
                new NodeRequest().begin(ReplicaRequest.SCAN).key(prefix.getBytes(StandardCharsets.UTF_8)),
                new NodeReply(),
                NOBODY);

        assertEquals(isAllowed ? List.of(ReplicaRequest.SCAN) : List.of(), passed);
    }

    @Test
    void shouldAskWithTheReadersRingAndRosterWhenItMayNotWriteBack() {
        final List<String> asked = new ArrayList<>();
        final GuardedNode node = new GuardedNode(
                (request, reply, sink) ->
                        asked.add(request.kind() + " " + request.ringEpoch() + " " + request.roster()),
                new Principal("reader", new Grant(Role.READ, new byte[0])),
                "nowhere",
                new AccessLog());
        final NodeRequest writeBack = new NodeRequest()
                .begin(ReplicaRequest.REPAIR)
                .origin(1, 7)
                .roster(42)
                .version(5, 6)
                .keyAndValue("k".getBytes(StandardCharsets.US_ASCII), new byte[1]);

        node.handle(writeBack, new NodeReply(), NOBODY);

        assertEquals(List.of(ReplicaRequest.READ_VERSION + " 7 42"), asked);
    }

    @ParameterizedTest
    @CsvSource({
        "READ, app/k, true, false",
        "WRITE, app/k, true, true",
        "WRITE, other/k, false, false",
        "NONE, app/k, false, false"
    })
    void shouldApplyRoleAndPrefixWhenTheKeyIsAtomic(
            final Role role, final String key, final boolean mayGet, final boolean mayChange) {
        final List<Byte> passed = new ArrayList<>();
        final GuardedNode node = new GuardedNode(
                (request, reply, sink) ->
                        passed.add(PrepareCondition.of(request) == null ? request.kind() : ReplicaRequest.PREPARE),
                new Principal("app", new Grant(role, "app/".getBytes(StandardCharsets.US_ASCII))),
                "nowhere",
                new AccessLog());

        for (final byte kind : List.of(ReplicaRequest.READ_PAIR, ReplicaRequest.PREPARE, ReplicaRequest.ACCEPT)) {
            node.handle(
                    new NodeRequest().begin(kind).key(key.getBytes(StandardCharsets.US_ASCII)),
                    new NodeReply(),
                    NOBODY);
        }

        assertEquals(mayGet, passed.contains(ReplicaRequest.READ_PAIR));
        assertEquals(mayChange, passed.contains(ReplicaRequest.PREPARE));
        assertEquals(mayChange, passed.contains(ReplicaRequest.ACCEPT));

        passed.clear();
        node.handle(
                new NodeRequest()
                        .begin(ReplicaRequest.READ_PAIR)
                        .version(1, PrepareCondition.IF_ABSENT.addTo(0))
                        .key(key.getBytes(StandardCharsets.US_ASCII)),
                new NodeReply(),
                NOBODY);
        assertEquals(mayChange, passed.contains(ReplicaRequest.PREPARE), "a conditional prepare");
        assertEquals(mayGet && !mayChange, passed.contains(ReplicaRequest.READ_PAIR), "served as a read");
    }
}
