package io.quorate.transport.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.internal.Firewall;
import io.quorate.testkit.internal.Poll;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.internal.calls.RequestCopy;
import io.quorate.transport.internal.LentLoop;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** User code blocks the loop of a node's primary connection. */
@Tag("slow")
class StuckLoopTest {
    private static final List<Integer> RECONNECTED =
            List.of(ReplicaListener.CONNECTED, ReplicaListener.DISCONNECTED, ReplicaListener.CONNECTED);

    private final Transport transport = DirectTransport.create(SeveralLoopsTest.options(2));
    private final LentLoop home = LentLoop.of(transport).get(0);
    private final LentLoop free = LentLoop.of(transport).get(1);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private long lastId = 1_000_000;

    @AfterEach
    void close() {
        released.complete(true);
        transport.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTellNoChangeWhenAFreeLoopReachesTheSameStore(final boolean hasSecondary) throws IOException {
        try (RealNode node = new RealNode()) {
            final Caller caller = served(node.address());
            if (hasSecondary) {
                SeveralLoopsTest.awaitOwnConnections(transport, caller);
            }

            block();
            home.ownership().markStuck(true);
            assertServes(caller);

            released.complete(true);
            SeveralLoopsTest.awaitOwnConnections(transport, caller);
            assertEquals(List.of(ReplicaListener.CONNECTED), caller.listener.states());
        }
    }

    @Test
    void shouldKeepItsConnectionWhenTheLoopReturnsBeforeAnotherHasOne() throws IOException {
        try (RealNode node = new RealNode();
                Firewall firewall = new Firewall(node.server.port())) {
            final Caller caller = served(firewall.address());
            firewall.pause();
            block();
            home.ownership().markStuck(true);
            assertEquals(ReplicaConnection.BACK_PRESSURED, caller.sendOn(free, ++lastId, Caller.read("key")));

            released.complete(true);

            Poll.until(
                    "a send is accepted",
                    () -> caller.sendOn(home, ++lastId, Caller.read("key")) == ReplicaConnection.ACCEPTED);
            assertEquals(List.of(ReplicaListener.CONNECTED), caller.listener.states());
        }
    }

    @Test
    void shouldEndADialWhenItWaitsForTheStuckLoop() throws IOException {
        try (RealNode node = new RealNode()) {
            final Caller caller = new Caller(transport, NodeDescriptor.of(node.address()));
            block();
            caller.connection.connect();
            home.ownership().markStuck(true);

            caller.listener.awaitState(ReplicaListener.CONNECTED, Caller.PATIENCE_NS);
            assertServes(caller);
            caller.connection.close();
            caller.listener.awaitState(ReplicaListener.CLOSED, Caller.PATIENCE_NS);
        }
    }

    @Test
    void shouldTellOfANewConnectionWhenTheNodeHasRestartedMeanwhile() {
        try (DirectHarness nodes = new DirectHarness(DirectTransportOptions.DEFAULT, node -> node)) {
            final NodeDescriptor node = nodes.startNode();
            final Caller caller = served(node.address());
            block();
            nodes.kill(node);
            nodes.restart(node);
            home.ownership().markStuck(true);

            assertServes(caller);
            released.complete(true);
            Poll.until("the loop has returned", () -> !home.ownership().isStuck());
            assertEquals(RECONNECTED, caller.listener.states());
        }
    }

    @Test
    void shouldFreeItsOwnPlaceWhenTheNodeIsFull() throws IOException {
        try (RealNode node = new RealNode(options -> options.maxConnections(1))) {
            final Caller caller = served(node.address());
            block();
            home.ownership().markStuck(true);

            caller.awaitDisconnected();
            Poll.until("the place is free", () -> node.server.connectionCount() == 0);
            caller.connection.connect();

            assertServes(caller);
            assertEquals(RECONNECTED, caller.listener.states());
        }
    }

    @Test
    void shouldEndTheRequestsOfOthersOnceWhenTheyWaitForTheStuckLoop() throws IOException {
        try (RealNode node = new RealNode();
                Firewall firewall = new Firewall(node.server.port())) {
            final Caller caller = served(firewall.address());
            firewall.pause();
            assertEquals(ReplicaConnection.ACCEPTED, caller.sendOn(home, -1, new RequestCopy()));
            block();
            firewall.resume();
            final long queued = caller.post(Caller.store("key", new byte[1], 1));
            home.ownership().markStuck(true);

            caller.assertFails(queued, ReplicaListener.NOT_SENT, ReplicaListener.CODE_OVERLOADED);
            caller.assertFails(-1, ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_OVERLOADED);
            assertServes(caller);
            released.complete(true);
            SeveralLoopsTest.awaitOwnConnections(transport, caller);
            assertEquals(List.of(), caller.listener.repeated());
        }
    }

    @Test
    void shouldNotBlameTheNodeWhenARequestHasExpiredOnTheStuckLoop() throws IOException {
        try (RealNode node = new RealNode()) {
            final Caller caller = served(node.address());
            block(() -> caller.connection.send(-1, Caller.read("key"), System.nanoTime() + 1));
            home.ownership().markStuck(true);
            assertServes(caller);

            released.complete(true);

            caller.assertFails(-1, ReplicaListener.NOT_SENT, ReplicaListener.CODE_OVERLOADED);
        }
    }

    private Caller served(final String address) {
        final Caller caller = new Caller(transport, NodeDescriptor.of(address)).dial();
        caller.ask(Caller.read("key"));
        return caller;
    }

    private void block() {
        block(() -> {});
    }

    private void block(final Runnable before) {
        final CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        home.offer(() -> {
            before.run();
            blocked.complete(true);
            released.orTimeout(2 * Caller.PATIENCE_NS, TimeUnit.NANOSECONDS).join();
            home.ownership().markStuck(false);
        });
        Poll.until("the loop is blocked", blocked::isDone);
    }

    /** A read from the free loop, and a request for the ring from outside. */
    private void assertServes(final Caller caller) {
        Poll.until(
                "a send is accepted",
                () -> caller.sendOn(free, ++lastId, Caller.read("key")) == ReplicaConnection.ACCEPTED);
        caller.reply(lastId);
        assertEquals(
                ReplicaConnection.ACCEPTED,
                caller.connection.send(++lastId, new RequestCopy(), System.nanoTime() + Caller.PATIENCE_NS));
        caller.connection.flush();
        caller.reply(lastId);
    }
}
