package io.quorate.target.etcd.internal;

import io.quorate.etcd.internal.EtcdClient;
import io.quorate.etcd.internal.EtcdException;
import io.quorate.etcd.internal.EtcdFailure;
import io.quorate.etcd.internal.EtcdMetrics;
import io.quorate.etcd.internal.EtcdOptions;
import io.quorate.etcd.internal.rpc.ClusterGrpc;
import io.quorate.etcd.internal.rpc.MaintenanceGrpc;
import io.quorate.etcd.internal.rpc.Member;
import io.quorate.etcd.internal.rpc.MemberListRequest;
import io.quorate.etcd.internal.rpc.StatusRequest;
import io.quorate.etcd.internal.rpc.StatusResponse;
import io.quorate.internal.net.PeerText;
import io.quorate.target.ServerSignal;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Watches each member of etcd on a connection of its own. If the file of any one outgrows its quota, the whole cluster is read-only until an
 * operator steps in. Overwritten values count too.
 */
final class EtcdWatcher implements AutoCloseable {
    private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

    /** Its size shows writes only after a while, so the last part stays free. */
    private static final long MAX_RESERVE_BYTES = 32 << 20;

    /** Half of the backlog at which a member refuses all writes. */
    private static final long NEAR_BACKLOG = 2_500;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A member that is down must not delay every look at the others. */
    private static final long SKIP_NS = TimeUnit.SECONDS.toNanos(5);

    private final EtcdClient ofLoad;
    private final EtcdOptions options;
    private final List<Watched> watched = new CopyOnWriteArrayList<>();
    private final List<ServerState> unreached = new ArrayList<>();

    EtcdWatcher(final EtcdClient ofLoad, final EtcdOptions options) {
        this.ofLoad = ofLoad;
        this.options = options;
    }

    List<ServerState> read() {
        final List<ServerState> states = new ArrayList<>();
        try {
            if (watched.isEmpty()) {
                findMembers();
            }
            for (final Watched member : watched) {
                member.status().map(member::stateOf).ifPresent(states::add);
            }
            if (states.isEmpty()) {
                statusByLoad().map(watched.get(0)::stateOf).ifPresent(states::add);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        states.addAll(unreached);
        return states;
    }

    /** The files of all members have about the same size, so any answer is better than none. */
    private Optional<StatusResponse> statusByLoad() throws InterruptedException {
        try {
            return Optional.of(
                    ofLoad.ask(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), TIMEOUT));
        } catch (final EtcdException e) {
            return Optional.empty();
        }
    }

    /** Those of the URL, and then the others at the addresses that they advertise. */
    private void findMembers() throws InterruptedException {
        final Set<Long> found = new HashSet<>();
        for (final String server : options.servers()) {
            final Watched member = new Watched(server);
            watched.add(member);
            member.status().ifPresent(status -> found.add(status.getHeader().getMemberId()));
        }
        if (found.isEmpty() && statusByLoad().isEmpty()) {
            noteUnreached(
                    options.toString(),
                    "it tells neither its status nor its metrics, so its quota may not be watched: log in as root");
        }
        try {
            for (final Member listed : ofLoad.ask(
                            ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance(), TIMEOUT)
                    .getMembersList()) {
                if (!found.isEmpty() && !found.contains(listed.getID()) && !watch(listed)) {
                    noteUnreached(
                            PeerText.clean(listed.getName()),
                            "this member does not answer, so its quota may not be watched: list all members in the URL");
                }
            }
        } catch (final EtcdException e) {
            noteUnreached(options.toString(), "it does not list its members, so only those of the URL are watched");
        }
    }

    private void noteUnreached(final String server, final String warning) {
        unreached.add(new ServerState(
                server, null, ServerState.Accounting.DELAYED_DATA, 0, List.of(ServerSignal.warning(warning))));
    }

    /** The password goes only to addresses that the user has named. */
    private boolean watch(final Member listed) throws InterruptedException {
        for (final String url : options.user() == null ? listed.getClientURLsList() : List.<String>of()) {
            final String server = url.replaceFirst("^https?://", "");
            if (!server.contains("/") && !options.servers().contains(server)) {
                final Watched member = new Watched(server);
                watched.add(member);
                if (member.status()
                        .filter(status -> status.getHeader().getMemberId() == listed.getID())
                        .isPresent()) {
                    return true;
                }
                watched.remove(member);
                member.client.close();
            }
        }
        return false;
    }

    @Override
    public void close() {
        watched.forEach(member -> member.client.close());
    }

    private final class Watched {
        private final String server;
        private final EtcdOptions own;
        private final EtcdClient client;
        private boolean isConnected;

        /** Some releases tell their status only to root. Their metrics then stand in for it. */
        private boolean keepsStatus;

        private long dueNs = System.nanoTime();

        /** 0 until the first answer. */
        private long quotaBytes;

        private long fileReserveBytes;

        Watched(final String server) {
            this.server = server;
            this.own = new EtcdOptions(
                    List.of(server), options.user(), options.password(), options.tls(), options.passwordFile());
            this.client = new EtcdClient(own, (address, connected) -> {});
        }

        Optional<StatusResponse> status() throws InterruptedException {
            if (System.nanoTime() - dueNs < 0) {
                return Optional.empty();
            }
            final Optional<StatusResponse> asked = keepsStatus ? Optional.empty() : ask();
            final Optional<StatusResponse> known =
                    keepsStatus ? EtcdMetrics.read(own).status() : asked;
            if (known.isEmpty()) {
                keepsStatus = false;
                dueNs = System.nanoTime() + SKIP_NS;
            }
            return known;
        }

        private Optional<StatusResponse> ask() throws InterruptedException {
            try {
                if (!isConnected) {
                    client.connect(TIMEOUT);
                    isConnected = true;
                }
                return Optional.of(
                        client.ask(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), TIMEOUT));
            } catch (final EtcdException e) {
                keepsStatus = e.failure() == EtcdFailure.REFUSED;
                return Optional.empty();
            }
        }

        ServerState stateOf(final StatusResponse status) {
            final long file = status.getDbSize();
            if (quotaBytes == 0) {
                final long guess = file < DEFAULT_QUOTA_BYTES ? DEFAULT_QUOTA_BYTES : Long.MAX_VALUE;
                quotaBytes = EtcdMetrics.read(own)
                        .quota()
                        .orElse(status.getDbSizeQuota() > 0 ? status.getDbSizeQuota() : guess);
                fileReserveBytes = Math.min(Math.max(0, quotaBytes - file) / 2, MAX_RESERVE_BYTES);
            }
            // The quota counts the file. A write may fit into the gaps that a compaction has left, or not.
            final long inUse = status.getDbSizeInUse() > 0 ? status.getDbSizeInUse() : file;
            final long withGaps = Math.max(0, quotaBytes - Math.min(quotaBytes / 2, MAX_RESERVE_BYTES) - inUse);
            final long free = Math.min(withGaps, Math.max(0, quotaBytes - fileReserveBytes - file));
            final boolean isBehind = status.getRaftAppliedIndex() > 0
                    && status.getRaftIndex() - status.getRaftAppliedIndex() > NEAR_BACKLOG;
            return new ServerState(
                    server,
                    new ServerSpace(server, free, ServerSpace.UNKNOWN_KEYS, 1),
                    ServerState.Accounting.DELAYED_DATA,
                    withGaps - free,
                    ServerSignal.listOf(
                            Map.of(),
                            Map.of("elections", status.getRaftTerm()),
                            status.getErrorsList().stream()
                                    .filter(error -> error.contains("alarm:"))
                                    .map(error -> PeerText.clean(error.strip()))
                                    .toList(),
                            isBehind
                                    ? List.of(
                                            "it is over 2,500 entries behind, and refuses all writes at 5,000: lower the rate")
                                    : List.of()));
        }
    }
}
