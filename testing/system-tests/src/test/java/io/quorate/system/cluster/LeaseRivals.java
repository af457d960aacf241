package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Clients that take turns with one lease until they are judged. Each has a thread. */
final class LeaseRivals implements AutoCloseable {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final Duration WAIT = Duration.ofSeconds(2);
    private static final long HOLD_MS = 50;
    private static final long PATIENCE_S = 60;

    /** A time in which a client certainly counted the lease as its own. */
    private record Tenure(long token, long fromNs, long untilNs) {}

    private final Queue<Tenure> history = new ConcurrentLinkedQueue<>();
    private final List<CallTally> tallies = new ArrayList<>();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> rivals = new ArrayList<>();

    /** Starts the rivals. The clients stay open. */
    LeaseRivals(final List<QuorateClient> clients) {
        for (final QuorateClient client : clients) {
            final CallTally tally = new CallTally();
            tallies.add(tally);
            rivals.add(threads.submit(() -> compete(client, tally)));
        }
    }

    /** A wait that ends without the lease is neither a success nor a failure. */
    CallTally tally(final int client) {
        return tallies.get(client);
    }

    private Void compete(final QuorateClient client, final CallTally tally) throws InterruptedException {
        while (!stop.await(HOLD_MS, TimeUnit.MILLISECONDS)) {
            try {
                final Optional<Lease> won = client.atomic().acquire("contested", TTL, WAIT);
                if (won.isPresent()) {
                    hold(won.get());
                    tally.succeeded();
                }
            } catch (final QuorateException e) {
                tally.failed(e);
            }
        }
        return null;
    }

    private void hold(final Lease lease) throws InterruptedException {
        try (lease) {
            final long fromNs = System.nanoTime();
            stop.await(HOLD_MS, TimeUnit.MILLISECONDS);
            // The clock comes first, so that a pause of this thread cannot lengthen the tenure.
            final long untilNs = System.nanoTime();
            if (lease.isHeld()) {
                history.add(new Tenure(lease.token(), fromNs, untilNs));
            }
        }
    }

    /** Ends the rivals, and checks that there was one holder at a time, each with a higher token. */
    void judge() throws Exception {
        stop.countDown();
        for (final Future<?> rival : rivals) {
            rival.get(PATIENCE_S, TimeUnit.SECONDS);
        }
        final List<Tenure> tenures =
                history.stream().sorted(Comparator.comparingLong(Tenure::token)).toList();
        System.out.println(tenures.size() + " holders of the lease");
        assertTrue(tenures.size() > rivals.size(), "the lease has hardly changed hands");
        for (int i = 1; i < tenures.size(); i++) {
            final Tenure earlier = tenures.get(i - 1);
            final Tenure later = tenures.get(i);
            assertTrue(
                    earlier.token() < later.token() && later.fromNs() - earlier.untilNs() > 0,
                    () -> later + " does not follow " + earlier);
        }
    }

    @Override
    public void close() {
        stop.countDown();
        threads.shutdownNow();
    }
}
