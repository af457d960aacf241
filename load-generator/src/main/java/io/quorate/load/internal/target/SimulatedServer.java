package io.quorate.load.internal.target;

import io.quorate.target.Outcome;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * A simulated server with calculable behaviour, to test whether a load generator measures correctly: one queue, served in order of arrival
 * by one or more servers.
 *
 * <p>When an operation ends is decided when it arrives, so that what the server can do does not depend on how promptly its end is told. It
 * takes effect when its end is told: a get returns what was put last to the key, or nothing.
 *
 * <p><b>Threads.</b> Operations may begin on any thread. Ends are told by one thread: that which {@link #connect} makes; or, if the server was not
 * connected, whoever calls {@link #endDue}, always the same, which is how a test drives it on virtual time.
 *
 * <p><b>Units.</b> Nanoseconds of its clock. <b>Allocation.</b> None in steady state: the value of each key is kept in an array of its own, which
 * is exchanged with that of the put.
 *
 * <p>The queue is that of Kendall (Stochastic processes occurring in the theory of queues, 1953): M/D/1 for Poisson arrivals, one server and fixed
 * times, whose mean wait is known from Pollaczek and Khinchine.
 */
public final class SimulatedServer extends LocalTarget {

    /** Nothing is in flight. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long LONGEST_PARK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CLOSE_MS = 5_000;

    private final SimulatedService service;
    private final NanoClock clock;
    private final long originNs;
    private final Object lock = new Object();

    // Guarded by the lock. Times count from the origin, so that they can be compared as they are.
    private final SimulatedTimes times;
    private final PriorityQueue<Request> underWay = new PriorityQueue<>(
            (a, b) -> a.endNs == b.endNs ? Long.compare(a.order, b.order) : Long.compare(a.endNs, b.endNs));
    private final PriorityQueue<Worker> workers;
    private long arrived;

    /** Used only by the thread that completes operations. */
    private final Map<ByteBuffer, Value> values = new HashMap<>();

    private volatile @Nullable Thread thread;
    private volatile boolean closed;

    /** Creates a server that is idle. */
    public SimulatedServer(final SimulatedService service, final NanoClock clock) {
        this.service = service;
        this.clock = clock;
        this.originNs = clock.nanoTime();
        this.times = new SimulatedTimes(service);
        this.workers = new PriorityQueue<>((a, b) -> Long.compare(a.freeNs, b.freeNs));
        for (int i = 0; i < service.servers(); i++) {
            workers.add(new Worker());
        }
    }

    /**
     * A server on the system's time.
     *
     * @param text what it does, see {@link SimulatedService#parse}
     * @return a server that has not been connected
     * @throws IllegalArgumentException if the text is malformed; the message names what is wrong and what would be right
     */
    public static SimulatedServer parse(final String text) {
        return new SimulatedServer(SimulatedService.parse(text), SystemNanoClock.INSTANCE);
    }

    /** Starts the thread that completes operations when they are due. */
    @Override
    public void connect() {
        final Thread started = new Thread(this::endAll, "quorate-simulated-server");
        started.setDaemon(true);
        thread = started;
        started.start();
    }

    @Override
    public Call newCall(final Completion completion) {
        return new Request(completion);
    }

    /** {@return the instant at which the next operation ends, or {@link #NEVER}} */
    public long nextNs() {
        synchronized (lock) {
            final Request next = underWay.peek();
            return next == null ? NEVER : originNs + next.endNs;
        }
    }

    /** Completes the operations that are due. Call it only on a server that is not connected, and so has no thread that does it. */
    public void endDue() {
        while (true) {
            final Request ended;
            synchronized (lock) {
                final Request next = underWay.peek();
                if (next == null || next.endNs - sinceOriginNs() > 0) {
                    return;
                }
                ended = underWay.remove();
            }
            // Outside the lock: the callback may begin the next operation.
            ended.end();
        }
    }

    private void endAll() {
        while (!closed) {
            final long nextNs = nextNs();
            final long waitNs = nextNs == NEVER ? LONGEST_PARK_NS : nextNs - clock.nanoTime();
            if (waitNs > 0) {
                LockSupport.parkNanos(this, Math.min(waitNs, LONGEST_PARK_NS));
            }
            endDue();
        }
    }

    private long sinceOriginNs() {
        return clock.nanoTime() - originNs;
    }

    /** False if the server has no capacity for it. */
    private boolean admit(final Request request) {
        final boolean isFirst;
        synchronized (lock) {
            final int waiting = underWay.size() - service.servers();
            if (waiting >= service.queue()) {
                return false;
            }
            final Worker worker = workers.remove();
            request.endNs = Math.max(sinceOriginNs(), worker.freeNs) + times.nextNs();
            request.order = arrived++;
            worker.freeNs = request.endNs;
            workers.add(worker);
            underWay.add(request);
            isFirst = underWay.peek() == request;
        }
        if (isFirst) {
            LockSupport.unpark(thread);
        }
        return true;
    }

    /** Ends the thread, and waits for that. Operations in flight do not complete any more. */
    @Override
    public void close() {
        closed = true;
        final Thread started = thread;
        if (started != null) {
            LockSupport.unpark(started);
            try {
                started.join(CLOSE_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** One of those that serve. */
    private static final class Worker {

        private long freeNs;
    }

    /** The value of a key, in a buffer that is reused. */
    private static final class Value {

        private ByteBuffer bytes = ByteBuffer.allocate(0);
        private int length;
        private boolean exists;

        void set(final byte[] source, final int newLength) {
            if (bytes.capacity() < newLength) {
                bytes = ByteBuffer.allocate(newLength);
            }
            System.arraycopy(source, 0, bytes.array(), 0, newLength);
            length = newLength;
        }
    }

    /** One operation after the other. */
    private final class Request implements Call {

        private final Completion completion;
        private ByteBuffer key = ByteBuffer.allocate(0);
        private Value written = new Value();
        private boolean writes;
        private boolean removes;
        private long endNs;
        private long order;

        Request(final Completion completion) {
            this.completion = completion;
        }

        @Override
        public void get(final byte[] newKey) {
            begin(newKey, false, false);
        }

        @Override
        public void put(final byte[] newKey, final byte[] value, final int valueLength) {
            written.set(value, valueLength);
            begin(newKey, true, false);
        }

        @Override
        public void delete(final byte[] newKey) {
            begin(newKey, false, true);
        }

        private void begin(final byte[] newKey, final boolean isPut, final boolean isDelete) {
            if (key.capacity() != newKey.length) {
                key = ByteBuffer.allocate(newKey.length);
            }
            key.put(0, newKey);
            writes = isPut;
            removes = isDelete;
            if (!admit(this)) {
                completion.onDone(
                        Outcome.OVERLOADED,
                        "the queue of the simulated server is full (queue=" + service.queue() + ")");
            }
        }

        private void end() {
            final Value kept = values.get(key);
            if (writes) {
                written.exists = true;
                values.put(key, written);
                if (kept == null) {
                    // The map keeps the key.
                    key = ByteBuffer.allocate(0);
                }
                written = kept == null ? new Value() : kept;
                completion.onDone(Outcome.OK, null);
            } else if (removes) {
                if (kept != null) {
                    kept.exists = false;
                }
                completion.onDone(Outcome.OK, null);
            } else if (kept != null && kept.exists) {
                completion.onValue(kept.bytes, 0, kept.length);
                completion.onDone(Outcome.OK, null);
            } else {
                completion.onDone(Outcome.ABSENT, null);
            }
        }
    }
}
