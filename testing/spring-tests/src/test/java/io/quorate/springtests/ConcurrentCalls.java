package io.quorate.springtests;

import io.quorate.springtests.Quotes.Action;
import io.quorate.springtests.Quotes.Style;
import io.quorate.testkit.internal.Poll;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.scheduler.Schedulers;

/** Waves of annotated calls that are all in flight together. A database answers each wave in order, on one event loop. */
final class ConcurrentCalls implements AutoCloseable {
    private static final int WAVES = 24;
    private static final int CALLS = 12;
    private static final int KEYS = 3;

    private static final List<List<Action>> MIXES = List.of(
            List.of(Action.GET, Action.GET, Action.PUT, Action.EVICT),
            List.of(Action.PUT, Action.PUT, Action.PUT, Action.EVICT));

    private record Call(Action action, CompletableFuture<String> query, CompletableFuture<String> result) {}

    private final ExecutorService callers = Executors.newCachedThreadPool();
    private final ConfigurableApplicationContext context;
    private final Style style;

    ConcurrentCalls(final ConfigurableApplicationContext context, final Style style) {
        this.context = context;
        this.style = style;
    }

    /** For each wave: the number of loads, every result, and the values that it has left. */
    List<String> run(final long seed) {
        final Random random = new Random(seed);
        final Cache cache = context.getBean(CacheManager.class).getCache("quotes");
        final List<String> outcomes = new ArrayList<>();
        cache.clear();
        for (int wave = 0; wave < WAVES; wave++) {
            final List<Action> mix = MIXES.get(wave % MIXES.size());
            final List<Call> calls = new ArrayList<>();
            int loads = 0;
            for (int i = 0; i < CALLS; i++) {
                // A clear comes last, since Quorate may drop a value that overlaps one.
                final Action action =
                        i == CALLS - 1 && wave % 3 == 0 ? Action.CLEAR : mix.get(random.nextInt(mix.size()));
                calls.add(begin(action, random.nextInt(KEYS)));
                loads += action == Action.GET && !calls.get(i).result().isDone() ? 1 : 0;
            }
            answer(calls, wave);
            outcomes.add(loads + " loads, "
                    + calls.stream().map(call -> call.result().join()).toList());
            for (int key = 0; key < KEYS; key++) {
                outcomes.add(key + "=" + cache.get(key, Object.class));
            }
        }
        return outcomes;
    }

    private Call begin(final Action action, final int key) {
        final CompletableFuture<String> query = new CompletableFuture<>();
        final AtomicReference<Thread> loader = new AtomicReference<>();
        final CompletableFuture<String> result = CompletableFuture.completedFuture(context.getBean(Quotes.class))
                .thenComposeAsync(
                        quotes -> style.call(quotes, action, key, () -> {
                            loader.set(Thread.currentThread());
                            return query;
                        }),
                        callers);
        Poll.until("it has hit, or waits for the database", () -> result.isDone() || query.getNumberOfDependents() > 0);
        // Spring must have chained its write to the result, or the order would be that of this thread.
        Poll.until("Spring has returned", () -> style == Style.PLAIN || result.isDone() || !isInSpring(loader.get()));
        return new Call(action, query, result);
    }

    private static boolean isInSpring(final Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("org.springframework.cache."));
    }

    /** Loads come first and agree, since Redis lets a load replace a later write, and Quorate does not. */
    private void answer(final List<Call> calls, final int wave) {
        for (final Call call : calls.stream()
                .sorted(Comparator.comparing(each -> each.action() != Action.GET))
                .toList()) {
            final String value = wave + "." + (call.action() == Action.GET ? "loaded" : calls.indexOf(call));
            Schedulers.single().schedule(() -> call.query().complete(value));
            if (style == Style.PLAIN) {
                // Threads have no order of their own.
                call.result().join();
            }
        }
    }

    @Override
    public void close() {
        callers.shutdownNow();
        context.close();
    }
}
