package io.quorate.cli.internal.top;

import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.members.MemberFinder;
import io.quorate.cli.support.internal.program.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Asks all members for samples at once. A thread of its own looks for members that were missing or are new, so that no sample waits for them.
 *
 * <p><b>Threads.</b> One at a time. <b>Ownership.</b> It closes the finder.
 */
final class Watchers implements AutoCloseable {
    /** Beyond the time of a sample. While a node is silent, the others go unwatched for this long in each round. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final long SEARCH_GAP_S = 5;

    private final MemberFinder finder;
    private final byte @Nullable [] onlyKey;
    private final ScheduledExecutorService searches = Executors.newSingleThreadScheduledExecutor(task -> {
        final Thread thread = new Thread(task, "quorate-top-members");
        thread.setDaemon(true);
        return thread;
    });
    private volatile Map<String, MemberAnswer> members = Map.of();

    Watchers(final MemberFinder finder, final byte @Nullable [] onlyKey) {
        this.finder = finder;
        this.onlyKey = onlyKey;
    }

    /** Finds the members. Throws a {@link CommandFailure} if no node tells its ring. */
    void connect() {
        members = finder.find(finder.ring().nodes());
        final var unused =
                searches.scheduleWithFixedDelay(this::searchAgain, SEARCH_GAP_S, SEARCH_GAP_S, TimeUnit.SECONDS);
    }

    private void searchAgain() {
        try {
            members = finder.find(finder.ring().nodes());
        } catch (final CommandFailure e) {
            // The samples fail too, and name each member.
            LoggerFactory.getLogger(Watchers.class).debug("the members were not found", e);
        }
    }

    /** Ends within {@code time} and the grace. */
    CompletableFuture<Round> sample(final Duration time) {
        final Round round = new Round(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        final Map<String, Long> arrivedMs = new ConcurrentHashMap<>();
        final long startNs = System.nanoTime();
        final List<CompletableFuture<?>> asked = new ArrayList<>();
        members.forEach((name, member) -> {
            if (member instanceof MemberAnswer.Found found) {
                asked.add(found.calls().traffic().sample(time, onlyKey, GRACE).handle((sample, error) -> {
                    if (error != null) {
                        return round.problems()
                                .put(
                                        name,
                                        String.valueOf(Objects.requireNonNullElse(error.getCause(), error)
                                                .getMessage()));
                    }
                    arrivedMs.put(name, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
                    return round.samples().put(name, sample);
                }));
            } else {
                round.problems().put(name, ((MemberAnswer.Missing) member).problem());
            }
        });
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(ended -> round.withoutLate(arrivedMs));
    }

    @Override
    public void close() {
        searches.shutdownNow();
        try {
            // The finder is for one thread at a time. An interrupt ends its search at once.
            searches.awaitTermination(SEARCH_GAP_S, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        finder.close();
    }
}
