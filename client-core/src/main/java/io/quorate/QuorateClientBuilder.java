package io.quorate;

import io.quorate.call.internal.ClientConfig;
import io.quorate.call.internal.Startup;
import io.quorate.engine.Replication;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.EngineConfig.Adopted;
import io.quorate.engine.internal.atomic.HostName;
import io.quorate.metrics.ClientListener;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.Seeds;
import io.quorate.time.Env;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.Introduction;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.UrlSecurity;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.validation.internal.DefaultPolicy;
import io.quorate.validation.internal.OptionChecks;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Configures and connects a {@link QuorateClient}.
 *
 * <pre>{@code
 * QuorateClient client = QuorateClient.builder("quorate://10.0.0.4:7001,10.0.0.5:7001")
 *         .requestTimeout(Duration.ofMillis(500))
 *         .connectInBackground(true)
 *         .connect();
 * }</pre>
 *
 * <p>Without a URL, it needs servers ({@link #target} or {@link #seeds}) and a {@link #transport}. Everything else has a default;
 * {@link QuorateClient#builder(String)} says which ones differ with a URL. If you set an option twice, the last value counts.
 *
 * <p><b>Threads.</b> Not thread-safe. Only {@link #connect()} blocks.
 *
 * <p><b>Units.</b> Durations must be more than 0 and at most 24 hours.
 *
 * <p><b>Errors.</b> {@link #connect()} and {@link #connectAsync()} check all options and throw an {@link IllegalArgumentException} that names
 * the invalid values and the fix.
 *
 * <p><b>Guarantee.</b> Nothing is opened until all options are valid. From then on the client owns the transport: it closes it when the client
 * closes or fails to connect, unless {@link #closeTransport} says otherwise.
 */
public final class QuorateClientBuilder {

    private static final EngineConfig.Timing TIMING = EngineConfig.Timing.DEFAULT;
    private static final EngineConfig.Limits LIMITS = EngineConfig.Limits.DEFAULT;
    private static final EngineConfig.Reads READS = EngineConfig.Reads.DEFAULT;
    private static final int DEFAULT_BATCH_CONCURRENCY = 128;

    /**
     * The default attempt timeout is the request timeout divided by this, but no longer than that of the default
     * timing.
     */
    private static final int ATTEMPTS_PER_REQUEST = 4;

    private final @Nullable ClientUrl url;
    /** What the cluster decides: with a URL, whatever has not been set. */
    private final Set<Adopted> adopted = EnumSet.noneOf(Adopted.class);

    private boolean connectInBackground;
    private boolean followNewHistory;
    private List<String> seeds = List.of();
    private @Nullable Transport transport;
    private boolean closeTransport = true;
    private @Nullable Env env;
    private ClientListener listener = ClientListener.NONE;

    private int replicationFactor = RingConfig.DEFAULT_REPLICATION_FACTOR;
    private @Nullable Integer readQuorum;
    private @Nullable Integer writeQuorum;
    private Consistency consistency = Consistency.QUORUM;
    private @Nullable WriteOrder writeOrder;
    private KeyHash keyHash = KeyHash.XXH3_64;
    private int vnodesPerWeight = RingConfig.DEFAULT_VNODES_PER_WEIGHT;
    private KeyValuePolicy policy = DefaultPolicy.WITHOUT_URL;

    private ReadFanOut readFanOut = READS.fanOut();
    private String zone = READS.zone();
    private int largeValueBytes = READS.largeValueBytes();

    private @Nullable Duration dialTimeout;
    private Duration requestTimeout = Duration.ofNanos(TIMING.requestTimeoutNs());
    private @Nullable Duration attemptTimeout;
    private int maxRetries = TIMING.maxRetries();
    private Duration backoffBase = Duration.ofNanos(TIMING.backoffBaseNs());
    private Duration backoffCap = Duration.ofNanos(TIMING.backoffCapNs());
    private Duration refreshInterval = Duration.ofNanos(TIMING.refreshIntervalNs());
    private Duration refreshGap = Duration.ofNanos(TIMING.refreshGapNs());
    private Duration probeBase = Duration.ofNanos(TIMING.probeBaseNs());
    private Duration probeCap = Duration.ofNanos(TIMING.probeCapNs());

    private int maxInFlight = LIMITS.maxInFlight();
    private long maxInFlightBytes = LIMITS.maxInFlightBytes();
    private boolean adaptiveWindow = LIMITS.hasAdaptiveWindow();
    private int maxLingering = LIMITS.maxLingering();
    private int maxPendingRepairs = LIMITS.maxPendingRepairs();
    private int repairsPerSecond = LIMITS.repairsPerSecond();
    private int failuresUntilSick = LIMITS.failuresUntilSick();
    private @Nullable Integer batchConcurrency;
    private @Nullable String name;
    private Duration slowCallThreshold = Duration.ofNanos(EngineConfig.Reports.DEFAULT.slowCallNs());
    private boolean slowCallKeys;

    QuorateClientBuilder() {
        this.url = null;
    }

    QuorateClientBuilder(final ClientUrl url) {
        this.url = url;
        adopted.addAll(EnumSet.allOf(Adopted.class));
    }

    /**
     * Sets the seed servers as one string. With Quorate nodes one reachable seed is enough: it names the others. With older servers, list all of
     * them: the list alone decides where keys are placed.
     *
     * @param hostPorts {@code host:port,host:port}; spaces around a server are ignored; replaces earlier servers
     * @return this
     */
    public QuorateClientBuilder target(final String hostPorts) {
        seeds = Seeds.parse(hostPorts);
        return this;
    }

    /**
     * Sets the seed servers, like {@link #target}.
     *
     * @param hostPorts each {@code host:port}; replaces earlier servers
     * @return this
     */
    public QuorateClientBuilder seeds(final List<String> hostPorts) {
        seeds = List.copyOf(hostPorts);
        return this;
    }

    /**
     * Sets the transport that connects to nodes. It replaces the transport of a URL, <b>whose TLS and login parameters then have no
     * effect</b>: set them in this transport's options. If the URL asks for TLS and this transport is known to send plaintext,
     * connecting throws an {@link IllegalArgumentException}. Other unused TLS and login parameters cause a warning.
     *
     * @param newTransport used by this client only, which closes it unless {@link #closeTransport} says otherwise
     * @return this
     */
    public QuorateClientBuilder transport(final Transport newTransport) {
        transport = Objects.requireNonNull(newTransport, "transport");
        return this;
    }

    /**
     * Sets whether the client closes its transport. Default: true.
     *
     * @param newCloseTransport false if you close it yourself, after the client
     * @return this
     */
    public QuorateClientBuilder closeTransport(final boolean newCloseTransport) {
        closeTransport = newCloseTransport;
        return this;
    }

    /**
     * Replaces the system's clocks, random numbers and timers, for tests and simulations.
     *
     * @param newEnv used by this client only, which starts and closes it
     * @return this
     */
    public QuorateClientBuilder env(final Env newEnv) {
        env = Objects.requireNonNull(newEnv, "env");
        return this;
    }

    /**
     * Sets a listener for client events. Default: none.
     *
     * @param newListener called on the client's threads; must not block
     * @return this
     */
    public QuorateClientBuilder listener(final ClientListener newListener) {
        listener = Objects.requireNonNull(newListener, "listener");
        return this;
    }

    /**
     * Sets the name under which {@code quorate top} shows this client. Default: its process and host, as in {@code 4711@web-3}.
     *
     * @param newName 1 to 200 characters
     * @return this builder
     * @since 0.10.0
     */
    public QuorateClientBuilder name(final String newName) {
        name = Objects.requireNonNull(newName, "name");
        return this;
    }

    /**
     * Sets the time from which a call is slow. The listener, the call's span and the logger {@code io.quorate.slow} then learn where its time went.
     * Default: 100 ms.
     *
     * @param threshold more than 0 and at most 24 hours
     * @return this builder
     * @since 0.10.0
     */
    public QuorateClientBuilder slowCallThreshold(final Duration threshold) {
        slowCallThreshold = Objects.requireNonNull(threshold, "slowCallThreshold");
        return this;
    }

    /**
     * Sets whether logs, spans and flight recordings show the key of a slow call. The listener always has it. Default: false.
     *
     * @param showsKeys true only if no key is a secret or personal data
     * @return this builder
     * @since 0.10.0
     */
    public QuorateClientBuilder slowCallKeys(final boolean showsKeys) {
        slowCallKeys = showsKeys;
        return this;
    }

    /**
     * Sets N, the number of replicas of each key. Default: 3. Must match the cluster, or the client does not start.
     *
     * @param n 1 to 7
     * @return this
     */
    public QuorateClientBuilder replicationFactor(final int n) {
        replicationFactor = n;
        adopted.remove(Adopted.REPLICATION_FACTOR);
        return this;
    }

    /**
     * Sets R, the number of replicas that must answer a get. Default: a majority of N. R + W must exceed the number of replicas
     * that a key really has, which is less than N in a smaller cluster. Otherwise a get could miss an earlier put, and the client refuses the
     * cluster, except at {@link Consistency#EVENTUAL}.
     *
     * @param r 1 to N
     * @return this
     */
    public QuorateClientBuilder readQuorum(final int r) {
        readQuorum = r;
        adopted.remove(Adopted.READ_QUORUM);
        return this;
    }

    /**
     * Sets W, the number of replicas that must acknowledge a put or delete. Default: a majority of N. See {@link #readQuorum}. With a
     * lower W than a majority, the client refuses a cluster to which that W has not been declared.
     *
     * @param w 1 to N
     * @return this
     */
    public QuorateClientBuilder writeQuorum(final int w) {
        writeQuorum = w;
        adopted.remove(Adopted.WRITE_QUORUM);
        return this;
    }

    /**
     * Sets the consistency level. Default: {@link Consistency#QUORUM}.
     *
     * @param newConsistency applies to all operations of the client
     * @return this
     */
    public QuorateClientBuilder consistency(final Consistency newConsistency) {
        consistency = Objects.requireNonNull(newConsistency, "consistency");
        adopted.remove(Adopted.CONSISTENCY);
        return this;
    }

    /**
     * Sets what decides which of two puts or deletes of a key wins. Default: {@link WriteOrder#REAL_TIME}, with the exceptions that
     * {@link WriteOrder#CLOCK} lists.
     *
     * @param order applies to all writes of plain keys; {@link Consistency#LINEARIZABLE} allows no clock order
     * @return this
     */
    public QuorateClientBuilder writeOrder(final WriteOrder order) {
        writeOrder = Objects.requireNonNull(order, "writeOrder");
        return this;
    }

    /**
     * Sets how many replicas a get asks. Default: {@link ReadFanOut#ALL}. The guarantees of a get do not depend on it.
     *
     * @param fanOut applies to all gets of the client
     * @return this
     */
    public QuorateClientBuilder readFanOut(final ReadFanOut fanOut) {
        readFanOut = Objects.requireNonNull(fanOut, "readFanOut");
        return this;
    }

    /**
     * Sets the zone that this client runs in. Default: none. Where a get chooses among replicas, it prefers those of
     * this zone: with {@link ReadFanOut#QUORUM}, and for a {@link #largeValueBytes large value}.
     *
     * @param name as the zones of the ring's members are named; empty for none
     * @return this
     */
    public QuorateClientBuilder zone(final String name) {
        zone = Objects.requireNonNull(name, "zone");
        return this;
    }

    /**
     * Sets from which size a value is large. Default: 512 bytes. A get that expects a large value asks one replica for it,
     * and the others for their version. The client learns sizes from its own gets and puts.
     *
     * @param bytes at least 1; with {@link Integer#MAX_VALUE}, every replica that is asked sends its value
     * @return this
     */
    public QuorateClientBuilder largeValueBytes(final int bytes) {
        largeValueBytes = bytes;
        return this;
    }

    /**
     * Sets the hash that places keys on the ring. Default: {@link KeyHash#XXH3_64}. Must match the cluster, or the client does not start.
     *
     * @param newKeyHash the hash, including its secret if it has one
     * @return this
     */
    public QuorateClientBuilder keyHash(final KeyHash newKeyHash) {
        keyHash = Objects.requireNonNull(newKeyHash, "keyHash");
        adopted.remove(Adopted.KEY_HASH);
        return this;
    }

    /**
     * Sets the number of virtual nodes per unit of a node's weight. Default: 256. Must match the cluster, or the client does not start.
     *
     * @param count 1 to 65,536
     * @return this
     */
    public QuorateClientBuilder vnodesPerWeight(final int count) {
        vnodesPerWeight = count;
        adopted.remove(Adopted.VNODES);
        return this;
    }

    /**
     * Sets which keys and values are valid. Default: any bytes, in keys of up to 256 bytes and values of up to 1 MiB. Without a URL,
     * {@link KeyValuePolicy#original()} also applies on servers of the {@code kvstore} contract.
     *
     * @param newPolicy applied before anything is sent
     * @return this
     */
    public QuorateClientBuilder policy(final KeyValuePolicy newPolicy) {
        policy = Objects.requireNonNull(newPolicy, "policy");
        return this;
    }

    /**
     * Sets how long {@link #connect()} waits for the first server to answer. Default: 5 s, or the transport's if that is longer. The
     * transport's dials follow it, unless the transport has its own. If every server refuses the connection, {@link #connect()} fails at once.
     *
     * @param timeout one limit for all seeds, which are dialled in parallel
     * @return this
     */
    public QuorateClientBuilder dialTimeout(final Duration timeout) {
        dialTimeout = Objects.requireNonNull(timeout, "dialTimeout");
        return this;
    }

    /**
     * Sets whether {@link #connect()} returns at once, so that a service can start before its cluster. Default: false.
     *
     * <p>The client then dials until it is closed. Until it is connected, {@link QuorateClient#ringHealth()} says why not, and operations fail with
     * {@link io.quorate.error.NoNodesException}: blocking calls at their deadline, others at once.
     *
     * @param inBackground true to return a client that may not be connected yet
     * @return this
     */
    public QuorateClientBuilder connectInBackground(final boolean inBackground) {
        connectInBackground = inBackground;
        return this;
    }

    /**
     * Sets whether the client changes to a cluster that has replaced its own, as when all nodes in memory have restarted. Default: false, so
     * operations fail until its own cluster returns.
     *
     * <p>Use it only where all data may be lost, as for a cache or in development: stored keys are absent in the new cluster, counters and fencing
     * tokens start again, and a lease may have a second holder.
     *
     * @param follows true to change once all members vote in the new history
     * @return this
     */
    public QuorateClientBuilder followNewHistory(final boolean follows) {
        followNewHistory = follows;
        return this;
    }

    /**
     * Sets the deadline of a whole operation, retries included. Default: 2 s. {@link CallOptions#withTimeout} overrides it for one call.
     *
     * @param timeout the longest that an operation may take
     * @return this
     */
    public QuorateClientBuilder requestTimeout(final Duration timeout) {
        requestTimeout = Objects.requireNonNull(timeout, "requestTimeout");
        return this;
    }

    /**
     * Sets the time without an answer after which a replica counts as silent. Default: a quarter of the request timeout, at most 500 ms;
     * without a URL, 500 ms if the request timeout is that long.
     * A node that is busy sending other replies does not count as silent, if the transport can tell. A late answer still counts.
     * Silence makes a node unhealthy, but causes a retry only if the transport can lose messages.
     *
     * @param timeout at most the request timeout
     * @return this
     */
    public QuorateClientBuilder attemptTimeout(final Duration timeout) {
        attemptTimeout = Objects.requireNonNull(timeout, "attemptTimeout");
        return this;
    }

    /**
     * Sets how often the client retries a failed replica in each phase of an operation, within its deadline. Default: 3, so at most 4 sends. A
     * retry budget limits all operations together: at most one retry per five sends, plus 100 in ten seconds. Retries beyond that wait.
     *
     * @param count 0 to 100
     * @return this
     */
    public QuorateClientBuilder maxRetries(final int count) {
        maxRetries = count;
        return this;
    }

    /**
     * Sets the backoff before retries: a random pause between 0 and a bound that doubles with each retry. Default: 10 ms, up to 250 ms.
     *
     * @param base first bound
     * @param cap largest bound, at least the first
     * @return this
     */
    public QuorateClientBuilder retryBackoff(final Duration base, final Duration cap) {
        backoffBase = Objects.requireNonNull(base, "retryBackoff base");
        backoffCap = Objects.requireNonNull(cap, "retryBackoff cap");
        return this;
    }

    /**
     * Sets how often the client refreshes the ring, with 20% jitter. Default: 30 s. A failing node or a stale epoch triggers a refresh at once.
     *
     * @param interval time between two refreshes
     * @return this
     */
    public QuorateClientBuilder ringRefreshInterval(final Duration interval) {
        refreshInterval = Objects.requireNonNull(interval, "ringRefreshInterval");
        return this;
    }

    /**
     * Sets the shortest time between two ring refreshes. The client still asks at once if a node
     * refuses the ring, or if it loses the connections to N members. Default: 500 ms.
     *
     * @param gap at most the refresh interval
     * @return this
     */
    public QuorateClientBuilder ringRefreshGap(final Duration gap) {
        refreshGap = Objects.requireNonNull(gap, "ringRefreshGap");
        return this;
    }

    /**
     * Sets the backoff before the client dials a lost node or probes an unhealthy one again: it doubles up to a cap,
     * with jitter, and never gives up. Default: 100 ms, up to 2 s.
     *
     * @param base first pause
     * @param cap longest pause, at least the first
     * @return this
     */
    public QuorateClientBuilder probeDelay(final Duration base, final Duration cap) {
        probeBase = Objects.requireNonNull(base, "probeDelay base");
        probeCap = Objects.requireNonNull(cap, "probeDelay cap");
        return this;
    }

    /**
     * Sets how many operations may be in flight. Beyond that, blocking calls wait for capacity within their deadline,
     * and others fail at once with {@link io.quorate.error.OverloadedException}. Default: 10,000.
     *
     * @param count 1 to 500,000
     * @return this
     */
    public QuorateClientBuilder maxInFlight(final int count) {
        maxInFlight = count;
        return this;
    }

    /**
     * Sets whether the client sends fewer operations at a time while the cluster is overloaded. The excess then fails as not
     * applied, and the rest succeeds. Default: true.
     *
     * @param isAdaptive false keeps the send window at its full size
     * @return this
     * @since 0.8.0
     */
    public QuorateClientBuilder adaptiveWindow(final boolean isAdaptive) {
        adaptiveWindow = isAdaptive;
        return this;
    }

    /**
     * Sets how many key and value bytes may be in flight. Beyond that, it is as with {@link #maxInFlight}. Default: 64 MiB.
     *
     * @param bytes at least the largest key and value that the policy allows
     * @return this
     */
    public QuorateClientBuilder maxInFlightBytes(final long bytes) {
        maxInFlightBytes = bytes;
        return this;
    }

    /**
     * Sets how many decided operations still wait for late replies, which feed read repair and health checks. Beyond that, the oldest stops
     * waiting. Default: 4,096.
     *
     * @param count 1 to 250,000
     * @return this
     */
    public QuorateClientBuilder maxLingering(final int count) {
        maxLingering = count;
        return this;
    }

    /**
     * Sets how many read repairs may queue. Beyond that, the client drops and counts them. Default: 1,024.
     *
     * @param count 0 to 1,000,000; 0 disables read repair
     * @return this
     */
    public QuorateClientBuilder maxPendingRepairs(final int count) {
        maxPendingRepairs = count;
        return this;
    }

    /**
     * Sets the limit of read repairs per second. Default: 1,000.
     *
     * @param count 1 to 1,000,000
     * @return this
     */
    public QuorateClientBuilder repairsPerSecond(final int count) {
        repairsPerSecond = count;
        return this;
    }

    /**
     * Sets how many consecutive failures make a node unhealthy. Default: 3. The client still sends to an unhealthy
     * node, but retries it only when a quorum needs it.
     *
     * @param count 1 to 1,000
     * @return this
     */
    public QuorateClientBuilder failuresUntilSick(final int count) {
        failuresUntilSick = count;
        return this;
    }

    /**
     * Sets how many operations of one {@code getAll} or {@code putAll} run in parallel. Default: 128, or {@link #maxInFlight} if that is less.
     *
     * @param count 1 to {@link #maxInFlight}
     * @return this
     */
    public QuorateClientBuilder batchConcurrency(final int count) {
        batchConcurrency = count;
        return this;
    }

    /**
     * Connects and waits until a server has answered, unless it {@linkplain #connectInBackground connects in the background}.
     *
     * @return the client
     * @throws IllegalArgumentException if options are invalid
     * @throws IllegalStateException if called on a thread of the transport
     * @throws io.quorate.error.ConnectionFailedException if no server answered within the dial timeout; the message has each server's cause
     * @throws io.quorate.error.RingMismatchException if the cluster places keys differently than this client, or the quorums are unsafe for it
     * @throws io.quorate.error.OperationCancelledException if the thread is interrupted
     */
    public QuorateClient connect() {
        return new Startup<>(check(), QuorateClient::new).connect();
    }

    /**
     * Connects without waiting.
     *
     * @return a future of the client, completed on a client thread; fails as {@link #connect()} does; cancelling it closes whatever was opened
     * @throws IllegalArgumentException if options are invalid
     */
    public CompletableFuture<QuorateClient> connectAsync() {
        return new Startup<>(check(), QuorateClient::new).connectAsync();
    }

    ClientConfig check() {
        final int majority = replicationFactor / 2 + 1;
        final Replication replication = new Replication(
                new RingConfig(keyHash, vnodesPerWeight, replicationFactor),
                readQuorum == null ? majority : readQuorum,
                writeQuorum == null ? majority : writeQuorum,
                consistency);
        if (writeOrder == WriteOrder.CLOCK && consistency == Consistency.LINEARIZABLE) {
            throw new IllegalArgumentException(
                    "writeOrder=CLOCK is not linearizable: remove it, or consistency=LINEARIZABLE");
        }
        if (transport != null) {
            if (url != null) {
                UrlSecurity.check(url, transport, listener);
            }
            return check(replication, transport, closeTransport);
        }
        if (url == null) {
            throw new IllegalArgumentException(
                    "transport is missing: set it by transport(...), for example to the gRPC transport");
        }
        final Transport ofUrl = url.scheme().provider().create(url, replication, policy);
        try {
            return check(replication, ofUrl, true);
        } catch (final RuntimeException e) {
            ofUrl.close();
            throw e;
        }
    }

    private ClientConfig check(final Replication replication, final Transport used, final boolean closesIt) {
        final long requestNs = OptionChecks.durationNs("requestTimeout", requestTimeout);
        final EngineConfig.Timing timing = new EngineConfig.Timing(
                agreeOnDialTimeoutNs(used.dialTimeout()),
                requestNs,
                attemptTimeout == null
                        ? Math.max(1, defaultAttemptTimeoutNs(requestNs))
                        : OptionChecks.durationNs("attemptTimeout", attemptTimeout),
                maxRetries,
                OptionChecks.durationNs("retryBackoff base", backoffBase),
                OptionChecks.durationNs("retryBackoff cap", backoffCap),
                OptionChecks.durationNs("ringRefreshInterval", refreshInterval),
                OptionChecks.durationNs("ringRefreshGap", refreshGap),
                OptionChecks.durationNs("probeDelay base", probeBase),
                OptionChecks.durationNs("probeDelay cap", probeCap));
        final EngineConfig.Limits limits = new EngineConfig.Limits(
                maxInFlight,
                maxInFlightBytes,
                maxLingering,
                maxPendingRepairs,
                repairsPerSecond,
                failuresUntilSick,
                adaptiveWindow);
        final EngineConfig engine = new EngineConfig(
                Seeds.check(seeds.isEmpty() ? used.defaultSeeds() : seeds, used.defaultPort()),
                replication.ring(),
                replication.readQuorum(),
                replication.writeQuorum(),
                replication.consistency(),
                policy,
                timing,
                limits,
                new EngineConfig.Reads(readFanOut, zone, largeValueBytes),
                new EngineConfig.Start(
                        EnumSet.copyOf(adopted),
                        connectInBackground,
                        attemptTimeout == null,
                        true,
                        followNewHistory,
                        true),
                writeOrder,
                reports());
        final int batch =
                batchConcurrency == null ? Math.min(DEFAULT_BATCH_CONCURRENCY, maxInFlight) : batchConcurrency;
        return new ClientConfig(engine, used, closesIt, env, listener, batch);
    }

    private EngineConfig.Reports reports() {
        if (name != null) {
            OptionChecks.range("the length of name", name.length(), 1, Introduction.MAX_NAME_CHARS);
        }
        return new EngineConfig.Reports(
                name == null ? ProcessHandle.current().pid() + "@" + HostName.LOCAL : name,
                OptionChecks.durationNs("slowCallThreshold", slowCallThreshold),
                slowCallKeys);
    }

    private long defaultAttemptTimeoutNs(final long requestNs) {
        final long longestNs = TIMING.attemptTimeoutNs();
        // A client without a URL keeps the default attempt timeout of earlier releases.
        return url == null && requestNs >= longestNs
                ? longestNs
                : Math.min(longestNs, requestNs / ATTEMPTS_PER_REQUEST);
    }

    private long agreeOnDialTimeoutNs(final @Nullable DialTimeout ofTransport) {
        if (dialTimeout == null) {
            return Math.max(TIMING.dialTimeoutNs(), ofTransport == null ? 0 : ofTransport.ns());
        }
        final long ns = OptionChecks.durationNs("dialTimeout", dialTimeout);
        if (ofTransport != null) {
            ofTransport.follow(ns);
        }
        return ns;
    }
}
