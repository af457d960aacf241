package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Program;
import io.quorate.metrics.Counter;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Clients of the last release increment a key that today's client sets, while the nodes are upgraded, and go back. */
@Tag("slow")
@Tag("full")
@EnabledIfSystemProperty(named = Release.BUILT, matches = ".+")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class SetsAmidUpgradeIT {

    /** Each set writes the next multiple of this, so a sum tells which set it is built on. */
    private static final long GAP = 1_000_000;

    private static final int ROUNDS = 100;

    private final Path today = Path.of(System.getProperty("quorate.jar"));
    private final Path last = Release.last().jar();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Function<String, OptionalLong>> incrementers = new ArrayList<>();
    private final AtomicLong finishedSet = new AtomicLong();
    private final AtomicLong sums = new AtomicLong();
    private final AtomicLong doubts = new AtomicLong();
    private final AtomicLong neverSet = new AtomicLong();

    private NodeProcesses nodes;
    private QuorateClient client;

    @TempDir
    private Path folder;

    @SuppressWarnings("unchecked") // that is what Incrementer implements
    private void start(final Path jar) throws Exception {
        nodes = NodeProcesses.ofReleases(folder);
        for (int number = 0; number < NodeProcesses.COUNT; number++) {
            launch(number, jar);
        }
        nodes.awaitVotes();
        final String url = "quorate://" + nodes.target() + "?timeout=60s&dial-timeout=60s";
        client = QuorateClient.connect(url);
        for (int i = 0; i < 2; i++) {
            incrementers.add((Function<String, OptionalLong>) ReleasedClient.load(last, Incrementer.class, url));
        }
    }

    @AfterEach
    void stop() throws Exception {
        threads.shutdownNow();
        nodes.close();
        client.close();
        for (final Object incrementer : incrementers) {
            ((AutoCloseable) incrementer).close();
        }
    }

    @Test
    void shouldBuildOnNoReplacedValueWhenOlderClientsIncrement() throws Exception {
        start(last);

        restartAll(today);
        assertTrue(Poll.withinSeconds(120, () -> phasesOfASet() == 1));
        for (int round = 0; round < ROUNDS; round++) {
            takeTurns("turns-" + round);
            race();
        }

        restartAll(last);
        assertTrue(Poll.withinSeconds(120, () -> phasesOfASet() == 1));

        System.out.println(sums + " increments beside sets succeeded, and " + doubts + " were in doubt");
        assertTrue(sums.get() > doubts.get());
    }

    private void restartAll(final Path jar) throws Exception {
        for (int number = 0; number < NodeProcesses.COUNT; number++) {
            final int restarted = number;
            final Future<?> restart = threads.submit(() -> {
                nodes.stop(restarted);
                launch(restarted, jar).awaitErr(" votes: ");
                return null;
            });
            for (int round = 0; round < ROUNDS; round += restart.isDone() ? 1 : 0) {
                race();
            }
            restart.get();
            takeTurns(UUID.randomUUID().toString());
            assertTrue(Poll.withinSeconds(
                    120, () -> client.nodes().stream().allMatch(node -> node.connected() && !node.sick())));
        }
    }

    private Program launch(final int number, final Path jar) throws IOException {
        return nodes.launch(number, jar, "--peers=" + nodes.target(), "--warmup=0s", "--data=data-{n}");
    }

    /** The second increment skips its prepare, since its client has written last, as far as it knows. */
    private void takeTurns(final String prefix) {
        for (final Function<String, OptionalLong> incrementer : incrementers) {
            final String key = prefix + incrementers.indexOf(incrementer);
            assertEquals(OptionalLong.of(1), incrementer.apply(key));
            client.atomic().set(key, "100");
            assertEquals(101, incrementer.apply(key).orElse(101));
            assertEquals(OptionalLong.of(neverSet.incrementAndGet()), incrementer.apply("never set"));
        }
    }

    private void race() throws Exception {
        final List<Future<?>> increments = new ArrayList<>();
        for (final Function<String, OptionalLong> incrementer : incrementers) {
            increments.add(threads.submit(() -> {
                increment(incrementer);
                increment(incrementer);
            }));
        }
        client.atomic().set("shared", Long.toString(finishedSet.get() + GAP));
        finishedSet.addAndGet(GAP);
        for (final Future<?> increment : increments) {
            increment.get();
        }
        assertTrue(client.atomic().get("shared").number() >= finishedSet.get());
    }

    private void increment(final Function<String, OptionalLong> incrementer) {
        final long least = finishedSet.get();
        final OptionalLong sum = incrementer.apply("shared");
        assertTrue(sum.isEmpty() || sum.getAsLong() > least, () -> sum + " after a set of " + least);
        (sum.isEmpty() ? doubts : sums).incrementAndGet();
    }

    private long phasesOfASet() {
        final long before = client.metrics().value(Counter.ATOMIC_PHASES);
        client.atomic().set(UUID.randomUUID().toString(), "value");
        return client.metrics().value(Counter.ATOMIC_PHASES) - before;
    }
}
