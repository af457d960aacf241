package io.quorate.target.redis.internal;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.resource.ClientResources;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.redis.internal.RedisServer;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.redis.internal.SentinelLink.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The one shard that Sentinels watch. It asks all, since one that is cut off with the old primary keeps naming that. */
final class SentinelTopology implements Topology {
    /** Short, because after a planned failover the old primary keeps taking writes: no operation fails. */
    private static final Duration PERIOD = Duration.ofMillis(100);

    /** It warns of a dead Sentinel at every dial. Held here, or its level would be lost. */
    private static final Logger LETTUCE_LOG = Logger.getLogger(RedisClient.class.getName());

    private final Duration connectTimeout;
    private final RedisServer like;
    private final ClientResources resources = LettuceSetup.resources(1);
    private final RedisClient client = RedisClient.create(resources);
    private final ExecutorService askers =
            Executors.newCachedThreadPool(new DefaultThreadFactory("redis-sentinel", true));
    private final List<SentinelLink> links;

    /** A question stays open over several reads, so that a silent Sentinel does not delay the others. */
    private final Map<SentinelLink, CompletableFuture<View>> questions = new LinkedHashMap<>();

    private final Map<SentinelLink, String> problems = new LinkedHashMap<>();
    private @Nullable View followed;

    /** {@code like} has the login and the database of the servers. */
    SentinelTopology(final TargetConfig config, final List<RedisServer> sentinels, final RedisServer like) {
        LETTUCE_LOG.setLevel(Level.SEVERE);
        this.connectTimeout = config.connectTimeout();
        this.like = like;
        this.links = sentinels.stream()
                .map(sentinel -> new SentinelLink(client, sentinel, like, config.path()))
                .toList();
        client.setOptions(LettuceSetup.forQuestions(like.tls(), connectTimeout));
    }

    @Override
    public List<Shard> connect() throws TargetException, InterruptedException {
        final long deadlineNs =
                System.nanoTime() + connectTimeout.plus(QUERY_TIMEOUT).toNanos();
        askAll();
        while (followed == null && !questions.isEmpty() && deadlineNs - System.nanoTime() > 0) {
            follow(answers(QUERY_TIMEOUT));
        }
        if (followed == null) {
            throw new TargetException(
                    problems.isEmpty()
                            ? "no Sentinel has answered in time: check the addresses"
                            : String.join("; ", problems.values()),
                    null);
        }
        client.setOptions(LettuceSetup.forQuestions(like.tls(), QUERY_TIMEOUT));
        return List.of(followed.shard());
    }

    @Override
    public List<Shard> read(final Set<String> silent) {
        askAll();
        try {
            follow(answers(PERIOD));
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (problems.size() == links.size()) {
            throw new RedisException(String.join("; ", problems.values()));
        }
        return List.of(Objects.requireNonNull(followed).shard());
    }

    private void askAll() {
        for (final SentinelLink link : links) {
            if (!questions.containsKey(link)) {
                questions.put(link, CompletableFuture.supplyAsync(link::read, askers));
            }
        }
    }

    /** Returns the views that come in time. */
    private List<View> answers(final Duration timeout) throws InterruptedException {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        final List<View> views = new ArrayList<>();
        for (final Map.Entry<SentinelLink, CompletableFuture<View>> question :
                new LinkedHashMap<>(questions).entrySet()) {
            final SentinelLink link = question.getKey();
            try {
                views.add(question.getValue().get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS));
                problems.remove(link);
            } catch (final ExecutionException e) {
                problems.put(link, LettuceCall.text(e));
            } catch (final TimeoutException e) {
                continue;
            }
            questions.remove(link);
        }
        return views;
    }

    /** Goes back to an older epoch only if all have answered: Sentinels that lose their files begin again at 0. */
    private void follow(final List<View> views) {
        final View newest =
                views.stream().max(Comparator.comparingLong(View::epoch)).orElse(null);
        if (newest != null
                && (followed == null || newest.epoch() >= followed.epoch() || views.size() == links.size())) {
            followed = newest;
        }
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean isCluster() {
        return false;
    }

    @Override
    public void close() {
        askers.shutdownNow();
        LettuceSetup.shutDown(client, resources);
    }
}
