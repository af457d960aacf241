package io.quorate.server;

import io.quorate.node.NodeRequest;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of a {@link NodeWarmup} through one transport. It has no quorum engine, whose compilation would
 * only take the node's time.
 *
 * <p>It varies kinds, sizes and bursts: the JVM leaves out of optimised code what it has not seen.
 */
final class WarmupClient implements ReplicaListener {

    /** Shares no factor with the other numbers here, so that each key meets each kind of request. */
    private static final int KEYS = 1_009;

    private static final int[] BURSTS = {1, 1, 2, 1, 5, 1, 32};
    private static final byte[][] VALUES = {new byte[8], new byte[128], new byte[1_000]};
    private static final int KINDS = 8;

    private final Env env;
    private final long epoch;
    private final long deadlineNs;
    private final HybridLogicalClock versions = new HybridLogicalClock(1);
    private final NodeRequest request = new NodeRequest();
    private final CountDownLatch dialled = new CountDownLatch(1);
    private final Semaphore ended = new Semaphore(0);
    private final AtomicInteger answered = new AtomicInteger();

    WarmupClient(final Env env, final long epoch, final long deadlineNs) {
        this.env = env;
        this.epoch = epoch;
        this.deadlineNs = deadlineNs;
    }

    /** Sends about so many requests, or until the deadline. Returns how many were answered. */
    int send(final Transport transport, final NodeDescriptor node, final int requests) throws InterruptedException {
        final ReplicaConnection connection = transport.open(node, this);
        connection.connect();
        boolean continues = dialled.await(leftNs(), TimeUnit.NANOSECONDS);
        int sent = 0;
        for (int burst = 0; continues && sent < requests; burst++) {
            final int size = BURSTS[burst % BURSTS.length];
            for (int i = 0; i < size && continues; i++) {
                continues = connection.send(sent, request(sent), deadlineNs) == ReplicaConnection.ACCEPTED;
                sent++;
            }
            connection.flush();
            continues = continues && ended.tryAcquire(size, leftNs(), TimeUnit.NANOSECONDS) && leftNs() > 0;
        }
        return answered.get();
    }

    private long leftNs() {
        return deadlineNs - env.nowNs();
    }

    private ReplicaRequest request(final int number) {
        final byte[] key = Integer.toString(number % KEYS).getBytes(StandardCharsets.US_ASCII);
        switch (number % KINDS) {
            case 0 -> write(ReplicaRequest.STORE, 0, key, number);
            case 1 -> write(ReplicaRequest.STORE, ReplicaRequest.FLAG_WANT_PREVIOUS, key, number);
            case 2 -> write(ReplicaRequest.REPAIR, 0, key, number);
            case 3 -> request.begin(ReplicaRequest.READ_VERSION).key(key);
            default -> request.begin(ReplicaRequest.READ).key(key);
        }
        return request.origin(number, epoch);
    }

    private void write(final byte kind, final int flags, final byte[] key, final int number) {
        request.begin(kind)
                .flags(flags)
                .version(versions.next(env.wallMs()), versions.writerId())
                .keyAndValue(key, VALUES[number % VALUES.length]);
    }

    @Override
    public void onReply(final long correlationId, final ReplicaReply reply) {
        answered.incrementAndGet();
        ended.release();
    }

    @Override
    public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        ended.release();
    }

    @Override
    public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
        dialled.countDown();
    }
}
