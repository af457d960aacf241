package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.files.ReleaseNumber;
import io.quorate.system.NodeServers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients claim one name at the same moment, on healthy nodes and with default options. No call may fail. */
@Tag("slow")
class ContendedClaimsIT {

    private static final int TODAY = ReleaseNumber.CURRENT;
    private static final int CLAIMS = 5_000;
    private static final long WORK_NS = 100_000;

    private static NodeServers nodes;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicInteger wins = new AtomicInteger();
    private final AtomicLong lastToken = new AtomicLong();

    @BeforeAll
    static void start() throws Exception {
        nodes = NodeServers.inMemory();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    @AfterEach
    void closeClients() throws Exception {
        threads.shutdownNow();
        for (final AutoCloseable client : clients) {
            client.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "lease"})
    @Tag("full")
    void shouldLeaveNobodyInDoubtWhenAllClientsAreNew(final String kind) throws Exception {
        compete(kind + "/new", CLAIMS, TODAY, TODAY, TODAY, TODAY);
    }

    @Test
    @Tag("full")
    @EnabledIfSystemProperty(named = Release.BUILT, matches = ".+")
    void shouldServeOneAtATimeWhenWaitersOfTwoReleasesShareAQueue() throws Exception {
        compete("queue", 600, TODAY - 1, TODAY, TODAY - 1, TODAY);

        assertEquals(600, wins.get());
    }

    private void compete(final String name, final int claims, final int... releases) throws Exception {
        final CyclicBarrier together = new CyclicBarrier(releases.length);
        final List<Callable<Void>> round = new ArrayList<>();
        for (final int release : releases) {
            final BiConsumer<String, LongConsumer> client = connect(release);
            round.add(() -> {
                together.await(1, TimeUnit.MINUTES);
                client.accept(name, this::work);
                return null;
            });
        }
        for (int done = 0; done < claims; done += releases.length) {
            final int before = wins.get();
            for (final Future<Void> claim : threads.invokeAll(round)) {
                claim.get();
            }
            assertTrue(wins.get() > before, "somebody wins each round");
        }
    }

    private void work(final long token) {
        assertEquals(1, holders.incrementAndGet());
        assertTrue(lastToken.getAndSet(token) < token);
        wins.incrementAndGet();
        LockSupport.parkNanos(WORK_NS);
        holders.decrementAndGet();
    }

    @SuppressWarnings("unchecked") // that is what Claimant implements
    private BiConsumer<String, LongConsumer> connect(final int release) throws Exception {
        final String url = "quorate://" + nodes.target();
        final Object client = release == TODAY
                ? new Claimant(url)
                : ReleasedClient.load(Release.last().jar(), Claimant.class, url);
        clients.add((AutoCloseable) client);
        return (BiConsumer<String, LongConsumer>) client;
    }
}
