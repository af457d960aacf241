package io.quorate.target.hazelcast.internal;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.connection.ClientConnectionManager;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.partition.Partition;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A map of a Hazelcast cluster under load.
 *
 * <p>Uses Hazelcast's client, but sends the requests of the map itself, see {@link MapRequest}: {@code IMap} repeats gets by itself, has no
 * deadline for an operation, and makes more objects.
 */
final class HazelcastTarget implements Target {

    /** Hazelcast has no limits, but keeps all in memory, and a member does nothing else while it copies a value. */
    private static final Capabilities CAPABILITIES = new Capabilities(true, true, 64 << 10, 8 << 20);

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long READY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int FIRST_PAUSE_MS = 100;
    private static final int LONGEST_PAUSE_MS = 1_000;

    private final TargetConfig config;
    private final String map;
    private final String backups;
    private final int syncBackups;
    private final int asyncBackups;
    private final boolean retries;
    private final Deadlines deadlines;
    private volatile @Nullable HazelcastInstance instance;
    private volatile @Nullable HazelcastClientInstanceImpl client;
    private volatile Map<String, String> facts = Map.of();

    HazelcastTarget(final TargetConfig config) {
        this.config = config;
        this.map = config.text(HazelcastTargetProvider.MAP);
        this.retries = config.flag(HazelcastTargetProvider.RETRIES);
        this.backups = config.text(HazelcastTargetProvider.BACKUPS);
        this.syncBackups = backups.isEmpty()
                ? 0
                : config.number(HazelcastTargetProvider.BACKUPS, 0, HazelcastTargetProvider.MAX_BACKUPS);
        this.asyncBackups = config.number(
                HazelcastTargetProvider.ASYNC_BACKUPS, 0, HazelcastTargetProvider.MAX_BACKUPS - syncBackups);
        if (config.tls() != null) {
            throw new IllegalArgumentException("only Hazelcast Enterprise has TLS: leave out the options for it");
        }
        if (!config.path().isEmpty()) {
            throw new IllegalArgumentException(
                    "leave out /" + config.path() + ", or use map=" + config.path() + " for the name of the map");
        }
        this.deadlines = new Deadlines(config.timeout().toNanos());
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        final CountDownLatch settled = new CountDownLatch(1);
        final HazelcastInstance started = HazelcastClient.newHazelcastClient(clientConfig(settled));
        instance = started;
        // The timeout starts only now: creating the client takes seconds on a busy machine, which is not the servers'
        // fault.
        final long deadlineNs = System.nanoTime() + config.connectTimeout().toNanos();
        awaitConnection(started, settled);
        try {
            if (!backups.isEmpty()) {
                started.getConfig()
                        .addMapConfig(
                                new MapConfig(map).setBackupCount(syncBackups).setAsyncBackupCount(asyncBackups));
            }
            // The members of a new cluster share out the keys at the first request.
            started.getMap(map)
                    .getAsync(new byte[0])
                    .toCompletableFuture()
                    .get(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
            if (!isReady(started)) {
                config.events()
                        .event(
                                "client-warning",
                                null,
                                "the client has not reached all members yet, or does not know who owns which key: the"
                                        + " first requests may take long or fail");
            }
            facts = describe(started);
        } catch (final InvalidConfigurationException e) {
            throw new TargetException(
                    config + ": the map " + map
                            + " has other backup counts already: leave out backups, or choose another map",
                    e);
        } catch (final ExecutionException | HazelcastException | IllegalStateException e) {
            throw new TargetException(config + ": " + Failures.text(Failures.cause(e)), e);
        } catch (final TimeoutException e) {
            throw new TargetException(config + ": no answer to the first request in time", e);
        }
        client = ((HazelcastClientProxy) started).client;
        config.events().event("connected", null, null);
        deadlines.start();
    }

    private void awaitConnection(final HazelcastInstance started, final CountDownLatch settled)
            throws TargetException, InterruptedException {
        final boolean inTime = settled.await(config.connectTimeout().toNanos(), TimeUnit.NANOSECONDS);
        final String cluster = config.text(HazelcastTargetProvider.CLUSTER);
        if (!started.getLifecycleService().isRunning()) {
            throw new TargetException(
                    config + ": the cluster refuses this client: check its name (cluster=" + cluster
                            + "), user and password",
                    null);
        }
        if (!inTime) {
            throw new TargetException(
                    config + ": no member of cluster " + cluster + " answers within "
                            + config.connectTimeout().toMillis() + " ms: check the addresses and the option cluster",
                    null);
        }
    }

    /**
     * Whether the client is connected to all members, and knows which of them owns which key. Waits a little for that.
     *
     * <p>A backup confirms writes to the client directly. If the client has no connection to it yet, such a write ends only at its deadline.
     */
    private static boolean isReady(final HazelcastInstance started) throws InterruptedException {
        final ClientConnectionManager connections = ((HazelcastClientProxy) started).client.getConnectionManager();
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < READY_NS) {
            final Set<Partition> partitions = started.getPartitionService().getPartitions();
            if (connections.getActiveConnections().size()
                            >= started.getCluster().getMembers().size()
                    && !partitions.isEmpty()
                    && partitions.stream().allMatch(partition -> partition.getOwner() != null)) {
                return true;
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return false;
    }

    private Map<String, String> describe(final HazelcastInstance started) {
        final TreeSet<String> versions = new TreeSet<>();
        for (final Member member : started.getCluster().getMembers()) {
            versions.add(member.getVersion().toString());
        }
        final Map<String, String> found = new TreeMap<>();
        found.put("version", String.join(", ", versions));
        found.put("members", Integer.toString(started.getCluster().getMembers().size()));
        found.put("map", map);
        found.put(
                "replication",
                backups.isEmpty()
                        ? "backups as configured on the members, 1 by default"
                        : syncBackups + " synchronous and " + asyncBackups + " asynchronous backups");
        found.put("persistence", "memory");
        return Map.copyOf(found);
    }

    private ClientConfig clientConfig(final CountDownLatch settled) {
        final TargetEvents events = config.events();
        final LifecycleListener listener = event -> {
            if (event.getState() == LifecycleState.CLIENT_CONNECTED) {
                settled.countDown();
                if (client != null) {
                    events.event("connected", null, null);
                }
            } else if (event.getState() == LifecycleState.CLIENT_DISCONNECTED && client != null) {
                events.event("disconnected", null, "no member is connected");
            } else if (event.getState() == LifecycleState.SHUTDOWN) {
                settled.countDown();
            }
        };
        final ClientConfig settings = new ClientConfig();
        settings.setClassLoader(HazelcastTarget.class.getClassLoader());
        settings.setClusterName(config.text(HazelcastTargetProvider.CLUSTER));
        settings.getNetworkConfig().getAddresses().addAll(config.servers());
        // Without a connection, operations then fail at once, and the client connects again for as long as it takes.
        settings.getConnectionStrategyConfig().setAsyncStart(true).setReconnectMode(ReconnectMode.ASYNC);
        settings.getConnectionStrategyConfig()
                .getConnectionRetryConfig()
                .setInitialBackoffMillis(FIRST_PAUSE_MS)
                .setMaxBackoffMillis(LONGEST_PAUSE_MS);
        settings.addListenerConfig(new ListenerConfig(listener));
        if (config.user() != null) {
            settings.getSecurityConfig().setUsernamePasswordIdentityConfig(config.user(), config.password());
        }
        settings.getMetricsConfig().setEnabled(false);
        settings.setProperty("hazelcast.logging.type", "slf4j");
        // Answers are taken on the thread that reads them.
        settings.setProperty("hazelcast.client.response.thread.count", "0");
        // A write that a backup has not confirmed fails; by default it would count as done.
        settings.setProperty("hazelcast.client.operation.fail.on.indeterminate.state", "true");
        settings.setProperty(
                "hazelcast.client.operation.backup.timeout.millis",
                Long.toString(Math.max(1, config.timeout().toMillis())));
        return settings;
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    /** Holds only if members fail one at a time and the network does not partition: Hazelcast prefers availability to consistency. */
    @Override
    public Promise promise() {
        return Promise.LINEARIZABLE;
    }

    @Override
    public Map<String, String> facts() {
        return facts;
    }

    @Override
    public boolean hasCounters() {
        return true;
    }

    @Override
    public boolean hasTtls() {
        return true;
    }

    @Override
    public Call newCall(final Completion completion) {
        final HazelcastClientInstanceImpl connected = client;
        if (connected == null) {
            throw new IllegalStateException("not connected");
        }
        final MapCall call =
                new MapCall(connected, map, retries ? config.timeout().toMillis() : MapRequest.NO_RETRIES, completion);
        deadlines.add(call);
        return call;
    }

    @Override
    public void close() {
        final HazelcastInstance started = instance;
        if (started != null) {
            started.shutdown();
        }
        deadlines.close();
    }
}
