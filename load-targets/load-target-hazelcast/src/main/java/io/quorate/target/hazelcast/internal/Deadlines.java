package io.quorate.target.hazelcast.internal;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Ends operations that take too long, since Hazelcast's client waits for as long as the connection lasts. One thread looks at all calls. */
final class Deadlines {

    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final long timeoutNs;
    private final Queue<MapCall> calls = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    Deadlines(final long timeoutNs) {
        this.timeoutNs = timeoutNs;
    }

    void add(final MapCall call) {
        calls.add(call);
    }

    void start() {
        final Thread thread = new Thread(this::run, "quorate-hazelcast-deadlines");
        thread.setDaemon(true);
        thread.start();
    }

    void close() {
        closed = true;
    }

    private void run() {
        while (!closed) {
            LockSupport.parkNanos(INTERVAL_NS);
            final long nowNs = System.nanoTime();
            for (final MapCall call : calls) {
                call.expire(nowNs, timeoutNs);
            }
        }
    }
}
