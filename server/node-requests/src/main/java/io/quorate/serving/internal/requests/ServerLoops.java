package io.quorate.serving.internal.requests;

import io.grpc.netty.shaded.io.netty.channel.SingleThreadEventLoop;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.quorate.serving.internal.traffic.TrafficSampler;
import io.quorate.transport.internal.packet.LargeBuffers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The event loops of a node. Thread-safe. */
public final class ServerLoops {

    private static final long TRIM_GAP_S = 10;

    /** Of the heap: as much as the answers of one client may take once the loops have them. */
    private static final int HANDOVER_SHARE = 8;

    /** Of the heap, for the spare buffers of all loops together. */
    private static final int SPARE_SHARE = 16;

    private final List<ServerLoop> loops = new ArrayList<>();
    private final AtomicInteger handedOut = new AtomicInteger();

    public ServerLoops(final Iterable<EventExecutor> group) {
        final long heapBytes = Runtime.getRuntime().maxMemory();
        final List<EventExecutor> executors = new ArrayList<>();
        group.forEach(executors::add);
        final Handover handover = new Handover(heapBytes / HANDOVER_SHARE);
        final long spareBytes = heapBytes / SPARE_SHARE / executors.size();
        for (final EventExecutor executor : executors) {
            loops.add(
                    new ServerLoop((SingleThreadEventLoop) executor, LargeBuffers.keepingAtMost(spareBytes), handover));
        }
    }

    /** Makes the loops give up memory that they have not needed for a while. Starts their threads. */
    public void trimRegularly() {
        for (final ServerLoop loop : loops) {
            final var unused = loop.executor()
                    .scheduleWithFixedDelay(loop.buffers()::trim, TRIM_GAP_S, TRIM_GAP_S, TimeUnit.SECONDS);
        }
    }

    /** Runs a short task about once a second while a loop is overloaded. */
    public void watchLoad(final Runnable onOverload) {
        for (final ServerLoop loop : loops) {
            final LoopLag lag = new LoopLag(onOverload, System.nanoTime());
            final var unused = loop.executor()
                    .scheduleWithFixedDelay(
                            () -> lag.onRun(System.nanoTime()), LoopLag.GAP_NS, LoopLag.GAP_NS, TimeUnit.NANOSECONDS);
        }
    }

    public TrafficSampler newSampler() {
        return new TrafficSampler(loops.stream().map(ServerLoop::traffic).toList());
    }

    /** The loop for a new connection. */
    public ServerLoop next() {
        return loops.get(Math.floorMod(handedOut.getAndIncrement(), loops.size()));
    }

    /** The loop that calls this. */
    public ServerLoop current() {
        for (final ServerLoop loop : loops) {
            if (loop.executor().inEventLoop()) {
                return loop;
            }
        }
        throw new IllegalStateException(Thread.currentThread().getName() + " is no event loop of this node");
    }

    /** Runs a short task on one of the loops. */
    public void after(final long delayNs, final Runnable task) {
        final var unused = loops.get(0).executor().schedule(task, delayNs, TimeUnit.NANOSECONDS);
    }
}
