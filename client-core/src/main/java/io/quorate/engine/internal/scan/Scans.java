package io.quorate.engine.internal.scan;

import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.time.Env;
import io.quorate.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the scans of a client need from its engine: the ring, the sources of keys, and a timer.
 *
 * <p><b>Threads.</b> Thread-safe. No task runs under the lock.
 */
public final class Scans {
    /** What {@code Transport.unwrap} gives for a cluster that lives in this process, whose nodes tell no history. */
    public record OwnCluster(UUID id) {}

    private record Task(long atNs, Runnable action) {}

    private final Env env;
    private final CurrentTopology topology;
    private final PageRequests pages;
    private final SlowCalls slowCalls;
    private final @Nullable NameLister names;
    private final @Nullable OwnCluster ownCluster;
    private final List<Task> tasks = new ArrayList<>();
    private volatile boolean hasTasks;
    private volatile boolean isClosed;

    public Scans(
            final Env env,
            final CurrentTopology topology,
            final Transport transport,
            final GuardedListener listener,
            final SlowCalls slowCalls) {
        this.slowCalls = slowCalls;
        this.env = env;
        this.topology = topology;
        this.pages = new PageRequests(env, transport, listener);
        this.ownCluster = transport.unwrap(OwnCluster.class);
        this.names = transport.unwrap(NameLister.class);
    }

    /** Null until the client has connected. */
    public @Nullable Topology topology() {
        return topology.get();
    }

    public PageRequests pages() {
        return pages;
    }

    /** Null unless the replicas have no pages. */
    public @Nullable NameLister names() {
        return names;
    }

    public @Nullable OwnCluster ownCluster() {
        return ownCluster;
    }

    public SlowCalls slowCalls() {
        return slowCalls;
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Runs a task on the timer thread. Once the client closes, each task runs at once, and must find that out. */
    public void after(final long delayNs, final Runnable action) {
        final long atNs = env.nowNs() + delayNs;
        final boolean isPlanned;
        synchronized (this) {
            isPlanned = !isClosed && tasks.add(new Task(atNs, action));
            hasTasks = true;
        }
        if (isPlanned) {
            env.wakeAt(atNs);
        } else {
            action.run();
        }
    }

    public void tick() {
        if (hasTasks) {
            takeDue().forEach(task -> task.action.run());
        }
    }

    private synchronized List<Task> takeDue() {
        final long nowNs = env.nowNs();
        final Predicate<Task> isDue = task -> isClosed || task.atNs - nowNs <= 0;
        final List<Task> due = tasks.stream().filter(isDue).toList();
        tasks.removeIf(isDue);
        tasks.forEach(task -> env.wakeAt(task.atNs));
        hasTasks = !tasks.isEmpty();
        return due;
    }

    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        tick();
    }
}
