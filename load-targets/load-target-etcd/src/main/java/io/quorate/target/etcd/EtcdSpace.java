package io.quorate.target.etcd;

import io.quorate.etcd.EtcdClient;
import io.quorate.etcd.EtcdException;
import io.quorate.etcd.EtcdOptions;
import io.quorate.etcd.EtcdQuota;
import io.quorate.etcd.rpc.MaintenanceGrpc;
import io.quorate.etcd.rpc.StatusRequest;
import io.quorate.etcd.rpc.StatusResponse;
import io.quorate.target.ServerSpace;
import java.time.Duration;
import java.util.List;

/** What is left of etcd's quota. Beyond it, the cluster is read-only until an operator steps in. Overwritten values count too. */
final class EtcdSpace {
    private static final long DEFAULT_QUOTA_BYTES = 2L << 30;

    /** Its size shows writes only after a while, so the last part stays free. */
    private static final long MAX_RESERVE_BYTES = 32 << 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final EtcdClient client;
    private final EtcdOptions options;

    /** 0 until it is first needed. */
    private volatile long quotaBytes;

    EtcdSpace(final EtcdClient client, final EtcdOptions options) {
        this.client = client;
        this.options = options;
    }

    /** All members hold the same data, so any may answer. */
    List<ServerSpace> read() {
        try {
            final StatusResponse status =
                    client.ask(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), TIMEOUT);
            if (quotaBytes == 0) {
                final long guess = status.getDbSize() < DEFAULT_QUOTA_BYTES ? DEFAULT_QUOTA_BYTES : Long.MAX_VALUE;
                quotaBytes =
                        EtcdQuota.of(options).orElse(status.getDbSizeQuota() > 0 ? status.getDbSizeQuota() : guess);
            }
            final long used = status.getDbSizeInUse() > 0 ? status.getDbSizeInUse() : status.getDbSize();
            final long free = quotaBytes - Math.min(quotaBytes / 2, MAX_RESERVE_BYTES) - used;
            return List.of(new ServerSpace(options.toString(), Math.max(0, free), ServerSpace.UNKNOWN_KEYS, 1));
        } catch (final EtcdException e) {
            return List.of();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
