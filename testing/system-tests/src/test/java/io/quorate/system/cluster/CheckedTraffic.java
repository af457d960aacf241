package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.testkit.check.History;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Violation;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Linearizable clients that use plain keys, atomic keys and a lease at once, until their histories are judged. */
final class CheckedTraffic implements AutoCloseable {

    /** More than the calls of one kind that a client has under way, so that some are new. */
    private static final int PROGRESS = 4;

    private static final Duration OWN_KEY_PERIOD = Duration.ofMillis(100);

    private final List<QuorateClient> clients;
    private final long seed;
    private final History history = new History();
    private final List<RecordingClient> recorders = new ArrayList<>();
    private final Callers plain;
    private final AtomicLoad atomic;
    private final LeaseRivals leases;

    /** Starts the traffic. The clients stay open. */
    CheckedTraffic(final List<QuorateClient> clients, final long seed) {
        this.clients = clients;
        this.seed = seed;
        for (final QuorateClient client : clients) {
            recorders.add(new RecordingClient(client, recorders.size(), history, seed));
        }
        this.plain = new Callers(recorders);
        this.atomic = new AtomicLoad(clients, seed);
        this.leases = new LeaseRivals(clients);
    }

    /** Fails if a call of these clients fails during the action. */
    void assertNoFailures(final String when, final List<QuorateClient> served, final Action action)
            throws InterruptedException {
        final List<CallTally> tallies = talliesOf(served);
        final List<Integer> before = tallies.stream().map(CallTally::failures).toList();
        action.run();
        for (int i = 0; i < tallies.size(); i++) {
            final CallTally tally = tallies.get(i);
            assertEquals(
                    0,
                    tally.failures() - before.get(i),
                    () -> "failures " + when + ", with seed " + seed + "; the last: " + tally.lastFailure());
        }
    }

    interface Action {
        void run() throws InterruptedException;
    }

    /** For the calls on the atomic keys that all clients compete for. */
    void competeWith(final CallOptions options) {
        atomic.use(options);
    }

    /** Lets the traffic run, while each of these clients must also change an atomic key of its own without a failure. */
    void runFor(final Duration time, final List<QuorateClient> served) throws InterruptedException {
        final long endNs = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - endNs < 0) {
            served.forEach(client -> client.atomic().increment("own-" + clients.indexOf(client), 1));
            atomic.runFor(OWN_KEY_PERIOD);
        }
    }

    /** Waits until each of these clients has had new successes of every kind. */
    void awaitProgress(final List<QuorateClient> served) {
        final List<CallTally> tallies = talliesOf(served);
        final List<Integer> before = tallies.stream().map(CallTally::successes).toList();
        for (int i = 0; i < tallies.size(); i++) {
            final CallTally tally = tallies.get(i);
            final int enough = before.get(i) + PROGRESS;
            Poll.until(
                    () -> "a client goes on; its last failure: " + tally.lastFailure(),
                    () -> tally.successes() >= enough);
        }
    }

    private List<CallTally> talliesOf(final List<QuorateClient> some) {
        final List<CallTally> tallies = new ArrayList<>();
        for (final QuorateClient client : some) {
            final int number = clients.indexOf(client);
            tallies.addAll(List.of(recorders.get(number).tally(), atomic.tally(number), leases.tally(number)));
        }
        return tallies;
    }

    /** Ends the traffic, reads every key once more, and checks the histories. The name is for their files. */
    void judge(final String name) {
        assertAll(plain::close, leases::judge, () -> atomic.judge(name), () -> judgePlainKeys(name));
    }

    private void judgePlainKeys(final String name) throws IOException {
        for (final String key : history.byKey().keySet()) {
            Poll.until(key + " can be read", () -> recorders.get(0).call(Operation.Kind.GET, key) == Operation.End.OK);
        }
        System.out.println(history.operations().size() + " operations on plain keys");
        final List<Violation> violations = history.checkLinearizable();
        if (!violations.isEmpty()) {
            System.out.println("history: " + RecordingClient.export(history, name + "-" + seed));
        }
        assertEquals(List.of(), violations, "seed " + seed);
    }

    @Override
    public void close() {
        assertAll(leases::close, atomic::close, plain::close);
    }
}
