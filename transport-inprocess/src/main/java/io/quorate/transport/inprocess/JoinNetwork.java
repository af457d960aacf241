package io.quorate.transport.inprocess;

import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.time.Env;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * The network and the timer of one {@link Join}. Its clock jumps to the next task, so a join never sleeps, runs in the
 * same order each time, and does not depend on the cluster's clock, which a test may have stopped. Pauses and faults
 * apply only to the messages of clients.
 *
 * <p><b>Threads.</b> Tasks run on the thread that calls {@link #runNext}. Engines add them on any thread.
 */
final class JoinNetwork implements PeerNetwork {

    private record Task(long dueNs, long order, Runnable action) {}

    private final Map<String, JoinSource> sources = new TreeMap<>();
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueNs).thenComparingLong(Task::order));
    private final Env clock;
    private long taskCount;
    private volatile long nowNs;

    JoinNetwork(final Env env) {
        this.clock = new Clock(env);
    }

    /** The cluster's environment with the clock of this network. */
    Env clock() {
        return clock;
    }

    void add(final JoinSource source) {
        sources.put(source.member(), source);
    }

    @Override
    public void call(final String member, final PeerCall call, final Callback callback) {
        after(0, () -> {
            final JoinSource source = sources.get(member);
            if (source == null || source.isDown()) {
                callback.onFailure("is down");
            } else {
                callback.onAnswer(source.answer(call));
            }
        });
    }

    @Override
    public synchronized void after(final long delayNs, final Runnable action) {
        tasks.add(new Task(nowNs + delayNs, taskCount++, action));
    }

    /** Runs the next task. Returns false if none is due within the limit, counted from the start of the join. */
    boolean runNext(final long limitNs) {
        final Task next;
        synchronized (this) {
            next = tasks.poll();
            if (next == null || next.dueNs() > limitNs) {
                return false;
            }
            nowNs = next.dueNs();
        }
        next.action().run();
        return true;
    }

    private final class Clock implements Env {
        private final Env env;

        Clock(final Env env) {
            this.env = env;
        }

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public long wallMs() {
            return env.wallMs();
        }

        @Override
        public long random() {
            return env.random();
        }

        @Override
        public void wakeAt(final long atNs) {
            throw new UnsupportedOperationException("the timer of a join is its network");
        }

        @Override
        public void start(final Runnable onWake) {
            throw new UnsupportedOperationException("the timer of a join is its network");
        }

        @Override
        public void close() {
            // The cluster closes its environment.
        }
    }
}
