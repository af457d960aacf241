package io.quorate.ringsource.etcd.internal;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.quorate.etcd.internal.EtcdClient;
import io.quorate.etcd.internal.EtcdException;
import io.quorate.etcd.internal.EtcdListener;
import io.quorate.etcd.internal.EtcdWatch;
import io.quorate.etcd.internal.EtcdWatchListener;
import io.quorate.etcd.internal.rpc.Compare;
import io.quorate.etcd.internal.rpc.DeleteRangeRequest;
import io.quorate.etcd.internal.rpc.Event;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.KeyValue;
import io.quorate.etcd.internal.rpc.PutRequest;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.etcd.internal.rpc.RangeResponse;
import io.quorate.etcd.internal.rpc.RequestOp;
import io.quorate.etcd.internal.rpc.TxnRequest;
import io.quorate.etcd.internal.rpc.WatchCreateRequest;
import io.quorate.node.internal.HistoryRecord;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.HistoryDocument;
import io.quorate.ringsource.internal.RingDocument;
import io.quorate.ringsource.internal.RingSource;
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
 * Keeps the ring under one key of etcd, and the history and a waiting change under others. Reads are linearizable; the key's revision decides who may write.
 *
 * <p>A watch only gives hints: etcd can lose its events, and it ends with its connection. Then it starts again at the revision of the last read.
 */
final class EtcdRingSource implements RingSource {

    private static final Logger LOG = LoggerFactory.getLogger(EtcdRingSource.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final long NEW_WATCH_MS = 1_000;
    /** All nodes of a cluster that restarts write at once, and one wins each round. */
    private static final int MAX_TRIES = 100;

    private final EtcdAddress address;
    private final ByteString key;
    private final ByteString historyKey;
    private final ByteString waitingKey;
    private final EtcdClient client;
    private final ScheduledExecutorService watches;
    private boolean connected;
    /** Revision of etcd at the last read, which a new watch begins after; 0 before the first read. */
    private volatile long readRevision;

    private volatile @Nullable EtcdWatch watch;

    EtcdRingSource(final EtcdAddress address) {
        this.address = address;
        // First: it checks the version of protobuf.
        this.client = new EtcdClient(address.etcd(), EtcdListener.NONE);
        this.key = ByteString.copyFromUtf8(address.key());
        this.historyKey = ByteString.copyFromUtf8(address.historyKey());
        this.waitingKey = ByteString.copyFromUtf8(address.waitingKey());
        this.watches = new ScheduledThreadPoolExecutor(1, task -> {
            final Thread thread = new Thread(task, "quorate-ring-etcd");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public @Nullable RingState read() throws IOException {
        return ringOf(held());
    }

    private static @Nullable RingState ringOf(final @Nullable KeyValue held) throws IOException {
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
        final RingState current = ringOf(held);
        if (!RingSource.isSuccessor(current, next)) {
            return next.equals(current);
        }
        return replace(key, held, RingDocument.format(next)) || next.equals(read());
    }

    /** Writes a key, unless it has changed since it was read. */
    private boolean replace(final ByteString at, final @Nullable KeyValue held, final String text) throws IOException {
        final TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(at)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(held == null ? 0 : held.getModRevision()))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(at).setValue(ByteString.copyFromUtf8(text))))
                .build();
        return ask(KVGrpc.getTxnMethod(), request).getSucceeded();
    }

    @Override
    public HistoryRecord readHistory() throws IOException {
        return historyOf(heldBeside(historyKey));
    }

    private @Nullable KeyValue heldBeside(final ByteString at) throws IOException {
        try {
            final RangeResponse response = ask(
                    KVGrpc.getRangeMethod(),
                    RangeRequest.newBuilder().setKey(at).build());
            return response.getKvsCount() == 0 ? null : response.getKvs(0);
        } catch (final IOException e) {
            // A role made for the ring's key alone must keep working. The write that follows fails, with a warning.
            if (String.valueOf(e.getMessage()).contains("permission denied")) {
                return null;
            }
            throw e;
        }
    }

    private static HistoryRecord historyOf(final @Nullable KeyValue held) throws IOException {
        return held == null
                ? HistoryRecord.EMPTY
                : HistoryDocument.parse(held.getValue().toStringUtf8());
    }

    @Override
    public HistoryRecord rememberHistory(final HistoryRecord more) throws IOException {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            final KeyValue held = heldBeside(historyKey);
            final HistoryRecord before = historyOf(held);
            final HistoryRecord after = before.merge(more);
            if (after.equals(before) || replace(historyKey, held, HistoryDocument.format(after))) {
                return after;
            }
        }
        throw new IOException("others have changed " + historyLocation() + " " + MAX_TRIES + " times in a row");
    }

    @Override
    public void forgetHistory() throws IOException {
        delete(historyKey);
    }

    private void delete(final ByteString at) throws IOException {
        if (heldBeside(at) != null) {
            ask(
                    KVGrpc.getDeleteRangeMethod(),
                    DeleteRangeRequest.newBuilder().setKey(at).build());
        }
    }

    @Override
    public String historyLocation() {
        return "the etcd key " + address.historyKey();
    }

    @Override
    public @Nullable RingState readWaiting() throws IOException {
        return ringOf(heldBeside(waitingKey));
    }

    @Override
    public void writeWaiting(final @Nullable RingState waiting) throws IOException {
        if (waiting == null) {
            delete(waitingKey);
            return;
        }
        final ByteString text = ByteString.copyFromUtf8(RingDocument.format(waiting));
        ask(
                KVGrpc.getPutMethod(),
                PutRequest.newBuilder().setKey(waitingKey).setValue(text).build());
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
