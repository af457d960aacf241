package io.quorate.ringsource.etcd;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.quorate.etcd.EtcdClient;
import io.quorate.etcd.EtcdException;
import io.quorate.etcd.EtcdListener;
import io.quorate.etcd.EtcdWatch;
import io.quorate.etcd.EtcdWatchListener;
import io.quorate.etcd.rpc.Compare;
import io.quorate.etcd.rpc.Event;
import io.quorate.etcd.rpc.KVGrpc;
import io.quorate.etcd.rpc.KeyValue;
import io.quorate.etcd.rpc.PutRequest;
import io.quorate.etcd.rpc.RangeRequest;
import io.quorate.etcd.rpc.RangeResponse;
import io.quorate.etcd.rpc.RequestOp;
import io.quorate.etcd.rpc.TxnRequest;
import io.quorate.etcd.rpc.WatchCreateRequest;
import io.quorate.ring.RingState;
import io.quorate.ringsource.RingDocument;
import io.quorate.ringsource.RingSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ring under one key of etcd. Reads are linearizable; the key's revision decides who may write.
 *
 * <p>A watch only gives hints: etcd can lose its events, and it ends with its connection. Then it starts again at the revision of the last read.
 */
final class EtcdRingSource implements RingSource {

    private static final Logger LOG = LoggerFactory.getLogger(EtcdRingSource.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final long NEW_WATCH_MS = 1_000;

    private final EtcdAddress address;
    private final ByteString key;
    private final EtcdClient client;
    private final ScheduledExecutorService watches;
    private boolean connected;
    /** Revision of etcd at the last read, which a new watch begins after; 0 before the first read. */
    private volatile long readRevision;

    private volatile @Nullable EtcdWatch watch;

    EtcdRingSource(final EtcdAddress address) {
        this.address = address;
        this.key = ByteString.copyFromUtf8(address.key());
        this.client = new EtcdClient(address.etcd(), EtcdListener.NONE);
        this.watches = new ScheduledThreadPoolExecutor(1, task -> {
            final Thread thread = new Thread(task, "quorate-ring-etcd");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public @Nullable RingState read() throws IOException {
        final KeyValue held = held();
        return held == null ? null : RingDocument.parse(held.getValue().toStringUtf8());
    }

    private @Nullable KeyValue held() throws IOException {
        final RangeResponse response = ask(
                KVGrpc.getRangeMethod(), RangeRequest.newBuilder().setKey(key).build());
        readRevision = response.getHeader().getRevision();
        return response.getKvsCount() == 0 ? null : response.getKvs(0);
    }

    @Override
    public boolean publish(final RingState next) throws IOException {
        final KeyValue held = held();
        final RingState current =
                held == null ? null : RingDocument.parse(held.getValue().toStringUtf8());
        if (!RingSource.isSuccessor(current, next)) {
            return next.equals(current);
        }
        final TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(held == null ? 0 : held.getModRevision()))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(key)
                                .setValue(ByteString.copyFromUtf8(RingDocument.format(next)))))
                .build();
        return ask(KVGrpc.getTxnMethod(), request).getSucceeded() || next.equals(read());
    }

    private <Q, R> R ask(final MethodDescriptor<Q, R> method, final Q request) throws IOException {
        try {
            connect();
            return client.ask(method, request, LIMIT);
        } catch (final EtcdException e) {
            throw new IOException(address.etcd() + ": " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted while waiting for etcd").initCause(e);
        }
    }

    /** Connects, and logs in, before the first request. Later the client does both by itself. */
    private synchronized void connect() throws EtcdException, InterruptedException {
        if (!connected) {
            client.connect(LIMIT);
            connected = true;
        }
    }

    @Override
    public void watch(final Runnable hint) {
        watches.execute(() -> beginWatch(hint));
    }

    private void beginWatch(final Runnable hint) {
        final long revision = readRevision;
        watch = client.watch(
                WatchCreateRequest.newBuilder()
                        .setKey(key)
                        .setStartRevision(revision == 0 ? 0 : revision + 1)
                        .build(),
                new EtcdWatchListener() {
                    @Override
                    public void onEvents(final List<Event> events, final long newRevision) {
                        hint.run();
                    }

                    @Override
                    public void onEnd(final String cause) {
                        LOG.debug("the watch of {} ended: {}", address, cause);
                        // The next watch begins after the read that follows: the revision of this one may be gone,
                        // or lie in the future of a new etcd.
                        readRevision = 0;
                        hint.run();
                        watchLater(hint);
                    }
                });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for it
    private void watchLater(final Runnable hint) {
        try {
            watches.schedule(() -> beginWatch(hint), NEW_WATCH_MS, TimeUnit.MILLISECONDS);
        } catch (final RejectedExecutionException e) {
            LOG.debug("{} is closed", address);
        }
    }

    @Override
    public void close() {
        watches.shutdownNow();
        final EtcdWatch current = watch;
        if (current != null) {
            current.close();
        }
        client.close();
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
