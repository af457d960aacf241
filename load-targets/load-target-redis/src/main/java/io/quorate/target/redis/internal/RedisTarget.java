package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisLimits;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.target.Capabilities;
import io.quorate.target.Eviction;
import io.quorate.target.Promise;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import io.quorate.target.redis.internal.RedisLink.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One server, and its replicas if gets go there. */
final class RedisTarget implements Target {
    /** What the server takes, unless its setting {@code proto-max-bulk-len} was changed. */
    private static final int MAX_BYTES = 512 << 20;

    static final Capabilities CAPABILITIES = new Capabilities(true, true, MAX_BYTES, MAX_BYTES);

    private static final int OVERHEAD_BYTES = 64;
    private static final long MIN_SILENCE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int SILENT_TIMEOUTS = 3;
    private static final int LOOPS = 1;

    private final TargetConfig config;
    private final RedisServer server;
    private final int connections;
    private final boolean replicaReads;
    private final boolean isVouchedFor;
    private final RedisLimits limits;
    private final long timeoutNs;
    private final RedisThreads threads = new RedisThreads("redis-target", LOOPS);
    private final AtomicInteger calls = new AtomicInteger();
    private final List<RedisLink> writers = new ArrayList<>();
    private final List<RedisLink> readers = new ArrayList<>();
    private @Nullable RedisInfo info;

    /** On a connection of the load, an answer would wait behind the very replies that fill the server. */
    private volatile @Nullable RedisLink watcher;

    RedisTarget(
            final TargetConfig config, final RedisServer server, final int connections, final boolean replicaReads) {
        this.config = config;
        this.server = server;
        this.connections = connections;
        this.replicaReads = replicaReads;
        this.isVouchedFor = config.flag(RedisTargetProvider.ASSUME_LINEARIZABLE);
        this.timeoutNs = config.timeout().toNanos();
        this.limits = limits(config);
    }

    static RedisLimits limits(final TargetConfig config) {
        return new RedisLimits(
                config.connectTimeout().toNanos(),
                Math.max(MIN_SILENCE_NS, SILENT_TIMEOUTS * config.timeout().toNanos()),
                Integer.MAX_VALUE,
                MAX_BYTES + OVERHEAD_BYTES);
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        final RedisInfo found = connect(server, Role.PRIMARY, writers);
        info = found;
        if (!replicaReads) {
            readers.addAll(writers);
        } else {
            for (final RedisServer replica : replicas(found)) {
                connect(replica, Role.REPLICA, readers);
            }
        }
        final String evictionWarning = evictionWarning(found, isVouchedFor);
        if (evictionWarning != null) {
            config.events().event("client-warning", server.address(), evictionWarning);
        }
    }

    static Eviction eviction(final RedisInfo told, final boolean isVouchedFor) {
        final String policy = told.eviction();
        if (policy != null) {
            return policy.startsWith("volatile-") ? Eviction.WITH_TTL : Eviction.ANY;
        }
        return told.tellsEviction() || isVouchedFor ? Eviction.NONE : Eviction.ANY;
    }

    /** Why a key without a TTL may be missing without a fault of the server; null if none may. */
    static @Nullable String evictionWarning(final RedisInfo told, final boolean isVouchedFor) {
        if (eviction(told, isVouchedFor) != Eviction.ANY) {
            return null;
        }
        return told.eviction() != null
                ? "the server deletes keys when its memory is full (maxmemory-policy " + told.eviction() + ")"
                : "INFO does not tell whether the server deletes keys when its memory is full, so lost and stale values"
                        + " count as no violations: grant +info, or add assume-linearizable=true to the URL";
    }

    private RedisInfo connect(final RedisServer to, final Role role, final List<RedisLink> links)
            throws TargetException, InterruptedException {
        SpaceQuestion.requireRoomFor(connections, to, config);
        final List<RedisLink> opened = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            // Only the first link reports events: the others would repeat them.
            opened.add(new RedisLink(threads, to, role, limits, i == 0 ? config.events() : TargetEvents.NONE).open());
        }
        // From now on closed with the target.
        links.addAll(opened);
        RedisInfo found = null;
        for (final RedisLink link : opened) {
            found = link.awaitFirst();
        }
        if (found == null) {
            throw new IllegalStateException("no connections");
        }
        return found;
    }

    /** The replicas that the server knows, as it reaches them. */
    private List<RedisServer> replicas(final RedisInfo primary) throws TargetException {
        if (primary.field("connected_slaves") == null) {
            throw new TargetException(
                    server.address() + " does not name its replicas in INFO: grant +info, or leave out replica-reads",
                    null);
        }
        final List<RedisServer> found = new ArrayList<>();
        for (int i = 0; primary.field("slave" + i) != null; i++) {
            String ip = "";
            String port = "";
            for (final String part : String.valueOf(primary.field("slave" + i)).split(",", -1)) {
                ip = part.startsWith("ip=") ? part.substring(3) : ip;
                port = part.startsWith("port=") ? part.substring(5) : port;
            }
            found.add(at(ip, Integer.parseInt(port), server));
        }
        if (found.isEmpty()) {
            throw new TargetException(
                    server.address() + " has no replicas: start one with --replicaof, or leave out replica-reads",
                    null);
        }
        return found;
    }

    /** Another server with the same login. */
    static RedisServer at(final String host, final int port, final RedisServer like) {
        return new RedisServer(
                host, port, like.user(), like.password(), like.tls(), like.database(), like.passwordFile());
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    /** {@inheritDoc} A single server runs one command after another. One that may evict any key loses values, which no promise allows. */
    @Override
    public Promise promise() {
        return replicaReads || eviction() == Eviction.ANY ? Promise.EVENTUAL : Promise.LINEARIZABLE;
    }

    @Override
    public Eviction eviction() {
        return info == null ? Eviction.ANY : eviction(info, isVouchedFor);
    }

    @Override
    public List<ServerSpace> space() {
        return ServerState.spaceOf(states());
    }

    @Override
    public List<ServerState> states() {
        if (info == null || !writers.get(0).tellsItsState()) {
            return List.of();
        }
        final RedisLink link = Objects.requireNonNullElseGet(
                watcher, () -> new RedisLink(threads, server, Role.MEMBER, limits, TargetEvents.NONE).open());
        watcher = link;
        return SpaceQuestion.ask(link, writers.get(0), server.address(), 1);
    }

    /** For a target that carries no load. */
    List<ServerState> statesByOwnConnection() {
        watcher = writers.get(0);
        return states();
    }

    @Override
    public Map<String, String> facts() {
        return info == null ? Map.of() : facts(info, replicaReads, connections);
    }

    static Map<String, String> facts(final RedisInfo info, final boolean replicaReads, final int connections) {
        final Map<String, String> facts = new LinkedHashMap<>();
        facts.put("version", info.version());
        facts.put("persistence", info.persistence());
        add(facts, "replicas", info.field("connected_slaves"));
        add(facts, "maxmemory", info.field("maxmemory"));
        add(facts, "maxmemory-policy", info.tellsEviction() ? info.field("maxmemory_policy") : "unknown");
        facts.put("gets", replicaReads ? "from replicas" : "from the primary");
        facts.put("connections", Integer.toString(connections));
        return facts;
    }

    private static void add(final Map<String, String> facts, final String name, final @Nullable String text) {
        if (text != null) {
            facts.put(name, text);
        }
    }

    @Override
    public boolean hasCounters() {
        return true;
    }

    @Override
    public boolean hasDocuments() {
        return true;
    }

    @Override
    public boolean hasLocks() {
        return true;
    }

    @Override
    public boolean hasRateLimits() {
        return true;
    }

    @Override
    public boolean hasTtls() {
        return true;
    }

    @Override
    public boolean hasMultiGets() {
        return true;
    }

    @Override
    public Call newCall(final Completion completion) {
        final int number = calls.getAndIncrement();
        return new FixedCall(
                readers.get(number % readers.size()), writers.get(number % writers.size()), timeoutNs, completion);
    }

    @Override
    public void close() {
        writers.forEach(RedisLink::close);
        readers.forEach(RedisLink::close);
        Stream.ofNullable(watcher).forEach(RedisLink::close);
        threads.close();
    }
}
