package io.quorate.target.etcd.internal;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.quorate.etcd.internal.EtcdClient;
import io.quorate.etcd.internal.EtcdException;
import io.quorate.etcd.internal.EtcdOptions;
import io.quorate.etcd.internal.rpc.ClusterGrpc;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.MaintenanceGrpc;
import io.quorate.etcd.internal.rpc.MemberListRequest;
import io.quorate.etcd.internal.rpc.MemberListResponse;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.etcd.internal.rpc.StatusRequest;
import io.quorate.etcd.internal.rpc.StatusResponse;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * An etcd cluster under load.
 *
 * <p>Uses {@link EtcdClient} instead of jetcd, the client that most Java users know. jetcd repeats requests by itself, does not say whether a
 * failed one was sent, and needs a second version of Netty.
 */
final class EtcdTarget implements Target {

    /**
     * etcd takes requests of up to 1.5 MiB, unless it is told otherwise. The longest key and value together, with what surrounds them, stay
     * below that.
     */
    private static final Capabilities CAPABILITIES = new Capabilities(true, true, 64 << 10, 1_500_000);

    private final TargetConfig config;
    private final EtcdClient client;
    private final EtcdWatcher watcher;
    private final boolean serializable;
    private final byte[] prefix;
    private volatile Map<String, String> facts = Map.of();

    EtcdTarget(final TargetConfig config) {
        this.config = config;
        this.serializable = config.flag(EtcdTargetProvider.SERIALIZABLE);
        this.prefix = config.text(EtcdTargetProvider.PREFIX).getBytes(StandardCharsets.UTF_8);
        if (!config.path().isEmpty()) {
            throw new IllegalArgumentException(
                    "etcd has no databases: leave out /" + config.path() + ", or use prefix=" + config.path() + "/");
        }
        final TargetConfig.Tls tls = config.tls();
        final TargetEvents events = config.events();
        final EtcdOptions options = new EtcdOptions(
                config.servers(),
                config.user(),
                config.password(),
                tls == null ? null : new EtcdOptions.Tls(tls.ca(), tls.certificate(), tls.key()),
                config.passwordFile());
        this.client = new EtcdClient(
                options, (server, connected) -> events.event(connected ? "connected" : "disconnected", server, null));
        this.watcher = new EtcdWatcher(client, options);
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        final long deadlineNs = System.nanoTime() + config.connectTimeout().toNanos();
        try {
            client.connect(config.connectTimeout());
            // Also finds out whether there is a leader, and whether this user may read here.
            client.ask(KVGrpc.getRangeMethod(), range(ByteString.copyFrom(prefix)), left(deadlineNs));
            final Map<String, String> found = new TreeMap<>();
            found.put(
                    "version",
                    fact(
                            MaintenanceGrpc.getStatusMethod(),
                            StatusRequest.getDefaultInstance(),
                            StatusResponse::getVersion,
                            deadlineNs));
            found.put(
                    "members",
                    fact(
                            ClusterGrpc.getMemberListMethod(),
                            MemberListRequest.getDefaultInstance(),
                            MemberListResponse::getMembersCount,
                            deadlineNs));
            found.put("reads", serializable ? "serializable" : "linearizable");
            found.put("persistence", "log, synced before the answer unless the server has unsafe-no-fsync");
            found.put("replication", "majority of the members, before the answer");
            facts = Map.copyOf(found);
        } catch (final EtcdException e) {
            throw new TargetException(config + ": " + e.getMessage(), e);
        }
    }

    /** Asks the server for a fact about itself. A failure is tolerated, because some releases and proxies answer only root, or nobody. */
    private <Q, R> String fact(
            final MethodDescriptor<Q, R> method, final Q request, final Function<R, Object> part, final long deadlineNs)
            throws InterruptedException {
        try {
            return String.valueOf(part.apply(client.ask(method, request, left(deadlineNs))));
        } catch (final EtcdException e) {
            return "unknown (" + e.getMessage() + ")";
        }
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    @Override
    public Promise promise() {
        return serializable ? Promise.EVENTUAL : Promise.LINEARIZABLE;
    }

    @Override
    public Map<String, String> facts() {
        return facts;
    }

    @Override
    public List<ServerSpace> space() {
        return ServerState.spaceOf(states());
    }

    @Override
    public List<ServerState> states() {
        return watcher.read();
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
    public boolean hasMultiGets() {
        return true;
    }

    @Override
    public Call newCall(final Completion completion) {
        return new EtcdCall(this, completion);
    }

    @Override
    public void close() {
        watcher.close();
        client.close();
    }

    EtcdClient client() {
        return client;
    }

    byte[] prefix() {
        return prefix;
    }

    long timeoutNs() {
        return config.timeout().toNanos();
    }

    RangeRequest range(final ByteString key) {
        return RangeRequest.newBuilder()
                .setKey(key)
                .setSerializable(serializable)
                .build();
    }

    private static Duration left(final long deadlineNs) {
        return Duration.ofNanos(Math.max(TimeUnit.MILLISECONDS.toNanos(1), deadlineNs - System.nanoTime()));
    }
}
